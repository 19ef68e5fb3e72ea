package dev.slipway.kubernetes.internal.render.library;

import dev.slipway.core.internal.version.Artifact;
import dev.slipway.core.internal.version.LibraryVersions;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.problem.OldLibraryException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Checks the versions of fabric8's artifacts on the class path, which a build may have mixed. */
public final class Fabric8Versions {
  /** The first version whose Vert.x client reads WebSocket messages of several frames. */
  private static final Version MIN_VERSION = new Version(7, 5, 0);

  private static final int WITH_JACKSON_3 = 8;

  /** The oldest version of Jackson's annotations with which fabric8 8 starts. */
  private static final Version MIN_ANNOTATIONS = new Version(2, 22, 0);

  private static final String GROUP = "io.fabric8";
  private static final String API = "kubernetes-client-api";
  private static final List<String> OTHERS =
      List.of(
          "kubernetes-client",
          "kubernetes-httpclient-vertx",
          "kubernetes-model-core",
          "kubernetes-model-common");

  private Fabric8Versions() {}

  /**
   * Checks the client, and further artifacts of fabric8.
   *
   * @throws OldLibraryException if an artifact is too old for Slipway, or for another artifact
   */
  public static void require(String... models) {
    LibraryVersions.warnOnce();
    require(
        KubernetesClient.class.getClassLoader(),
        io.fabric8.kubernetes.client.Version.clientVersion(),
        List.of(models));
  }

  /**
   * Checks the artifacts of a class loader.
   *
   * @param apiVersion the version in the client's code, for jars without Maven's descriptors
   */
  static void require(ClassLoader loader, String apiVersion, List<String> models) {
    List<Artifact> artifacts = new ArrayList<>();
    Artifact.find(loader, GROUP, API)
        .or(() -> Artifact.of(GROUP + ":" + API, apiVersion, "the class path"))
        .ifPresent(artifacts::add);
    Stream.concat(OTHERS.stream(), models.stream())
        .forEach(name -> Artifact.find(loader, GROUP, name).ifPresent(artifacts::add));
    for (Artifact artifact : artifacts) {
      require(
          artifact,
          MIN_VERSION,
          "import io.fabric8:kubernetes-client-bom in a version from 7.5 to 8.0");
    }
    Artifact newest = artifacts.stream().max(Comparator.comparing(Artifact::version)).orElse(null);
    if (newest == null || newest.version().major() < WITH_JACKSON_3) {
      return;
    }
    String reason = "this version doesn't work with " + newest.name() + " " + newest.text();
    for (Artifact artifact : artifacts) {
      require(
          artifact,
          new Version(newest.version().major(), 0, 0),
          reason
              + ", so import io.fabric8:kubernetes-client-bom of that version before slipway-bom");
    }
    Artifact.withClass(
            loader,
            "com.fasterxml.jackson.core",
            "jackson-annotations",
            "com/fasterxml/jackson/annotation/JsonProperty.class")
        .ifPresent(annotations ->
            require(
                annotations,
                MIN_ANNOTATIONS,
                reason + ", so set a later version in the dependency management"));
  }

  private static void require(Artifact artifact, Version minVersion, String fix) {
    if (artifact.version().compareTo(minVersion) < 0) {
      throw new OldLibraryException(
          artifact.name(),
          artifact.text(),
          minVersion.major() + "." + minVersion.minor(),
          artifact.place(),
          fix);
    }
  }
}
