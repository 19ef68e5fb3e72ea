package dev.slipway.core.internal.user;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server from which brokers read signing keys.
 *
 * @param host a name or an IP address, without brackets
 */
public record KeyServer(String host, int port, boolean usesTls) {
  private static final Pattern URL =
      Pattern.compile(
          "(?s)http(s?)://(?:\\[([0-9a-fA-F:]+)]|([A-Za-z0-9.-]+))(?::(\\d{1,5}))?([/?].*)?");

  /** Returns the servers of a plan. */
  public static List<KeyServer> of(ClusterPlan plan) {
    return of(plan.spec(), plan.listeners());
  }

  /**
   * Returns the servers of these listeners. Invalid addresses and the broker's own host have none.
   */
  public static List<KeyServer> of(ClusterSpec spec, List<ListenerPlan> listeners) {
    return spec.security().stream()
        .flatMap(
            security -> listeners.stream().flatMap(listener -> url(security, listener).stream()))
        .map(URL::matcher)
        .filter(Matcher::matches)
        .map(KeyServer::of)
        .filter(server -> !Set.of("localhost", "127.0.0.1", "::1").contains(server.host))
        .distinct()
        .toList();
  }

  private static Optional<String> url(SecuritySpec security, ListenerPlan listener) {
    if (listener.security().accepts(Authentication.OAUTH)) {
      return security.listener(listener.name()).oauth().map(OAuthSpec::signingKeys);
    }
    return security
        .signingKeys()
        .filter(url -> listener.security().accepts(Authentication.SERVICE_ACCOUNT_TOKEN));
  }

  private static KeyServer of(Matcher url) {
    boolean usesTls = !url.group(1).isEmpty();
    return new KeyServer(
        Objects.requireNonNullElse(url.group(2), url.group(3)).toLowerCase(Locale.ROOT),
        Optional.ofNullable(url.group(4)).map(Integer::valueOf).orElse(usesTls ? 443 : 80),
        usesTls);
  }

  /** Returns the range that has only the server's IP address; empty if it has a name. */
  public Optional<String> addressRange() {
    if (host.contains(":")) {
      return Optional.of(host + "/128");
    }
    return Optional.of(host + "/32").filter(range -> host.matches("[0-9.]+"));
  }
}
