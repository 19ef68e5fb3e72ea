package dev.slipway.spring;

import java.util.Set;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.context.annotation.DeterminableImports;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.AnnotationMetadata;

/** Connects an application to the cluster of a configuration class with {@link SlipwayKafka}. */
final class ClusterRegistrar implements ImportBeanDefinitionRegistrar, DeterminableImports {
  @Override
  public void registerBeanDefinitions(
      AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
    ConfigurableListableBeanFactory beans = (ConfigurableListableBeanFactory) registry;
    MergedAnnotation<SlipwayKafka> annotation = metadata.getAnnotations().get(SlipwayKafka.class);
    if (annotation.isPresent()) {
      ApplicationCluster.of(annotation.synthesize())
          .configure(
              beans.getBean(
                  ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME,
                  ConfigurableEnvironment.class),
              beans,
              beans.getBeanClassLoader());
    }
  }

  /**
   * Returns a constant. Otherwise Boot would cache a context by all annotations of its test class.
   */
  @Override
  public Set<Object> determineImports(AnnotationMetadata metadata) {
    return Set.of(ClusterRegistrar.class.getName());
  }
}
