package dev.slipway.core.planning.internal.setting;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.text.ClassNames;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.SecurityStage;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settings with which ZooKeeper servers and their brokers use mutual TLS. The client port also
 * responds to status commands in plaintext, which readiness probes send.
 */
public final class ZooKeeperTlsSettings {

  private static final String TLS = "ZooKeeper uses mutual TLS";
  private static final Pattern MANAGED =
      Pattern.compile(
          "ssl\\.(quorum\\.)?(keyStore\\..*|trustStore\\..*|clientAuth|authProvider)|sslQuorum"
              + "|(client\\.)?portUnification|serverCnxnFactory|secureClientPort.*|ssl\\.enabledProtocols|enforce\\.auth\\..*");

  private ZooKeeperTlsSettings() {}

  public static void addToServer(ConfigBuilder server, PlanningContext inputs) {
    SecurityStage stage = SecurityStage.of(inputs);
    if (stage == SecurityStage.PLAINTEXT) {
      return;
    }
    MutualTls tls = new ListenerProtocols(inputs).mutualTls();
    for (String prefix : List.of("ssl.", "ssl.quorum.")) {
      server
          .topology(prefix + "keyStore.type", "PEM", TLS)
          .topology(prefix + "keyStore.location", tls.certificate(MutualTls.NODES), TLS)
          .topology(prefix + "trustStore.type", "PEM", TLS)
          .topology(prefix + "trustStore.location", tls.folder() + "/" + SecurityPlan.NODE_CAS, TLS)
          .topology(
              prefix + "clientHostnameVerification",
              false,
              "addresses of clients may have no name");
    }
    server
        .topology("serverCnxnFactory", ClassNames.zookeeper("server.NettyServerCnxnFactory"), TLS)
        .topology(
            "authProvider.x509",
            ClassNames.zookeeper("server.auth.X509AuthenticationProvider"),
            TLS)
        .topology("ssl.enabledProtocols", "TLSv1.3,TLSv1.2", "Kafka uses TLS 1.2 by default")
        .topology("client.portUnification", true, "probes read the status in plaintext")
        .topology("sslQuorum", stage.connectsWithTls(), TLS);
    if (stage.requiresTls()) {
      server
          .topology("enforce.auth.enabled", true, TLS)
          .topology("enforce.auth.schemes", "x509", TLS);
    } else {
      server.topology("portUnification", true, "other servers may use plaintext");
    }
  }

  public static void addToBroker(ConfigBuilder broker, PlanningContext inputs) {
    if (!SecurityStage.of(inputs).connectsWithTls()) {
      return;
    }
    MutualTls tls = new ListenerProtocols(inputs).mutualTls();
    broker
        .topology("zookeeper.ssl.client.enable", true, TLS)
        .topology("zookeeper.clientCnxnSocket", ClassNames.zookeeper("ClientCnxnSocketNetty"), TLS)
        .topology("zookeeper.ssl.keystore.type", "PEM", TLS)
        .topology("zookeeper.ssl.keystore.location", tls.certificate(MutualTls.NODES), TLS)
        .topology("zookeeper.ssl.truststore.type", "PEM", TLS)
        .topology(
            "zookeeper.ssl.truststore.location", tls.folder() + "/" + SecurityPlan.NODE_CAS, TLS);
  }

  /**
   * Returns the alternative to a setting of servers that is reserved in a secured cluster; empty if
   * it isn't reserved.
   */
  public static Optional<String> instead(String key) {
    return MANAGED.matcher(key).matches() ? Optional.of(insteadOfSettings()) : Optional.empty();
  }

  static String insteadOfSettings() {
    return "remove the setting; " + Option.SECURED + " configures mutual TLS for ZooKeeper";
  }
}
