package dev.slipway.embedded;

import dev.slipway.core.internal.configuration.ConfigurationProperty;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import dev.slipway.embedded.internal.bundle.ServerCatalog;
import dev.slipway.embedded.internal.bundle.ServerVersions;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import dev.slipway.embedded.internal.process.ClassDataArchive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The unpacked servers and the JVM options with which child JVMs run them.
 *
 * @param archive the class-data archive of the servers, which may not exist yet; empty if none is
 *     to be used
 * @param jvmOptions the options for an existing archive, for the adaptation to Windows, and for
 *     early fetch responses
 */
record ServerRuntime(
    ServerBundle bundle, Optional<ClassDataArchive> archive, List<String> jvmOptions) {
  static ServerRuntime unpack(ClusterSpec spec, EmbeddedOptions options) {
    ServerBundle bundle = options.catalog().unpack(spec.kafka().version(), options.cache());
    Optional<ClassDataArchive> archive =
        options.archive().uses() ? Optional.of(ClassDataArchive.of(bundle)) : Optional.empty();
    List<String> jvmOptions =
        new ArrayList<>(archive.map(ClassDataArchive::jvmOptions).orElse(List.of()));
    jvmOptions.addAll(switches(spec, options, bundle.versions()));
    return new ServerRuntime(bundle, archive, List.copyOf(jvmOptions));
  }

  /** Returns the JVM options that change the behaviour of the servers. */
  static List<String> switches(ClusterSpec spec, EmbeddedOptions options, ServerVersions versions) {
    List<String> jvmOptions = new ArrayList<>();
    if (!options.adaptsToWindows()) {
      jvmOptions.add("-D" + ConfigurationProperty.WINDOWS_ADAPTATION + "=false");
    }
    if (options.respondsEarly() && (options.servers().isEmpty() || isBundled(versions, spec))) {
      jvmOptions.add("-D" + ConfigurationProperty.EARLY_FETCH_RESPONSE + "=true");
    }
    return jvmOptions;
  }

  /** Makes sure that a JVM with this working folder can load the native libraries. */
  void letNativeLibrariesLoad(ClusterDirectory folder) {
    folder.letNativeLibrariesLoad(List.of(UserTempFolder.ofThisUser(), bundle.tempFolderBeside()));
  }

  /** Checks whether the servers are those of an artifact, and not those of a folder. */
  private static boolean isBundled(ServerVersions versions, ClusterSpec spec) {
    return versions.equals(ServerCatalog.of(List.of()).versions(spec.kafka().version()));
  }
}
