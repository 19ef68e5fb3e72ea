package dev.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.testing.TestCluster;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.PodResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the pages of the command, and runs their Job and CronJob with the documented Roles. */
@Tag("cluster")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The test uses bash.")
class PipelineClusterTest {
  private static final String NAMESPACE = "orders";

  /** An image with Java, in the place of the base of the Containerfile. */
  private static final String BASE = "docker.io/apache/kafka:3.9.2";

  private final KubernetesClient client = TestCluster.clientBuilder().build();

  @TempDir Path folder;

  @BeforeEach
  void awaitNoNamespace() throws Exception {
    Until.met(() -> client.namespaces().withName(NAMESPACE).get() == null);
  }

  @AfterEach
  void deleteNamespace() {
    client.namespaces().withName(NAMESPACE).delete();
    client.close();
  }

  @Test
  void deploysReviewsAndMaintainsCluster() throws Exception {
    Shell admin = new Shell(folder, Map.of("KUBECONFIG", TestCluster.kubeconfig().toString()));
    Files.writeString(folder.resolve("orders.yaml"), Shell.blocks("cli.md", "yaml").get(0));
    Files.createSymbolicLink(folder.resolve("docs"), Shell.ROOT.resolve("docs"));
    admin.run(Shell.blocks("cli.md", "sh").get(2)).assertCode(0);
    assertThat(admin.run(Shell.blocks("cli.md", "sh").get(3)).assertCode(0).out())
        .contains(Shell.blocks("cli.md", "text").get(1).replace("…\n", ""));
    admin.run(Shell.blocks("pipeline.md", "sh").get(0)).assertCode(0);

    mergePullRequest();
    runJob(admin);
    runCronJob(admin);
  }

  private void mergePullRequest() throws Exception {
    Path kubeconfig =
        Kubeconfig.write(
            folder.resolve("kubeconfig"),
            client,
            Map.of("reviewer", token("slipway-reviewer"), "deployer", token("slipway")));
    Shell runner = new Shell(folder, Map.of("KUBECONFIG", kubeconfig.toString(), "NUMBER", "7"));
    JsonNode jobs =
        client
            .getKubernetesSerialization()
            .unmarshal(Shell.blocks("pipeline.md", "yaml").get(0), JsonNode.class)
            .path("jobs");
    String review = "gh() { cat \"$5\"; }\n" + jobs.at("/review/steps/1/run").asText();
    String deploy = jobs.at("/deploy/steps/1/run").asText();
    Files.writeString(folder.resolve("orders.approval"), "");
    assertThat(runner.run(review).assertCode(0).out()).startsWith("### Nothing to change");

    // Two pull requests add topics, and neither changes the approval.
    String topic = "      - {name: payments, partitions: 3}\n";
    edit(topic, topic + "      - {name: refunds}\n");
    assertThat(runner.run(review).assertCode(0).out()).startsWith("### Changes without risks");
    runner.run(deploy).assertCode(0);
    edit(topic, topic + "      - {name: invoices}\n");
    assertThat(runner.run(deploy).assertCode(0).out()).contains("invoices", "is ready");

    edit("partitions: 3", "partitions: 6");
    Files.writeString(folder.resolve("orders.approval"), "0a\n");
    String comment = runner.run(review).assertCode(1).out();
    assertThat(comment)
        .startsWith("### Changes with risks")
        .contains("payments 3 → 6")
        .doesNotContain("Not compared");
    assertThat(runner.run(deploy).assertCode(1).err()).contains("[NOT_APPROVED]");
    assertThat(
            runner
                .run("slipway apply orders.yaml --context reviewer --accept-risk irreversible")
                .assertCode(1)
                .err())
        .contains("[PERMISSION_DENIED]");

    approve(comment);
    runner.run(review).assertCode(0);
    runner.run(deploy).assertCode(0);
    assertThat(runner.run(deploy).assertCode(0).out()).startsWith("nothing to change");
  }

