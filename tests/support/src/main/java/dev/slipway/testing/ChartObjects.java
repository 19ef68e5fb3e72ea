package dev.slipway.testing;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/** Builds the objects of {@link ChartStandIn} that don't depend on its values. */
final class ChartObjects {
  private static final long USER = 1001;

  private ChartObjects() {}

  static String compressed(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream gzip = new GZIPOutputStream(bytes)) {
      gzip.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  static ServiceBuilder service(
      ObjectMeta metadata, Map<String, String> selector, Map<String, Integer> ports) {
    ServiceBuilder service =
        new ServiceBuilder().withMetadata(metadata).withNewSpec().withSelector(selector).endSpec();
    ports.forEach((name, port) ->
        service
            .editSpec()
            .addNewPort()
            .withName("tcp-" + name.replace("kafka-", ""))
            .withPort(port)
            .withNewTargetPort(name)
            .endPort()
            .endSpec());
    return service;
  }

  static ContainerBuilder container(
      String program, String image, Map<String, Integer> ports, String probed) {
    ContainerBuilder container =
        new ContainerBuilder()
            .withName(program)
            .withImage(image)
            .withCommand("bash", "/scripts/start.sh")
            .withNewSecurityContext()
            .withRunAsUser(USER)
            .endSecurityContext()
            .withNewResources()
            .addToRequests("cpu", new Quantity("50m"))
            .addToRequests("memory", new Quantity("256Mi"))
            .addToLimits("memory", new Quantity("1Gi"))
            .endResources()
            .withNewReadinessProbe()
            .withNewTcpSocket()
            .withNewPort(probed)
            .endTcpSocket()
            .withPeriodSeconds(1)
            .endReadinessProbe()
            .addNewVolumeMount()
            .withName("data")
            .withMountPath("/bitnami/" + program)
            .endVolumeMount()
            .addNewVolumeMount()
            .withName("scripts")
            .withMountPath("/scripts")
            .endVolumeMount();
    ports.forEach(
        (name, port) -> container.addNewPort().withName(name).withContainerPort(port).endPort());
    return container;
  }

  static StatefulSet statefulSet(
      ObjectMeta metadata,
      Map<String, String> selector,
      int count,
      ContainerBuilder container,
      List<Volume> volumes) {
    String name = metadata.getName();
    return new StatefulSetBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withReplicas(count)
        .withPodManagementPolicy("Parallel")
        .withServiceName(name + "-headless")
        .withNewSelector()
        .withMatchLabels(selector)
        .endSelector()
        .withNewTemplate()
        .withNewMetadata()
        .withLabels(selector)
        .addToLabels("team", "shop")
        .endMetadata()
        .withNewSpec()
        .withNewSecurityContext()
        .withFsGroup(USER)
        .endSecurityContext()
        .withContainers(container.build())
        .withVolumes(volumes)
        .addNewVolume()
        .withName("scripts")
        .withNewConfigMap()
        .withName(name + "-scripts")
        .endConfigMap()
        .endVolume()
        .endSpec()
        .endTemplate()
        .addNewVolumeClaimTemplate()
        .withNewMetadata()
        .withName("data")
        .endMetadata()
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withNewResources()
        .addToRequests("storage", new Quantity("8Gi"))
        .endResources()
        .endSpec()
        .endVolumeClaimTemplate()
        .endSpec()
        .build();
  }
}
