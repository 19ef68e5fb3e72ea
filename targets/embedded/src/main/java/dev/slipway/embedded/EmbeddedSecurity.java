package dev.slipway.embedded;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.credential.CertificateExpiry;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import dev.slipway.core.internal.security.CertificateReloader;
import dev.slipway.core.internal.security.ClientLogin;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.security.StoredUsers;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Sets the users of a running embedded cluster, renews its certificates, and returns the
 * credentials of clients.
 */
record EmbeddedSecurity(SecurityPlan plan) implements SecuredAccess {
  private static final WaitLimit RENEWAL_LIMIT = WaitLimit.adaptive(Duration.ofMinutes(1));

  static Optional<EmbeddedSecurity> of(ClusterPlan cluster) {
    return SecurityPlan.of(cluster).map(EmbeddedSecurity::new);
  }

  @Override
  public Endpoint broker(int id, ListenerPlan listener) {
    return plan.cluster().broker(id).listener(listener.kafkaName()).bind();
  }

  @Override
  public ListenerSecurity as(String user, ListenerPlan listener) {
    return new SecurityFiles(plan).read().as(user, listener);
  }

  /**
   * Returns the security settings of a client. For mutual TLS they name files, which other programs
   * can use, too.
   */
  Map<String, String> clientSettings(ClientLogin login) {
    return login.listener().security() instanceof MutualTls tls
        ? tls.clientSettings(login.user())
        : as(login.user(), login.listener()).clientSettings();
  }

  /**
   * Sets the ACLs, passwords and quotas, and returns when each broker applies them.
   *
   * @param isKept whether the data may be that of an earlier start
   */
  void ensureUsers(Duration limit, boolean isKept) {
    SecurityFiles files = new SecurityFiles(plan);
    try (ClusterAdmin admin = admin()) {
      admin.ensureUsers(new StoredUsers(plan, files.read(), files.principals(), this), limit);
      if (isKept) {
        new CertificateReloader(plan, this, admin).deleteStoredPaths();
      }
    } catch (KafkaRequestException e) {
      throw new NotReadyException(
          e.code(),
          "The ACLs, passwords and quotas of cluster '"
              + plan.cluster().name()
              + "' can't be set: "
              + e.getMessage(),
          List.of(),
          e);
    }
    files.storePrincipals(SharedPermissions.managed(plan));
  }

  VerificationReport withExpiry(VerificationReport report) {
    return CertificateExpiry.addTo(
        report, CertificateExpiry.of(plan, new SecurityFiles(plan).read()), Instant.now());
  }

  Map<String, BigInteger> renewCertificates() {
    SecurityFiles files = new SecurityFiles(plan);
    Credentials former = files.read();
    Credentials renewed = files.issue(former);
    try (ClusterAdmin admin = admin()) {
      files.store(renewed);
      return new CertificateReloader(plan, this, admin)
          .reload(renewed, former, files::store, RENEWAL_LIMIT.atPresentLoad());
    }
  }

  private ClusterAdmin admin() {
    ListenerPlan listener = plan.cluster().interBrokerListener();
    return ClusterAdmin.Factory.load()
        .open(
            new Door(
                listener.kafkaName(),
                listener.security(),
                plan.cluster().brokers().stream()
                    .map(broker -> broker(broker.id(), listener))
                    .toList()));
  }
}
