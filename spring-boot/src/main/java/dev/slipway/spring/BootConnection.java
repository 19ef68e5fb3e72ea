package dev.slipway.spring;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Converts the settings of Kafka's clients into what Spring Boot reads. */
final class BootConnection {
  private static final String BOOTSTRAP = "bootstrap.servers";
  private static final String PROTOCOL = "security.protocol";

  /** The interface in Spring Boot 4, and in Spring Boot 3. */
  private static final List<String> DETAILS =
      List.of(
          "org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails",
          "org.springframework.boot.autoconfigure.kafka.KafkaConnectionDetails");

  private BootConnection() {}

  /** Returns the properties. Connection details have no place for credentials. */
  static Map<String, Object> properties(Map<String, Object> settings) {
    Map<String, Object> properties = new TreeMap<>();
    settings.forEach(
        (key, value) -> {
          String text = value.toString();
          properties.put(
              switch (key) {
                case BOOTSTRAP -> "spring.kafka.bootstrap-servers";
                case PROTOCOL -> "spring.kafka.security.protocol";
                default -> "spring.kafka.properties[" + key + "]";
              },
              // Spring replaces placeholders in strings, also in a password.
              text.contains("${") ? text.toCharArray() : text);
        });
    return properties;
  }

  /** Returns the connection details; empty if the application lacks Boot's support for Kafka. */
  static Optional<Object> details(Map<String, Object> settings, @Nullable ClassLoader loader) {
    return DETAILS.stream()
        .filter(name -> ClassUtils.isPresent(name, loader))
        .findFirst()
        .map(name -> ClassUtils.resolveClassName(name, loader))
        .map(
            type ->
                Proxy.newProxyInstance(
                    type.getClassLoader(),
                    new Class<?>[] {type},
                    (details, method, arguments) ->
                        switch (method.getName()) {
                          case "getBootstrapServers" ->
                              List.of(String.valueOf(settings.get(BOOTSTRAP)).split(",", -1));
                          case "getSecurityProtocol" -> settings.get(PROTOCOL);
                          case "equals" -> details == arguments[0];
                          case "hashCode" -> System.identityHashCode(details);
                          case "toString" -> "Kafka at " + settings.get(BOOTSTRAP);
                          default -> InvocationHandler.invokeDefault(details, method, arguments);
                        }));
  }
}
