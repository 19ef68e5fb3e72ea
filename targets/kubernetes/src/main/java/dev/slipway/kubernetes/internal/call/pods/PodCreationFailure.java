package dev.slipway.kubernetes.internal.call.pods;

import dev.slipway.core.internal.advice.Option;

/**
 * The reason why the API server refused to let a controller create a pod, taken from the
 * controller's warning event.
 *
 * @param meaning the cause and the fix; empty if the warning needs no explanation
 * @param lasting true if the same pod is refused again until a user changes something
 */
public record PodCreationFailure(String meaning, boolean lasting) {
  private static final String WARNING = "FailedCreate: ";

  private static final String WEBHOOK_SILENT =
      "an admission webhook does not respond; fix: check that the pods behind its Service run";
  private static final String MESH_INIT =
      "the container that a mesh adds to redirect traffic needs NET_ADMIN, which the namespace's"
          + " Pod Security level forbids; fix: use the mesh's CNI plugin instead"
          + " (istio-cni: istioctl install --set components.cni.enabled=true), so that pods get no"
          + " such container, or label the namespace pod-security.kubernetes.io/enforce=privileged";
  private static final String POD_SECURITY =
      "the namespace's Pod Security level forbids these settings; fix: remove these settings from the pod, or set another"
          + " level by the namespace's label pod-security.kubernetes.io/enforce";

  private static final PodCreationFailure PASSING = new PodCreationFailure("", false);

  /** Interprets a warning, given as its reason and message. */
  public static PodCreationFailure of(String warning) {
    if (!warning.startsWith(WARNING)) {
      return PASSING;
    }
    // The webhook didn't respond, so the pod was not refused, whatever else the text contains.
    if (warning.contains("failed calling webhook")) {
      return new PodCreationFailure(WEBHOOK_SILENT, false);
    }
    if (warning.contains("security context constraint")
        && (warning.contains("runAsUser") || warning.contains("fsGroup"))) {
      return new PodCreationFailure(openShiftIds(), true);
    }
    if (warning.contains("violates PodSecurity")) {
      return new PodCreationFailure(
          warning.contains("\"NET_ADMIN\"") ? MESH_INIT : POD_SECURITY, true);
    }
    return new PodCreationFailure(
        "",
        warning.contains("exceeded quota")
            || warning.contains("forbidden")
            || warning.contains("denied the request")
            || warning.contains(" is invalid: "));
  }

  /** Returns the warning with its explanation, if there is one. */
  public static String explained(String warning) {
    String meaning = of(warning).meaning();
    return meaning.isEmpty() ? warning : warning + " (" + meaning + ")";
  }

  private static String openShiftIds() {
    return "OpenShift assigns user and group ids itself; fix: specify "
        + Option.POD.having(Option.WITHOUT_IDS.with(true))
        + " for the brokers, and for ZooKeeper or dedicated controllers";
  }
}
