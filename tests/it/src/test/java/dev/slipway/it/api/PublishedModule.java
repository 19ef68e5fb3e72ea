package dev.slipway.it.api;

import dev.slipway.testing.Modules;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A module that the BOM lists and that has classes. */
record PublishedModule(String name, Path classes) {
  private static final Path BOM = Path.of("../../bom/pom.xml");

  private static final Pattern ARTIFACT =
      Pattern.compile(
          "<dependency>\\s*<groupId>dev.slipway</groupId>\\s*<artifactId>slipway-([^<]+)<");

  static List<PublishedModule> all() throws IOException {
    List<String> published =
        ARTIFACT.matcher(Files.readString(BOM)).results().map(found -> found.group(1)).toList();
    return Modules.product().stream()
        .filter(folder -> Files.isDirectory(folder.resolve("src/main/java")))
        .map(folder ->
            new PublishedModule(folder.getFileName().toString(), folder.resolve("target/classes")))
        .filter(module -> published.contains(module.name))
        // The agent has no API, and its classes need the libraries of a broker.
        .filter(module -> !module.name.equals("kubernetes-agent"))
        .sorted((one, other) -> one.name.compareTo(other.name))
        .toList();
  }

  String api() throws IOException {
    URL[] places = {classes.toUri().toURL()};
    // Not every module is on the class path of this test.
    try (URLClassLoader loader =
            new URLClassLoader(places, PublishedModule.class.getClassLoader());
        // Classes in other packages replace classes of a library and are no API.
        Stream<Path> files = Files.walk(classes.resolve("dev"))) {
      List<Class<?>> types = new ArrayList<>();
      for (Path file : files.filter(file -> file.toString().endsWith(".class")).toList()) {
        if (!file.endsWith("package-info.class")) {
          types.add(Class.forName(className(file), false, loader));
        }
      }
      return PublicApi.of(types);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("module: " + name + " (expected: its classes load)", e);
    }
  }

  private String className(Path file) {
    String path = classes.relativize(file).toString();
    return path.substring(0, path.length() - ".class".length())
        .replace(file.getFileSystem().getSeparator(), ".");
  }

  @Override
  public String toString() {
    return name;
  }
}