  private void runJob(Shell admin) throws Exception {
    edit("partitions: 6", "partitions: 8");
    approve(admin.run("slipway diff orders.yaml -o markdown").assertCode(2).out());
    admin
        .run(
            "kubectl create configmap -n orders orders-spec --from-file orders.yaml --from-file orders.approval")
        .assertCode(0);
    Job job =
        client
            .getKubernetesSerialization()
            .unmarshal(Shell.blocks("pipeline.md", "yaml").get(1), Job.class);
    replaceImage(job.getSpec().getTemplate().getSpec());
    client.resource(job).create();

    assertThat(complete(admin, "orders-apply"))
        .contains("with the account of this pod", "is ready");
    admin.run("slipway diff orders.yaml").assertCode(0);
  }

  private void runCronJob(Shell admin) throws Exception {
    CronJob cronJob =
        client
            .getKubernetesSerialization()
            .unmarshal(Shell.blocks("scheduled-maintenance.md", "yaml").get(0), CronJob.class);
    replaceImage(cronJob.getSpec().getJobTemplate().getSpec().getTemplate().getSpec());
    cronJob.getSpec().setSuspend(true);
    client.resource(cronJob).create();
    admin.run("kubectl create job -n orders due --from cronjob/orders-maintenance").assertCode(0);

    assertThat(complete(admin, "due"))
        .contains("Cluster orders in namespace orders", "nothing to change");
  }

  /** Lets a pod run as the Containerfile says, with files that {@link #complete} copies into it. */
  private void replaceImage(PodSpec pod) throws IOException {
    assertThat(Files.readString(Path.of("Containerfile")))
        .contains("USER 10001", "ENTRYPOINT [\"/opt/slipway/slipway\"]");
    VolumeMount files =
        new VolumeMountBuilder().withName("image").withMountPath("/opt/slipway").build();
    pod.getVolumes()
        .add(new VolumeBuilder().withName("image").withNewEmptyDir().endEmptyDir().build());
    pod.setSecurityContext(new PodSecurityContextBuilder().withRunAsUser(10_001L).build());
    pod.getInitContainers()
        .add(
            new ContainerBuilder()
                .withName("copy")
                .withImage(BASE)
                .withCommand("sh", "-c", "until [ -e /opt/slipway/copied ]; do sleep 1; done")
                .withVolumeMounts(files)
                .build());
    Container main = pod.getContainers().get(0);
    main.setImage(BASE);
    main.setCommand(List.of("/opt/slipway/slipway"));
    main.getVolumeMounts().add(files);
  }

  /** Copies the files of the image into the pod of a Job, and returns its log after its success. */
  private String complete(Shell admin, String job) throws Exception {
    Until.met(() ->
        pods(job).stream()
            .flatMap(pod -> pod.getStatus().getInitContainerStatuses().stream())
            .anyMatch(status -> status.getState().getRunning() != null));
    String pod = pods(job).get(0).getMetadata().getName();
    admin
        .run(
            """
            in_pod() { kubectl exec -i -n orders %s -c copy -- sh -c "cd /opt/slipway && $1"; }
            in_pod 'mkdir target && cat > target/slipway.jar' < '%2$s/target/slipway.jar'
            in_pod 'cat > slipway && chmod +x slipway' < '%2$s/slipway'
            in_pod 'touch copied' || true
            """
                .formatted(pod, Shell.ROOT.resolve("cli")))
        .assertCode(0);
    PodResource resource = client.pods().inNamespace(NAMESPACE).withName(pod);
    Until.met(() -> resource.require().getStatus().getPhase().matches("Succeeded|Failed"));
    String log = resource.getLog();
    assertThat(resource.require().getStatus().getPhase()).as(log).isEqualTo("Succeeded");
    return log;
  }

  private List<Pod> pods(String job) {
    return client.pods().inNamespace(NAMESPACE).withLabel("job-name", job).list().getItems();
  }

  private String token(String account) {
    return client
        .serviceAccounts()
        .inNamespace(NAMESPACE)
        .withName(account)
        .tokenRequest()
        .getStatus()
        .getToken();
  }

  private void edit(String before, String after) throws IOException {
    Path file = folder.resolve("orders.yaml");
    Files.writeString(file, Files.readString(file).replace(before, after));
  }

  private void approve(String comment) throws IOException {
    Files.writeString(
        folder.resolve("orders.approval"), comment.replaceFirst("(?s).*Approval: `(.*)`", "$1"));
  }
}
