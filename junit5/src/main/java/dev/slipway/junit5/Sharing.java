package dev.slipway.junit5;

/** The scope in which tests share a cluster. */
public enum Sharing {
  /** Each test has its own cluster, as does each invocation of a parameterized or repeated test. */
  TEST,
  /** The tests of a class and of its nested classes share a cluster. */
  CLASS,
  /**
   * All tests of a launcher session, such as all tests of a Maven module, share clusters with equal
   * specification and target. Before JUnit 5.13, the scope is one test execution.
   *
   * <p>With JUnit 5.12, and with Surefire before 3.5.4 if {@code forkCount} is more than one, each
   * class is a session. If a start fails, all tests that need the cluster fail with the same
   * reason; a rerun of failed tests starts it again.
   *
   * <p>An embedded cluster runs until the shutdown hooks of the JVM have finished. If the JVM
   * continues after the session, the cluster ends after the time of the setting {@code
   * slipway.linger}, unless the next session needs an equal one. A cluster ends with the session if
   * it is kept after a failed test, has a data folder, or runs on Kubernetes, where a shutdown hook
   * can't wait for the other hooks to delete the namespace.
   */
  SESSION,
  /**
   * All tests of a JVM share clusters with equal specification and target, also with {@link
   * dev.slipway.testkit.SharedClusters}. Configuration parameters of JUnit don't select the target.
   */
  JVM
}
