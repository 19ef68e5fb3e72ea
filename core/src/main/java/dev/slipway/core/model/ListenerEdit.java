package dev.slipway.core.model;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Changes some options of a listener's security, and keeps the others. */
final class ListenerEdit {
  private ListenerEdit() {}

  /**
   * Returns a copy with the options that a function sets. A new authentication replaces the former
   * CA or identity provider, and a new source of the certificate replaces the former source.
   */
  static ListenerSecuritySpec apply(
      ListenerSecuritySpec before, Consumer<? super ListenerSecuritySpec.Builder> change) {
    ListenerSecuritySpec.Builder copy = before.toBuilder();
    change.accept(copy);
    ListenerSecuritySpec after = copy.build();
    Optional<Authentication> way =
        changed(before, after, ListenerSecuritySpec::authentication)
            .or(() ->
                changed(before, after, ListenerSecuritySpec::clientCa)
                    .map(any -> Authentication.EXTERNAL_TLS))
            .or(() ->
                changed(before, after, ListenerSecuritySpec::oauth)
                    .map(any -> Authentication.OAUTH));
    Optional<String> certificate = changed(before, after, ListenerSecuritySpec::certificate);
    Optional<String> issuer = changed(before, after, ListenerSecuritySpec::issuer);
    Optional<String> clusterIssuer = changed(before, after, ListenerSecuritySpec::clusterIssuer);
    boolean keepsSource = certificate.isEmpty() && issuer.isEmpty() && clusterIssuer.isEmpty();

    ListenerSecuritySpec.Builder result = ListenerSecuritySpec.builder().name(after.name());
    after.authentication().filter(own -> fits(way, own)).ifPresent(result::authentication);
    (fits(way, Authentication.EXTERNAL_TLS)
            ? after.clientCa()
            : changed(before, after, ListenerSecuritySpec::clientCa))
        .ifPresent(result::clientCa);
    result.issuingCaOnly(
        after.issuingCaOnly()
            && (fits(way, Authentication.EXTERNAL_TLS) || !before.issuingCaOnly()));
    (fits(way, Authentication.OAUTH)
            ? after.oauth()
            : changed(before, after, ListenerSecuritySpec::oauth))
        .ifPresent(result::oauth);
    (keepsSource ? after.certificate() : certificate).ifPresent(result::certificate);
    (keepsSource ? after.issuer() : issuer).ifPresent(result::issuer);
    (keepsSource ? after.clusterIssuer() : clusterIssuer).ifPresent(result::clusterIssuer);
    after.plaintext().ifPresent(result::plaintext);
    after.hosts().stream().distinct().forEach(result::host);
    return result.build();
  }

  private static boolean fits(Optional<Authentication> chosen, Authentication way) {
    return chosen.orElse(way) == way;
  }

  /** Returns the value of an option if it differs from the former one. */
  private static <T> Optional<T> changed(
      ListenerSecuritySpec before,
      ListenerSecuritySpec after,
      Function<ListenerSecuritySpec, Optional<T>> option) {
    return option.apply(after).filter(value -> !option.apply(before).equals(Optional.of(value)));
  }
}
