package dev.slipway.kubernetes.spi;

import java.util.regex.Pattern;

/**
 * The expansion of variables in values of variables and in arguments of containers: Kubernetes
 * replaces {@code $(NAME)} by the value of the variable, and {@code $$} by {@code $}.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/tasks/inject-data-application/define-interdependent-environment-variables/">Kubernetes:
 *     dependent environment variables</a>
 */
public final class VariableExpansion {
  private static final Pattern EXPANDED = Pattern.compile("\\$(?=[$(])");

  private VariableExpansion() {}

  /** Returns the text in which variables are escaped, so that the container gets it unchanged. */
  public static String escape(String text) {
    return EXPANDED.matcher(text).replaceAll("\\$\\$");
  }
}
