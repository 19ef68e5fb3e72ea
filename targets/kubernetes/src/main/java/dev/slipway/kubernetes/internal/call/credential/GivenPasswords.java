package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads the passwords that users have in Secrets of their own choice. */
record GivenPasswords(
    KubernetesClient client, SecurityPlan plan, String namespace, List<UserSpec> users) {

  /** The number of Secrets up to which single requests cost less than a list of the namespace. */
  private static final int MAX_REQUESTS = 3;

  /**
   * The passwords that were read.
   *
   * @param files the passwords by the names of their files
   * @param missing the reasons why passwords can't be read, by user
   */
  record Result(Map<String, String> files, Map<String, String> missing) {}

  /**
   * Reads the passwords. Each Secret is read once.
   *
   * @param isRequired selects the users that must have their passwords
   * @throws ApplyException if one of these has none
   */
  Result read(Predicate<UserSpec> isRequired) {
    Map<String, Map<String, String>> secrets = listIfMany();
    Result result = new Result(new HashMap<>(), new TreeMap<>());
    for (UserSpec user : users) {
      if (user.passwordSecret().isEmpty()) {
        continue;
      }
      String name = user.passwordSecret().get();
      String key = user.passwordKey().orElse("password");
      Map<String, String> secret = secrets.computeIfAbsent(name, this::texts);
      String password = CredentialStore.password(secret.getOrDefault(key, ""));
      Optional<String> defect = defectOf(password);
      if (!password.isBlank() && defect.isEmpty()) {
        result.files().put(user.name() + Credentials.PASSWORD, password);
        continue;
      }
      String reason =
          defect.isPresent()
              ? "Secret %s/%s: The password in the key '%s' has %s. It must be one line in UTF-8."
                  .formatted(namespace, name, key, defect.get())
              : "Secret %s/%s: %s. It must have a password in the key '%s'."
                  .formatted(namespace, name, SecretKeys.describe(secret), key);
      if (isRequired.test(user)) {
        throw new ApplyException(
            FailureCode.CREDENTIALS_UNAVAILABLE,
            "Cluster '%s', user %s: %s\n  fix: %s"
                .formatted(plan.cluster().name(), user.name(), reason, fix()));
      }
      result.missing().put(user.name(), reason);
    }
    return result;
  }

  /** Returns why a password can't be used as it is written. */
  static Optional<String> defectOf(String password) {
    if (password.contains("\uFFFD") || password.contains("\0")) {
      return Optional.of("a character in another encoding");
    }
    if (password.contains("\uFEFF")) {
      return Optional.of("a byte order mark");
    }
    return password.contains("\n") || password.contains("\r")
        ? Optional.of("a line break")
        : Optional.empty();
  }

  private Map<String, Map<String, String>> listIfMany() {
    Set<String> names =
        users.stream().flatMap(user -> user.passwordSecret().stream()).collect(Collectors.toSet());
    Map<String, Map<String, String>> secrets = new HashMap<>();
    if (names.size() > MAX_REQUESTS) {
      for (Secret secret :
          PagedList.<Secret, Secret>of(
              client.secrets().inNamespace(namespace).withoutLabel(CredentialSecrets.LABEL),
              page ->
                  page.stream()
                      .filter(one -> names.contains(one.getMetadata().getName()))
                      .toList())) {
        secrets.put(secret.getMetadata().getName(), CredentialStore.texts(secret));
      }
    }
    return secrets;
  }

  private Map<String, String> texts(String secret) {
    return CredentialStore.texts(client.secrets().inNamespace(namespace).withName(secret).get());
  }

  static String fix() {
    return "create or correct the Secret, or name another key with " + Option.PASSWORD_KEY;
  }
}
