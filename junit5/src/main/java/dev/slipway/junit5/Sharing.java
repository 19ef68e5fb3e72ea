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
   */
  SESSION,
  /**
   * All tests of a JVM share clusters with equal specification and target, also with {@link
   * dev.slipway.testkit.SharedClusters}. Configuration parameters of JUnit don't select the target.
   */
  JVM
}
