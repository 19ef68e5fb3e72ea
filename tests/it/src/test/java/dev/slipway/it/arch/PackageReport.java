package dev.slipway.it.arch;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The packages of all modules, with their numbers of classes and public classes and the packages
 * that they use.
 */
final class PackageReport {
  private static final String BASE = "dev.slipway.";

  private final Map<String, List<JavaClass>> packages;
  private final Map<String, Set<String>> uses;

  private PackageReport(Map<String, List<JavaClass>> packages) {
    this.packages = packages;
    this.uses = new TreeMap<>();
    packages.forEach((name, classes) -> uses.put(name, used(name, classes)));
  }

  static PackageReport of(JavaClasses classes) {
    return new PackageReport(
        classes.stream()
            .filter(JavaClass::isTopLevelClass)
            .filter(one -> one.getPackageName().startsWith(BASE))
            .filter(one -> !one.getSimpleName().equals("package-info"))
            .filter(one -> !one.getSimpleName().startsWith("Immutable"))
            .collect(
                Collectors.groupingBy(
                    JavaClass::getPackageName, TreeMap::new, Collectors.toList())));
  }

  private Set<String> used(String name, List<JavaClass> classes) {
    return classes.stream()
        .flatMap(one -> one.getDirectDependenciesFromSelf().stream())
        .map(use -> use.getTargetClass().getPackageName())
        .filter(other -> !other.equals(name) && packages.containsKey(other))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the sets of packages that depend on each other, directly or indirectly. */
  Set<Set<String>> cycles() {
    return packages.keySet().stream()
        .map(name ->
            reached(name).stream()
                .filter(other -> reached(other).contains(name))
                .collect(Collectors.<String, Set<String>>toCollection(TreeSet::new)))
        .filter(cycle -> !cycle.isEmpty())
        .collect(Collectors.toSet());
  }

  private Set<String> reached(String name) {
    Set<String> reached = new TreeSet<>();
    follow(name, reached);
    return reached;
  }

  private void follow(String name, Set<String> reached) {
    uses.getOrDefault(name, Set.of()).stream()
        .filter(reached::add)
        .forEach(next -> follow(next, reached));
  }

  /** Returns a table with one line for each package and one for each cycle. */
  String table() {
    return packages.entrySet().stream()
            .map(entry ->
                "%-45s %3d classes, %3d public%n"
                    .formatted(
                        entry.getKey(),
                        entry.getValue().size(),
                        publicClasses(entry.getValue()).size()))
            .collect(Collectors.joining())
        + cycles().stream()
            .map(cycle -> "cycle: " + cycle + "\n")
            .sorted()
            .collect(Collectors.joining());
  }

  @Override
  public String toString() {
    List<JavaClass> all = packages.values().stream().flatMap(List::stream).toList();
    Map.Entry<String, List<JavaClass>> largest =
        packages.entrySet().stream()
            .max(Comparator.comparingInt(entry -> entry.getValue().size()))
            .orElseThrow();
    return "%d packages, %d classes, %d public and %d more in internal packages, %d cycles; the largest is %s with %d"
        .formatted(
            packages.size(),
            all.size(),
            publicClasses(all).stream().filter(one -> !isInternal(one)).count(),
            publicClasses(all).stream().filter(PackageReport::isInternal).count(),
            cycles().size(),
            largest.getKey(),
            largest.getValue().size());
  }

  private static List<JavaClass> publicClasses(List<JavaClass> classes) {
    return classes.stream()
        .filter(one -> one.getModifiers().contains(JavaModifier.PUBLIC))
        .toList();
  }

  private static boolean isInternal(JavaClass one) {
    return (one.getPackageName() + ".").contains(".internal.");
  }
}
