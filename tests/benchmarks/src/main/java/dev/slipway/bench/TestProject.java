package dev.slipway.bench;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The project of a user: test classes, and a class path with only the libraries that they need. */
final class TestProject {
  /** The artifacts of {@code slipway-junit5} and {@code slipway-embedded}, with dependencies. */
  private static final String SLIPWAY =
      "slipway-(junit5|testkit|verify|dsl|core|embedded|kafka-server-3.9)|kafka-clients|zstd-jni"
          + "|lz4-java|snappy-java|slf4j-api|jackson-(core|annotations|databind|datatype-jdk8)"
          + "|snakeyaml-engine|jspecify|apiguardian-api";

  private static final Pattern VERSION = Pattern.compile("-[0-9.]+(-SNAPSHOT|-[0-9]+)?\\.jar$");
  private static final Path MODULE = module();
  private static final Path SOURCES = MODULE.resolve("projects");
  private static final Path WORK = MODULE.resolve("target/projects");

  private final List<String> jars;
  private final Map<String, String> sources = new LinkedHashMap<>();

  private TestProject(String libraries) {
    jars = new ArrayList<>(List.of(libraries.split(File.pathSeparator, -1)));
  }

  /** Creates a project with the libraries of some profiles of {@code projects/pom.xml}. */
  static TestProject with(String... profiles) throws IOException, InterruptedException {
    String names = String.join(",", profiles);
    Path pom = SOURCES.resolve("pom.xml");
    Path file = Files.createDirectories(WORK).resolve(names + ".classpath");
    if (Files.notExists(file)
        || Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(pom)) < 0) {
      Files.deleteIfExists(file);
      run(
          List.of(
              "mvn",
              "-B",
              "-q",
              "-f",
              pom.toString(),
              "-P" + names,
              "org.apache.maven.plugins:maven-dependency-plugin:3.9.0:build-classpath",
              "-Dmdep.outputFile=" + file));
    }
    return new TestProject(Files.readString(file).strip());
  }

  /**
   * Adds Slipway from the class path of the benchmark. The project keeps its versions of libraries.
   *
   * @param further regular expressions for the names of further artifacts
   */
  TestProject slipway(String... further) {
    String wanted = SLIPWAY + "|" + String.join("|", further);
    List<String> present = jars.stream().map(TestProject::artifact).toList();
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .filter(jar -> artifact(jar).matches(wanted) && !present.contains(artifact(jar)))
        .forEach(jars::add);
    return this;
  }

  private static String artifact(String jar) {
    return VERSION.matcher(new File(jar).getName()).replaceFirst("");
  }

  /** Adds the source of a class. */
  TestProject source(String className, String text) {
    sources.put(className, text);
    return this;
  }

  /** Adds classes from a folder of {@code projects}. */
  TestProject files(String folder, String... classNames) throws IOException {
    for (String name : classNames) {
      source(name, Files.readString(SOURCES.resolve(folder).resolve(name + ".java")));
    }
    return this;
  }

  /** Adds a class from a Java block of a page, such as {@code README.md}. */
  TestProject documented(String page, String className) throws IOException {
    return source(
        className,
        Stream.of(Files.readString(MODULE.resolve("../..").resolve(page)).split("```(java)?\n", -1))
            .filter(block -> block.contains("\nclass " + className + " {"))
            .findFirst()
            .orElseThrow(() -> new IOException(page + " has no class " + className)));
  }

  /** Compiles the project, and returns the arguments of a JVM that runs some test classes. */
  List<String> compile(String... testClasses) throws IOException, InterruptedException {
    files("", "Launcher");
    Path folder = Files.createTempDirectory(WORK, "project");
    Path classes = Files.createDirectory(folder.resolve("classes"));
    String classPath = classes + File.pathSeparator + String.join(File.pathSeparator, jars);
    List<String> command =
        new ArrayList<>(
            List.of(
                jdk("javac"),
                "-J-XX:TieredStopAtLevel=1",
                "-proc:none",
                "-parameters",
                "-cp",
                classPath,
                "-d",
                classes.toString()));
    for (Map.Entry<String, String> source : sources.entrySet()) {
      Path file = folder.resolve(source.getKey() + ".java");
      command.add(Files.writeString(file, source.getValue()).toString());
    }
    run(command);
    return Stream.concat(Stream.of("-cp", classPath, "Launcher"), Stream.of(testClasses)).toList();
  }

  static String jdk(String program) {
    return Path.of(System.getProperty("java.home"), "bin", program).toString();
  }

  private static void run(List<String> command) throws IOException, InterruptedException {
    int code = new ProcessBuilder(command).inheritIO().start().waitFor();
    if (code != 0) {
      throw new IOException(command.get(0) + " ended with " + code);
    }
  }

  private static Path module() {
    String classes =
        TestProject.class.getProtectionDomain().getCodeSource().getLocation().toString();
    return Path.of(URI.create(classes)).resolve("../..").normalize();
  }
}
