package dev.slipway.verify.existing;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The scope of a setting of brokers, which decides whether another cluster can have it. */
enum SettingScope {
  /** Ids, addresses, folders, quorum and security, which Slipway derives from a specification. */
  DEPLOYMENT(
      "(broker\\.id|node\\.id|reserved\\.broker|process\\.roles|log\\.dirs?$|cordoned|metadata\\.log\\.dir|metadata\\.max\\.idle"
          + "|advertised|listener|early\\.start|control\\.plane|controller\\.(listener|quorum)|inter\\.broker|security\\.inter"
          + "|zookeeper|ssl|sasl|authorizer|principal|super\\.users|port$|host\\.name|broker\\.rack).*"),

  /** Plug-ins, files, other servers and the size of the hardware. */
  ENVIRONMENT(
      ".*(\\.class(\\.name)?|reporters?|providers?|\\.threads|\\.overrides|\\.assignors|buffer\\.(size|bytes)|throttled\\..*)"
          + "|(config\\.providers|remote|rsm|rlmm|kafka\\.|metric|delegation|password|metadata|internal|unstable|controlled|queued|initial"
          + "|broker\\.|controller\\.socket|max\\.connection|replica\\.(fetch\\.backoff|socket)|num\\.(re|io|net)|log\\.(flush|local|cleaner\\.io|preallocate)"
          + "|group\\.initial|(offsets\\.topic|transaction\\.state\\.log|share\\.coordinator\\.state\\.topic)\\.num).*"),

  /** The behavior that clients see. */
  PORTABLE(".*");

  private final Pattern names;

  SettingScope(String names) {
    this.names = Pattern.compile(names, Pattern.DOTALL);
  }

  static SettingScope of(String setting) {
    return Stream.of(values())
        .filter(scope -> scope.names.matcher(setting).matches())
        .findFirst()
        .orElseThrow();
  }
}
