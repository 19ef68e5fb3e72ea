package dev.slipway.kubernetes.internal.call.pods;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognizes the Events of a claim whose StorageClass is missing. An account that may not list
 * StorageClasses has no other source.
 */
public final class MissingStorageClass {

  private MissingStorageClass() {}

  /** Reads the unbound claims of a pod and their Events, and returns the problem with its fix. */
  public static Optional<String> of(Pod pod, KubernetesClient client) {
    String namespace = pod.getMetadata().getNamespace();
    List<String> claims =
        pod.getSpec().getVolumes().stream()
            .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
            .flatMap(source ->
                client
                    .persistentVolumeClaims()
                    .inNamespace(namespace)
                    .withField("metadata.name", source.getClaimName())
                    .list()
                    .getItems()
                    .stream())
            .filter(Acceptance::wasNeverBound)
            // The empty name asks for an existing volume, which may come later.
            .filter(claim -> !"".equals(claim.getSpec().getStorageClassName()))
            .map(claim -> claim.getMetadata().getUid())
            .toList();
    return claims.stream()
        .flatMap(uid ->
            client
                .v1()
                .events()
                .inNamespace(namespace)
                .withField("involvedObject.uid", uid)
                .list()
                .getItems()
                .stream()
                // The class may have been created since an earlier Event.
                .max(
                    Comparator.comparing(
                        event -> Objects.requireNonNullElse(event.getLastTimestamp(), "")))
                .stream())
        .flatMap(event -> in(event).stream())
        .findFirst();
  }

  /** Returns the problem with its fix, if an Event of a claim shows it. */
  public static Optional<String> in(Event event) {
    String message = String.valueOf(event.getMessage());
    boolean isMissing =
        switch (String.valueOf(event.getReason())) {
          case "ProvisioningFailed" ->
              message.matches("storageclass\\.storage\\.k8s\\.io \".*\" not found");
          case "FailedBinding" -> message.endsWith("no storage class is set");
          default -> false;
        };
    return isMissing
        ? Optional.of(
            "PersistentVolumeClaim "
                + event.getInvolvedObject().getName()
                + " gets no volume: "
                + message
                + "\n    fix: name a class that 'kubectl get storageclass' lists, as in "
                + Option.STORAGE.with(Option.PERSISTENT.with("10Gi", "CLASS"))
                + ", or create a PersistentVolume that fits the claim; then deploy again"
                + ("FailedBinding".equals(event.getReason()) ? withoutVolumes() : ""))
        : Optional.empty();
  }

  /** The alternative to a default class. It replaces claims that were never bound. */
  private static String withoutVolumes() {
    return ". Or, if the cluster is new and its data may be lost with the pods, use "
        + Option.STORAGE.with(Option.EPHEMERAL)
        + " ["
        + ProblemCode.NO_DEFAULT_STORAGE_CLASS.id()
        + "]";
  }
}
