package dev.slipway.verify.internal.probe;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.core.internal.access.ClientPermissions;
import dev.slipway.core.internal.access.PortAccess;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import dev.slipway.core.internal.probe.SecurityAccess;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.internal.security.CredentialIssuer;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.text.BrokerSubject;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.internal.user.TokenClaims;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.ProbeResult;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/**
 * Checks that each listener of each node refuses clients without valid credentials or without a
 * permission.
 */
final class SecurityProbes {
  private static final String NAME = "authentication";
  private static final String WRONG_HOST = "wrong-name.invalid";

  private final SecurityPlan plan;
  private final Access access;
  private final Queue<String> notes;

  SecurityProbes(SecurityPlan plan, Access access, Queue<String> notes) {
    this.plan = plan;
    this.access = access;
    this.notes = notes;
  }

  /** Connections to one node that have to fail. */
  private interface Attempts {
    /** Returns whether each client was refused, by its description. */
    Map<String, Boolean> run(Duration timeout) throws IOException;
  }

  void begin(ProbeRunner tasks, Deadline deadline) {
    if (SecurityAccess.of(access).secured().isEmpty()) {
      notes.add("authentication can't be checked from here");
      return;
    }
    SecuredAccess secured = SecurityAccess.of(access).secured().get();
    new PasswordProbe(plan, secured, notes).begin(tasks, deadline);
    ClusterPlan cluster = plan.cluster();
    Map<String, Attempts> all = new LinkedHashMap<>();
    for (ListenerPlan listener : cluster.listeners()) {
      if (listener.security() instanceof ListenerProtocol.Plaintext
          && PortAccess.of(cluster, listener).isUnlimited()) {
        notes.add("every client of " + listener.kafkaName() + " has all permissions");
        continue;
      }
      for (BrokerPlan broker : cluster.brokers()) {
        all.put(
            new BrokerSubject(listener.kafkaName(), broker.id()).toString(),
            timeout -> kafka(secured.broker(broker.id(), listener), listener, secured, timeout));
      }
    }
    for (VoterPlan voter : cluster.voters()) {
      all.put(
          "controller " + voter.id(),
          timeout ->
              kafka(
                  reached(access.controller(voter)),
                  cluster.interBrokerListener(),
                  secured,
                  timeout));
    }
    for (ServerPlan server : cluster.servers()) {
      all.put(
          server.name(),
          timeout ->
              Map.of(
                  "no certificate",
                  ZooKeeperSession.isRefused(reached(access.server(server.id())), timeout)));
    }
    all.forEach((subject, attempts) ->
        tasks.begin(
            NAME,
            subject,
            () ->
                List.of(
                    deadline.check(
                        () -> result(subject, attempts, deadline), ProbeResult::passed))));
  }

  private static Endpoint reached(Optional<Endpoint> address) throws IOException {
    return address.orElseThrow(() -> new IOException("not reachable from here"));
  }

  private ProbeResult result(String subject, Attempts attempts, Deadline deadline) {
    Stopwatch begin = Stopwatch.start();
    String expected = "clients without valid credentials or permissions are refused";
    try {
      Map<String, Boolean> refused = attempts.run(deadline.left());
      List<String> accepted =
          refused.entrySet().stream()
              .filter(client -> !client.getValue())
              .map(Map.Entry::getKey)
              .toList();
      return accepted.isEmpty()
          ? ProbeResult.passed(
              NAME, subject, begin.elapsed(), "refused: " + String.join(", ", refused.keySet()))
          : ProbeResult.failed(
              NAME,
              subject,
              begin.elapsed(),
              "accepted: " + String.join(", ", accepted),
              expected,
              plan.spec().migrationStage() > 0
                  ? "the migration between plaintext and TLS isn't complete: deploy again"
                  : "the node's security settings were changed, or an ACL applies to all users");
    } catch (IOException e) {
      return ProbeResult.failed(
          NAME,
          subject,
          begin.elapsed(),
          KafkaErrors.seen(e),
          "a response to a client with valid credentials",
          e instanceof SocketTimeoutException
              ? KafkaErrors.SILENT_BROKER
              : "the node is down, or its certificate or the credentials are outdated: deploy again");
    }
  }

