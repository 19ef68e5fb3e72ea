package dev.slipway.core.model;

import java.util.OptionalInt;

/**
 * A user with a password in the Secret of a {@link SaslSpec}.
 *
 * @param name the name of the user
 * @param key the key of the Secret
 * @param index the position of the password, from 0 on, if the key has several that are separated
 *     by commas
 */
public record SaslUser(
    @Format(TextFormat.USER_NAME) String name,
    @Format(TextFormat.SECRET_KEY) String key,
    OptionalInt index) {
  /** Rejects blank texts and a negative index. */
  public SaslUser {
    name = TextFormat.USER_NAME.normalize(Require.text("SASL user name", name));
    key = TextFormat.SECRET_KEY.normalize(Require.text("key of the password", key));
    index.ifPresent(position -> Require.atLeast(0, "index of the password", position));
  }

  /** Returns a user whose password is the whole value of a key. */
  public static SaslUser of(String name, String key) {
    return new SaslUser(name, key, OptionalInt.empty());
  }

  /** Returns a user whose password is one of several in a key. */
  public static SaslUser of(String name, String key, int index) {
    return new SaslUser(name, key, OptionalInt.of(index));
  }
}
