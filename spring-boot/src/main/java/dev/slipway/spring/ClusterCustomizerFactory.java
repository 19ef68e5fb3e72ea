package dev.slipway.spring;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/** Connects the application context of a test class with {@link SlipwayKafka} to its cluster. */
final class ClusterCustomizerFactory implements ContextCustomizerFactory {
  @Override
  public @Nullable ContextCustomizer createContextCustomizer(
      Class<?> testClass, List<ContextConfigurationAttributes> attributes) {
    return ApplicationCluster.ofTest(testClass).map(Customizer::new).orElse(null);
  }

  /** A part of the key under which Spring caches the context. */
  private record Customizer(ApplicationCluster cluster) implements ContextCustomizer {
    @Override
    public void customizeContext(
        ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
      cluster.configure(
          context.getEnvironment(), context.getBeanFactory(), context.getClassLoader());
    }
  }
}
