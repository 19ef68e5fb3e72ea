package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.model.Authentication;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.engine.review.ReusedNames;
import dev.slipway.strimzi.internal.rendering.UserRenderer;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Rates and records the certificates of removed users. The operator replaces its CAs by itself, so
 * only the expiry ends a record.
 */
record RemovedUsers(ResourceClient client, ResourceDifference difference) {
  private static final List<Integer> ONLY_CA = List.of(1);

  /**
   * Returns the risk of the added users. The principal of one with a password has no {@code CN=}.
   */
  List<ChangeRisk> risks() {
    Set<String> added = holders(difference.rendered(Kind.USER));
    added.removeAll(existingHolders());
    return added.isEmpty()
        ? List.of()
        : ReusedNames.of(added, ONLY_CA, StoredSpec.removedCertificates(client), Instant.now());
  }

  /** Returns the record to store. Call it before the operator deletes the Secrets of the users. */
  Set<RemovedCertificate> record() {
    Set<String> removed = existingHolders();
    removed.removeAll(holders(difference.rendered(Kind.USER)));
    return RemovedCertificate.record(
        StoredSpec.removedCertificates(client), ONLY_CA, removed, this::certificate, Instant.now());
  }

  private Set<String> existingHolders() {
    return holders(
        difference.observed().of(Kind.USER).stream()
            .filter(user -> user.isManagedFor(difference.plan().name()))
            .toList());
  }

  private Set<String> holders(List<Resource> users) {
    Optional<String> tls = Optional.of(UserRenderer.type(Authentication.MUTUAL_TLS));
    return users.stream()
        .filter(user -> user.text("/spec/authentication/type").equals(tls))
        .map(Resource::name)
        .filter(name -> !client.names().isAdmin(name))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private Optional<String> certificate(String user) {
    return client
        .get(Kind.SECRET, user)
        .flatMap(secret -> secret.text("/data/user.crt"))
        .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
  }
}
