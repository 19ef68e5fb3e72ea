package dev.slipway.kubernetes.internal.call.state;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The pods that a caller restarts without a change. It is stored until the restart is finished, so
 * that the same call can continue.
 *
 * @param pods the uid of the pod to replace, by the name of its node; empty text if there was none
 * @param epochMillis the time of the first call
 * @param withoutPassword the users whose passwords no broker had at that time
 * @param approval the approval with which the remaining pods may restart
 */
public record RestartRequest(
    Map<String, String> pods,
    long epochMillis,
    Set<String> withoutPassword,
    Optional<StoredApproval> approval) {
  private static final String POD = "pod:";
  private static final String TIME = "time:";
  private static final String USER = "user:";

  /** Checks whether a pod is one of those to replace. Its successor isn't. */
  public boolean includes(Pod pod) {
    return pod.getMetadata().getUid().equals(pods.get(pod.getMetadata().getName()));
  }

  public RestartRequest withoutPasswords(Set<String> users) {
    return new RestartRequest(pods, epochMillis, users, approval);
  }

  public RestartRequest with(Optional<StoredApproval> other) {
    return new RestartRequest(pods, epochMillis, withoutPassword, other);
  }

  static Optional<RestartRequest> of(Set<String> words) {
    Map<String, String> pods = new TreeMap<>();
    Words.after(POD, words).stream()
        .map(word -> word.split("=", 2))
        .filter(parts -> parts.length == 2)
        .forEach(parts -> pods.put(parts[0], parts[1]));
    return Words.after(TIME, words).stream()
        .filter(time -> time.matches("\\d{1,18}"))
        .findFirst()
        .map(time ->
            new RestartRequest(
                pods,
                Long.parseLong(time),
                Words.after(USER, words).stream().map(Words::decode).collect(Collectors.toSet()),
                StoredApproval.of(words)));
  }

  Set<String> words() {
    Set<String> words = new TreeSet<>(Set.of(TIME + epochMillis));
    pods.forEach((node, uid) -> words.add(POD + node + "=" + uid));
    withoutPassword.forEach(user -> words.add(USER + Words.encode(user)));
    approval.stream().flatMap(StoredApproval::words).forEach(words::add);
    return words;
  }
}
