package dev.slipway.core.facts;

/**
 * A taint of a Kubernetes node, which keeps pods without a matching toleration away.
 *
 * @param key the key, such as {@code node-role.kubernetes.io/control-plane}
 * @param value the value; empty if there is none
 * @param effect {@code NoSchedule} or {@code NoExecute}
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/">Kubernetes:
 *     taints and tolerations</a>
 */
public record MachineTaint(String key, String value, String effect) {}
