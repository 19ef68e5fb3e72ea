package dev.slipway.verify.internal.token;

import dev.slipway.core.internal.text.Principals;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerExtensionsValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jspecify.annotations.Nullable;

/**
 * Validates tokens, and puts a prefix before the name of the user. Kafka would give a token with
 * the name of a super user all permissions.
 */
public class ProviderTokenHandler implements AuthenticateCallbackHandler {
  private static final System.Logger LOG = System.getLogger(ProviderTokenHandler.class.getName());

  private @Nullable ProviderKeys keys;
  private @Nullable TokenRules rules;

  /** Creates a handler; called by Kafka for each network thread of a listener. */
  public ProviderTokenHandler() {}

  @Override
  public void configure(
      Map<String, ?> settings, String mechanism, List<AppConfigurationEntry> login) {
    rules = TokenRules.of(settings, prefix(settings));
    keys = ProviderKeys.open(new KeySource(settings));
  }

  /** Returns the beginning of the principals of a listener with these settings. */
  String prefix(Map<String, ?> settings) {
    // The compiler copies this constant, so brokers need no class of slipway-core.
    return Principals.OIDC_PREFIX;
  }

  @Override
  public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
    for (Callback callback : callbacks) {
      if (callback instanceof OAuthBearerValidatorCallback asked) {
        respond(asked);
      } else if (callback instanceof OAuthBearerExtensionsValidatorCallback extensions) {
        extensions.inputExtensions().map().keySet().forEach(extensions::valid);
      } else {
        throw new UnsupportedCallbackException(callback);
      }
    }
  }

  private void respond(OAuthBearerValidatorCallback asked) {
    ProviderKeys provider = Objects.requireNonNull(keys, "not configured");
    String token = asked.tokenValue();
    try {
      asked.token(Objects.requireNonNull(rules).check(token, provider.current()));
    } catch (InvalidJwtException | MalformedClaimException e) {
      // The provider may have a new key. The next refresh is refused for some seconds.
      if (provider.refresh()) {
        respond(asked);
      } else {
        LOG.log(
            System.Logger.Level.WARNING,
            "A token is refused: {0}",
            String.valueOf(e.getMessage())
                .replace(token, "(hidden)")
                .replaceAll("\\p{Cntrl}", " "));
        asked.error("invalid_token", null, null);
      }
    }
  }

  @Override
  public void close() {
    if (keys != null) {
      keys.close();
      keys = null;
    }
  }
}
