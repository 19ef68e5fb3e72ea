package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A claim that is being deleted, and the pod that uses it. Kubernetes keeps the claim and its
 * volume only until that pod ends.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#storage-object-in-use-protection">Kubernetes:
 *     storage object in use protection</a>
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/storage/persistent-volumes/#reserving-a-persistentvolume">Kubernetes:
 *     reserving a PersistentVolume</a>
 */
public record TerminatingClaim(PersistentVolumeClaim claim, Pod pod) {

  private static final int MAX_CLAIMS = 10;

  /** The annotations that Kubernetes and kubectl write for one claim and its binding. */
  private static final Pattern OF_KUBERNETES =
      Pattern.compile("(pv|volume|volume\\.beta|kubectl)\\.kubernetes\\.io/.*");

  /** Returns the claims that only these pods keep, in the order of their names. */
  public static List<TerminatingClaim> of(
      Collection<PersistentVolumeClaim> claims, Collection<Pod> pods) {
    return claims.stream()
        .filter(TerminatingClaim::losesVolume)
        .sorted(Comparator.comparing(claim -> claim.getMetadata().getName()))
        .flatMap(claim ->
            pods.stream()
                .filter(pod -> keeps(pod, claim))
                .map(pod -> new TerminatingClaim(claim, pod)))
        .toList();
  }

  /** Checks whether a claim is being deleted, and has a volume. */
  static boolean losesVolume(PersistentVolumeClaim claim) {
    String phase = claim.getStatus() == null ? null : claim.getStatus().getPhase();
    return claim.isMarkedForDeletion()
        && !"Lost".equals(phase)
        && !("Pending".equals(phase) && claim.getSpec().getVolumeName() == null);
  }

  private static boolean keeps(Pod pod, PersistentVolumeClaim claim) {
    return pod.getMetadata().getNamespace().equals(claim.getMetadata().getNamespace())
        && claimsOf(pod).contains(claim.getMetadata().getName());
  }

  /** Returns the names of the claims that a pod keeps. It keeps none before it is scheduled. */
  static List<String> claimsOf(Pod pod) {
    return pod.getSpec().getNodeName() == null
        ? List.of()
        : pod.getSpec().getVolumes().stream()
            .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
            .map(source -> source.getClaimName())
            .toList();
  }

  /** Refuses a call before its first change, unless there are no such claims. */
  public static void requireNone(String cluster, List<TerminatingClaim> claims) {
    requireNone(cluster, claims, "nothing was changed");
  }

