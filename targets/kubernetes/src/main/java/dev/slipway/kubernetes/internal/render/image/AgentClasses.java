package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.classfile.ConstantPool;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds and reads the classes for the agent's jar. It follows their references, since a class
 * loader can't list a package.
 */
final class AgentClasses {
  private AgentClasses() {}

  /**
   * Returns the names of some classes, and of all classes in their packages that they need.
   *
   * @param entryPoints the classes that a node loads by name
   */
  static SortedSet<String> neededBy(List<String> entryPoints) throws IOException {
    SortedSet<String> found = new TreeSet<>();
    Deque<String> pending = new ArrayDeque<>(entryPoints);
    while (!pending.isEmpty()) {
      String name = pending.remove();
      if (found.add(name)) {
        pending.addAll(referencesInPackage(name));
      }
    }
    return found;
  }

  private static List<String> referencesInPackage(String name) throws IOException {
    String folder = name.substring(0, name.lastIndexOf('.') + 1).replace('.', '/');
    return Pattern.compile(folder + "[\\w$]+")
        .matcher(String.join(" ", ConstantPool.of(read(name)).texts()))
        .results()
        .map(reference -> reference.group().replace('/', '.'))
        .toList();
  }

  /** Returns the path of a class in a jar. */
  static String path(String name) {
    return name.replace('.', '/') + ".class";
  }

  /** Returns the class file for a node. */
  static byte[] read(String name) throws IOException {
    // On the module path, a class finds only the resources of its own module.
    try (InputStream file =
        Objects.requireNonNull(
            AgentClasses.class.getClassLoader().getResourceAsStream(path(name)), name)) {
      return RelocatedClasses.restore(file.readAllBytes());
    }
  }
}
