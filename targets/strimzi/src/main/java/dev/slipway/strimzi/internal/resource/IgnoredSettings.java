package dev.slipway.strimzi.internal.resource;

import java.util.Set;
import java.util.regex.Pattern;

/** The settings that the operator drops, with nothing but a line in its own log. */
public final class IgnoredSettings {
  private static final Pattern OF_BROKERS =
      Pattern.compile(
          "listeners|port|host\\.name|node\\.id|process\\.roles|inter\\.broker\\.listener\\.name|super\\.user"
              + "|(advertised|authorizer|broker|controller|listener|password|sasl|security|ssl)\\."
              + "|(metadata\\.|cordoned\\.)?log\\.dir|prometheus\\.metrics\\.reporter\\."
              + "|zookeeper\\.(clientcnxnsocket|connect|metadata\\.migration\\.enable|set\\.acl|ssl)"
              + "|cruise\\.control\\.metrics\\.(topic|reporter\\.bootstrap\\.servers)"
              + "|client\\.quota\\.callback\\.static\\.(excluded\\.principal|fetch|kafka\\.admin\\.|produce|storage\\.per\\.volume)",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern ACCEPTED_OF_BROKERS =
      Pattern.compile(
          "controller\\.quorum\\.(election\\.backoff\\.max|election\\.timeout|fetch\\.timeout)\\.ms"
              + "|ssl\\.(cipher\\.suites|enabled\\.protocols|protocol|secure\\.random\\.implementation)"
              + "|sasl\\.server\\.max\\.receive\\.size|zookeeper\\.connection\\.timeout\\.ms|cruise\\.control\\.metrics\\.topic\\..+");
  private static final Set<String> ACCEPTED_SINCE_V1 =
      Set.of(
          "broker.heartbeat.interval.ms",
          "broker.session.timeout.ms",
          "controller.socket.timeout.ms");
  private static final Pattern OF_SERVERS =
      Pattern.compile(
          "(server|ssl)\\.|data(Log)?Dir|(secure)?clientPort|authProvider|quorum\\.auth|requireClientAuthScheme"
              + "|snapshot\\.trust\\.empty|(standalone|reconfig)Enabled|4lw\\.commands\\.whitelist|serverCnxnFactory|sslQuorum",
          Pattern.CASE_INSENSITIVE);
  private static final Pattern ACCEPTED_OF_SERVERS =
      Pattern.compile(
          "ssl\\.(quorum\\.)?(ciphersuites|enabledProtocols|hostnameVerification|protocol)");

  private IgnoredSettings() {}

  public static boolean isOfBrokers(String key, ApiVersion api) {
    return OF_BROKERS.matcher(key).lookingAt()
        && !ACCEPTED_OF_BROKERS.matcher(key).matches()
        && !(api == ApiVersion.V1 && ACCEPTED_SINCE_V1.contains(key));
  }

  public static boolean isOfZooKeeper(String key) {
    return OF_SERVERS.matcher(key).lookingAt() && !ACCEPTED_OF_SERVERS.matcher(key).matches();
  }
}