  private Map<String, Boolean> kafka(
      Endpoint address, ListenerPlan listener, SecuredAccess secured, Duration timeout)
      throws IOException {
    ListenerSecurity protocol = listener.security();
    boolean hasOtherCa = protocol.accepts(Authentication.EXTERNAL_TLS);
    // At a listener with another CA, Slipway's own certificate has no permission.
    ListenerSecurity valid =
        secured.as(hasOtherCa ? MutualTls.ADMIN : SecurityPlan.PROBE, listener);
    Credentials none =
        new Credentials(
            Map.of(
                Credentials.CLIENT_TRUST,
                valid.clientSettings().getOrDefault("ssl.truststore.certificates", "")));
    Function<Map<String, String>, SecurityRequests> with =
        files ->
            new SecurityRequests(
                address, none.with(files).as(SecurityPlan.PROBE, listener), timeout);
    SecurityRequests withoutPermission = new SecurityRequests(address, valid, timeout);
    Map<String, Boolean> refused = new LinkedHashMap<>();
    // This response also shows that a closed connection below is a refusal, and no failure of the
    // node.
    boolean isRefused = withoutPermission.acls().isEmpty();
    PortAccess expected = PortAccess.of(plan.cluster(), listener);
    // A plaintext listener takes the probe for an anonymous client.
    ClientPermissions ofProbe =
        expected.anonymous().filter(any -> !expected.encrypts()).orElse(expected.authenticated());
    if (!ofProbe.mayDescribeAcls()) {
      refused.put(hasOtherCa ? "the subject of Slipway" : "no permission", isRefused);
    }
    if (expected.encrypts()
        && expected.anonymous().filter(may -> !may.mayDescribeAcls()).isPresent()) {
      refused.put("anonymous without permission", with.apply(Map.of()).acls().isEmpty());
    }
    if (expected.anonymous().isEmpty()) {
      refused.put(
          protocol instanceof MutualTls || hasOtherCa ? "no certificate" : "no password",
          isDisconnected(with.apply(Map.of())));
    }
    if (hasOtherCa) {
      refused.put(
          "a user of the cluster's CA",
          isDisconnected(
              new SecurityRequests(address, secured.as(SecurityPlan.PROBE, listener), timeout)));
    }
    if (protocol.accepts(Authentication.SCRAM_SHA_512)) {
      refused.put(
          "wrong password",
          !with.apply(Map.of(SecurityPlan.PROBE + Credentials.PASSWORD, "wrong")).authenticates());
    }
    if (protocol.accepts(Authentication.SERVICE_ACCOUNT_TOKEN)
        || protocol.accepts(Authentication.OAUTH)) {
      refused.put(
          "unsigned token",
          !with.apply(Map.of(SecurityPlan.PROBE + Credentials.TOKEN, unsignedToken(listener)))
              .authenticates());
    }
    if (expected.encrypts()) {
      noteExpiry(listener, withoutPermission.certificate(address.host()));
      refused.put("wrong host name", refusesWrongHost(withoutPermission));
    }
    return refused;
  }

  private static boolean isDisconnected(SecurityRequests client) throws SocketTimeoutException {
    try {
      client.acls();
      return false;
    } catch (SocketTimeoutException e) {
      throw e;
    } catch (IOException closed) {
      return true;
    }
  }

  private static boolean refusesWrongHost(SecurityRequests client) throws IOException {
    try {
      client.certificate(WRONG_HOST);
      return false;
    } catch (SSLHandshakeException refused) {
      return true;
    }
  }

  private synchronized void noteExpiry(ListenerPlan listener, X509Certificate certificate) {
    String note =
        "the certificate of "
            + listener.kafkaName()
            + " expires at "
            + certificate.getNotAfter().toInstant()
            + (listener.audience() == Audience.BROKERS ? ": replace the CA" : ": renew it");
    if (CredentialIssuer.isDue(certificate, Instant.now()) && !notes.contains(note)) {
      notes.add(note);
    }
  }

  private String unsignedToken(ListenerPlan listener) {
    Optional<OAuthSpec> provider = plan.spec().listener(listener.name()).oauth();
    String claims =
        TokenClaims.json(
            provider.map(OAuthSpec::issuer).orElse("slipway"),
            provider
                .map(OAuthSpec::audience)
                .orElseGet(() -> SecurityPlan.audience(plan.cluster().spec())),
            provider.map(OAuthSpec::userClaim).orElse("sub"),
            SecurityPlan.PROBE,
            Duration.ofHours(1));
    return Stream.of("{\"alg\":\"none\"}", claims, "none")
        .map(part ->
            Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(part.getBytes(StandardCharsets.UTF_8)))
        .collect(Collectors.joining("."));
  }
}
