package dev.slipway.it.parts;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/**
 * A test method that JUnit has discovered.
 *
 * @param annotations the names of the annotations of the method and of the classes around it
 */
record DiscoveredMethod(
    TestDescriptor descriptor, MethodSource source, String topLevelClass, Set<String> annotations) {
  static DiscoveredMethod of(TestDescriptor descriptor, MethodSource source) {
    List<ClassSource> classes =
        descriptor.getAncestors().stream()
            .flatMap(ancestor -> ancestor.getSource().stream())
            .map(ClassSource.class::cast)
            .toList();
    return new DiscoveredMethod(
        descriptor,
        source,
        classes.get(classes.size() - 1).getClassName(),
        Stream.<AnnotatedElement>concat(
                Stream.of(source.getJavaMethod()), classes.stream().map(ClassSource::getJavaClass))
            .flatMap(element -> Stream.of(element.getAnnotations()))
            .map(annotation -> annotation.annotationType().getName())
            .collect(Collectors.toSet()));
  }

  boolean has(Class<? extends Annotation> annotation) {
    return annotations.contains(annotation.getName());
  }

  List<String> tags() {
    return descriptor.getTags().stream().map(TestTag::getName).toList();
  }

  @Override
  public String toString() {
    return source.getClassName() + "#" + source.getMethodName() + " " + tags();
  }
}
