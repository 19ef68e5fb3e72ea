package dev.slipway.cli;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

/** Loads the jars of a folder, for meshes and exposures that the command doesn't contain. */
final class PlugIns {
  static final String FLAG = "--plugins";
  private static final String VARIABLE = "SLIPWAY_PLUGINS";

  private PlugIns() {}

  static OptionSpec flag() {
    return Flags.text(
            FLAG, "FOLDER", "A folder with jars of plug-ins. By default, " + VARIABLE + ".")
        .type(File.class)
        .build();
  }

  /** Returns a class loader with the plug-ins; empty if no folder is named. */
  static Optional<ClassLoader> loader(Optional<File> ofFlag) {
    return ofFlag
        .or(() ->
            Optional.ofNullable(System.getenv(VARIABLE))
                .filter(name -> !name.isEmpty())
                .map(File::new))
        .map(folder -> new URLClassLoader(jars(folder), PlugIns.class.getClassLoader()));
  }

  private static URL[] jars(File folder) {
    File[] jars = folder.listFiles((parent, name) -> name.endsWith(".jar"));
    if (jars == null) {
      throw new CommandException(
          "The folder of plug-ins " + folder + " doesn't exist, or can't be read.",
          "correct " + FLAG + " or " + VARIABLE);
    }
    return Stream.of(jars).sorted().map(PlugIns::url).toArray(URL[]::new);
  }

  /** A class loader skips a damaged jar silently. */
  private static URL url(File jar) {
    try {
      new JarFile(jar).close();
      return jar.toURI().toURL();
    } catch (IOException e) {
      throw new CommandException(jar + " is no readable jar.", "copy it again, or remove it");
    }
  }
}
