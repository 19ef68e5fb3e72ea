package dev.slipway.bitnami;

/** The place of a release, and the user's choices about it. */
record Release(
    String namespace, String name, boolean includesZooKeeper, boolean isGitOpsSuspended) {
  @Override
  public String toString() {
    return "Release '" + name + "' in namespace " + namespace;
  }
}
