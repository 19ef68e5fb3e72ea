package dev.slipway.bitnami;

import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretProjection;
import io.fabric8.kubernetes.api.model.SecretVolumeSource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One StatefulSet of a chart, with the objects that belong to its nodes.
 *
 * @param pods the existing pods, by name
 * @param claims the existing claims of the volume template, by the name of their pod
 * @param settings the settings of Kafka in the ConfigMap, or else in variables, with the chart's
 *     placeholders
 */
record ChartNodes(
    StatefulSet set,
    Map<String, Pod> pods,
    Map<String, PersistentVolumeClaim> claims,
    Map<String, String> settings) {
  static final String SETTINGS_FILE = "server.properties";

  /** The beginning of the variables from which the image makes settings. */
  static final String SETTING_VARIABLE = "KAFKA_CFG_";

  /** A key of a Secret. */
  record SecretKey(String secret, String key) {}

  static ChartNodes read(KubernetesClient client, StatefulSet set) {
    String namespace = set.getMetadata().getNamespace();
    Map<String, String> selector = set.getSpec().getSelector().getMatchLabels();
    Map<String, Pod> pods = new TreeMap<>();
    PagedList.of(client.pods().inNamespace(namespace).withLabels(selector))
        .forEach(pod -> pods.put(pod.getMetadata().getName(), pod));
    ChartNodes nodes = new ChartNodes(set, pods, new TreeMap<>(), new TreeMap<>());
    for (String pod : nodes.names()) {
      String name = PodNames.DATA_CLAIM + pod;
      PersistentVolumeClaim claim =
          client.persistentVolumeClaims().inNamespace(namespace).withName(name).get();
      if (claim != null) {
        nodes.claims.put(pod, claim);
      }
    }
    for (String name : nodes.configMaps().toList()) {
      ConfigMap map = client.configMaps().inNamespace(namespace).withName(name).get();
      if (map != null) {
        nodes.settings.putAll(properties(map.getData().getOrDefault(SETTINGS_FILE, "")));
      }
    }
    // The image makes settings from variables only if the chart mounts no file.
    if (nodes.settings.isEmpty()) {
      nodes.settings.putAll(nodes.settingsInVariables());
    }
    return nodes;
  }

  Map<String, String> settingsInVariables() {
    Map<String, String> given = new TreeMap<>();
    for (EnvVar variable : container().getEnv()) {
      if (variable.getName().startsWith(SETTING_VARIABLE) && variable.getValue() != null) {
        given.put(
            variable
                .getName()
                .substring(SETTING_VARIABLE.length())
                .toLowerCase(Locale.ROOT)
                .replace('_', '.'),
            variable.getValue());
      }
    }
    variable("KAFKA_INTER_BROKER_LISTENER_NAME")
        .ifPresent(name -> given.put("inter.broker.listener.name", name));
    return given;
  }

  static Map<String, String> properties(String text) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException | IllegalArgumentException malformed) {
      // Kafka can't have started with this file. The missing listeners are reported.
      properties.clear();
    }
    return properties.stringPropertyNames().stream()
        .collect(Collectors.toMap(key -> key, key -> properties.getProperty(key).strip()));
  }

  String name() {
    return set.getMetadata().getName();
  }

  String namespace() {
    return set.getMetadata().getNamespace();
  }

  String place() {
    return Ownership.named(set);
  }

  int count() {
    return set.getSpec().getReplicas();
  }

  /** Returns the names of the pods, in the order of their ordinals. */
  List<String> names() {
    return IntStream.range(0, count()).mapToObj(ordinal -> name() + "-" + ordinal).toList();
  }

  io.fabric8.kubernetes.api.model.PodSpec template() {
    return set.getSpec().getTemplate().getSpec();
  }

  Container container() {
    return template().getContainers().get(0);
  }

  Stream<String> configMaps() {
    return template().getVolumes().stream()
        .flatMap(volume -> Stream.ofNullable(volume.getConfigMap()))
        .map(ConfigMapVolumeSource::getName);
  }

  String setting(String key) {
    return settings.getOrDefault(key, "");
  }

  boolean hasRole(String role) {
    return setting("process.roles").contains(role);
  }

  /** Checks whether a Service leads to these pods, or to one of them. */
  boolean isSelectedBy(Service service) {
    Map<String, String> selector = new HashMap<>(service.getSpec().getSelector());
    String pod = selector.remove(ExternalAccess.POD_NAME);
    return service.getMetadata().getNamespace().equals(namespace())
        && (pod == null ? !selector.isEmpty() : names().contains(pod))
        && set.getSpec()
            .getTemplate()
            .getMetadata()
            .getLabels()
            .entrySet()
            .containsAll(selector.entrySet());
  }

  /** Returns the name of the container's port with a number. */
  Optional<String> portName(int number) {
    return container().getPorts().stream()
        .filter(port -> port.getContainerPort() == number)
        .flatMap(port -> Stream.ofNullable(port.getName()))
        .findFirst();
  }

  /** Returns the version in the tag of the image; empty for a tag such as {@code latest}. */
  Optional<String> version() {
    String image = container().getImage().replaceFirst("@.*", "");
    return version(image.substring(image.lastIndexOf(':') + 1));
  }

  /** Returns the version for which the chart was made. The image may have another one. */
  Optional<String> versionOfChart() {
    return version(set.getMetadata().getLabels().getOrDefault(InternalLabels.VERSION, ""));
  }

  private static Optional<String> version(String text) {
    return text.matches("\\d{1,3}\\.\\d{1,3}\\.\\d{1,3}(-.*)?")
        ? Optional.of(text.replaceFirst("-.*", ""))
        : Optional.empty();
  }

  boolean isZooKeeper() {
    return container().getName().equals("zookeeper");
  }

  /** Returns the text of a variable of the server, or else of an init container. */
  Optional<String> variable(String name) {
    return containers()
        .flatMap(container -> variable(container, name))
        .flatMap(variable -> Stream.ofNullable(variable.getValue()))
        .filter(text -> !text.isEmpty())
        .findFirst();
  }

  /** Returns the source of a variable that comes from a Secret, directly or by a mounted file. */
  Optional<SecretKey> secretOf(String name) {
    return containers().flatMap(container -> secretsOf(container, name)).findFirst();
  }

  private Stream<SecretKey> secretsOf(Container container, String name) {
    return Stream.concat(
        variable(container, name)
            .flatMap(variable -> Stream.ofNullable(variable.getValueFrom()))
            .flatMap(source -> Stream.ofNullable(source.getSecretKeyRef()))
            .map(key -> new SecretKey(key.getName(), key.getKey())),
        variable(container, name + "_FILE")
            .flatMap(variable -> mounted(container, String.valueOf(variable.getValue()))));
  }

  private Stream<SecretKey> mounted(Container container, String path) {
    int slash = path.lastIndexOf('/');
    return container.getVolumeMounts().stream()
        .filter(mount -> slash > 0 && mount.getMountPath().equals(path.substring(0, slash)))
        .flatMap(mount ->
            template().getVolumes().stream()
                .filter(volume -> volume.getName().equals(mount.getName())))
        .flatMap(volume -> secrets(volume).stream().limit(1))
        .map(secret -> new SecretKey(secret, path.substring(slash + 1)));
  }

  /** Returns the names of the Secrets in a volume. */
  static List<String> secrets(Volume volume) {
    return Stream.concat(
            Stream.ofNullable(volume.getSecret()).map(SecretVolumeSource::getSecretName),
            Stream.ofNullable(volume.getProjected())
                .flatMap(projected -> projected.getSources().stream())
                .flatMap(source -> Stream.ofNullable(source.getSecret()))
                .map(SecretProjection::getName))
        .toList();
  }

  private Stream<Container> containers() {
    return Stream.concat(Stream.of(container()), template().getInitContainers().stream());
  }

  private static Stream<EnvVar> variable(Container container, String name) {
    return container.getEnv().stream().filter(variable -> variable.getName().equals(name));
  }

  /** Returns the texts of a Secret beside the nodes; none if it is missing. */
  Map<String, String> secret(KubernetesClient client, String name) {
    Secret secret = client.secrets().inNamespace(namespace()).withName(name).get();
    if (secret == null) {
      return Map.of();
    }
    Map<String, String> texts = new HashMap<>(secret.getData());
    texts.replaceAll(
        (key, value) -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
    return Collections.unmodifiableMap(texts);
  }
}