  static void requireNone(String cluster, List<TerminatingClaim> claims, String outcome) {
    if (!claims.isEmpty()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          "Cluster '"
              + cluster
              + "': the call would end pods whose claims are being deleted; "
              + outcome
              + ShortList.lines("\n  - ", claims, MAX_CLAIMS));
    }
  }

  /**
   * Returns the failures of nodes together with these claims, as one failure for each pod.
   *
   * @param givenUp the uids of the claims that a move to other volumes has deleted
   */
  public static List<NodeFailure> addTo(
      List<NodeFailure> failures, List<TerminatingClaim> claims, Set<String> givenUp) {
    Map<String, NodeFailure> all = new LinkedHashMap<>();
    failures.forEach(failure -> all.put(failure.node(), failure));
    for (TerminatingClaim claim : claims) {
      String pod = claim.podName();
      String log = "kubectl logs -n " + claim.pod.getMetadata().getNamespace() + " " + pod;
      all.merge(
          pod,
          new NodeFailure(pod, claim.reason(givenUp), log, List.of()),
          (first, added) ->
              new NodeFailure(
                  pod, first.reason() + "; " + added.reason(), first.log(), first.lastLines()));
    }
    return List.copyOf(all.values());
  }

  public String podName() {
    return pod.getMetadata().getName();
  }

  /**
   * Returns the state of the pod, which is no problem if its node is moving.
   *
   * @param givenUp the uids of the claims that a move to other volumes has deleted
   */
  public String reason(Set<String> givenUp) {
    return givenUp.contains(String.valueOf(claim.getMetadata().getUid()))
        ? "a move to other volumes has deleted its claim "
            + claim.getMetadata().getName()
            + ", and the other nodes have its data\n    fix: if that call was interrupted, deploy again to continue"
        : reason();
  }

  /** Returns the problem of the pod, with the commands that save its volume or give it up. */
  String reason() {
    return """
    its claim %s is being deleted, so the pod loses its volume and its data when it ends
        fix: stop the tool that deletes claims. Protect the volume now, and those of all other such claims:
          kubectl patch pv %s -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'
        Then reserve the volume for a new claim, and replace the pod. Do this for one pod at a time:
          %s
        The volume keeps the reclaim policy Retain until you change it.%s
        Only if the data of this volume may be lost, run this instead, and deploy again: %s\
    """
        .formatted(
            claim.getMetadata().getName(),
            volume(),
            String.join(" &&\n      ", replacement()),
            requestedSize().isPresent()
                ? " Its expansion is unfinished, so ask your storage provider to complete it."
                : "",
            podDeletion());
  }

  /**
   * Returns the commands that bind the next claim of the pod to the same volume. The volume is
   * reserved before the pod ends, since a StatefulSet creates that claim at once.
   */
  private List<String> replacement() {
    ObjectMeta metadata = claim.getMetadata();
    List<String> patch = new ArrayList<>();
    // A repeated command must not release the volume from its new claim.
    patch.add(operation("test", "claimRef/uid", metadata.getUid()));
    patch.add(operation("replace", "persistentVolumeReclaimPolicy", "Retain"));
    patch.add(operation("replace", "claimRef/uid", ""));
    // A claim gets no volume that is smaller than its request.
    requestedSize()
        .ifPresent(size -> patch.add(operation("replace", "capacity/storage", size.toString())));
    return List.of(
        "kubectl patch pv %s --type=json -p '[%s]'".formatted(volume(), String.join(",", patch)),
        podDeletion(),
        "kubectl wait pv/%s --for='jsonpath={.status.phase}=Bound' --timeout=10m"
            .formatted(volume()),
        "kubectl patch -n %s pvc %s -p '{\"metadata\":{\"labels\":%s,\"annotations\":%s}}'"
            .formatted(
                metadata.getNamespace(),
                metadata.getName(),
                json(metadata.getLabels()),
                json(metadata.getAnnotations())),
        "kubectl wait -n %s pod/%s --for=condition=Ready --timeout=1h"
            .formatted(metadata.getNamespace(), podName()));
  }

  private String podDeletion() {
    return "kubectl delete -n %s pod %s".formatted(pod.getMetadata().getNamespace(), podName());
  }

  private String volume() {
    return Objects.requireNonNullElse(claim.getSpec().getVolumeName(), "VOLUME");
  }

  /** Returns the size that the claim requests, if its volume is still smaller. */
  private Optional<Quantity> requestedSize() {
    return Optional.ofNullable(claim.getStatus())
        .map(status -> status.getCapacity().get("storage"))
        .flatMap(present ->
            Optional.ofNullable(claim.getSpec().getResources().getRequests().get("storage"))
                .filter(requested -> requested.compareTo(present) > 0));
  }

  private static String operation(String name, String field, String value) {
    return "{\"op\":\"%s\",\"path\":\"/spec/%s\",\"value\":%s}".formatted(name, field, json(value));
  }

  private static String json(Map<String, String> entries) {
    return entries.entrySet().stream()
        .filter(entry -> !OF_KUBERNETES.matcher(entry.getKey()).matches())
        .sorted(Map.Entry.comparingByKey())
        .map(entry -> json(entry.getKey()) + ":" + json(entry.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  /** Returns a JSON string that a shell reads unchanged between single quotes. */
  private static String json(String text) {
    return text.chars()
        .mapToObj(character ->
            character < ' ' || character > '~' || "\"'\\".indexOf(character) >= 0
                ? "\\u%04x".formatted(character)
                : Character.toString(character))
        .collect(Collectors.joining("", "\"", "\""));
  }

  @Override
  public String toString() {
    return podName() + ": " + reason();
  }
}
