package dev.slipway.strimzi;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.it.embedded.Until;
import dev.slipway.it.released.ReleasedLayoutSpecs;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.StrimziDefinitions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesList;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Creates the state of a Strimzi cluster with release 0b777082, in the folder of the argument. It
 * isn't part of the build. It is apart from Make, since it needs classes of this package.
 */
final class MakeStrimzi {
  @RegisterExtension static final ApiServerExtension SERVER = new ApiServerExtension();
  private static Path root;

  public static void main(String[] arguments) {
    root = Path.of(arguments[0]);
    SummaryGeneratingListener summary = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(MakeStrimzi.class))
                .build(),
            summary);
    summary.getSummary().printFailuresTo(new PrintWriter(System.out));
  }

  @Test
  void deploy() throws Exception {
    KubernetesClient client = SERVER.client();
    StrimziDefinitions.install(client, "1.2.0");
    ClusterSpec spec = ReleasedLayoutSpecs.operated();
    ResourceClient resources = ResourceClient.of(client, Names.of(spec));
    ReplayedOperator operator = new ReplayedOperator(resources);
    CompletableFuture<StrimziDeployment> deployment =
        CompletableFuture.supplyAsync(() -> StrimziTarget.of(client).deploy(spec));
    operator.create();
    // Topics are applied last.
    Until.met(() -> !resources.list(Kind.TOPIC).isEmpty());
    for (Kind kind : List.of(Kind.USER, Kind.TOPIC)) {
      resources.list(kind).forEach(entity -> operator.conditions(entity, ReplayedOperator.ready()));
    }
    deployment.join().close();

    List<HasMetadata> objects = new ArrayList<>(resources.claims(resources.names().selector()));
    for (Kind kind : Kind.values()) {
      objects.addAll(resources.objects(kind).list().getItems());
    }
    KubernetesList list = new KubernetesList();
    list.setItems(objects);
    Files.writeString(
        root.resolve("state/operated.json"), client.getKubernetesSerialization().asJson(list));
  }
}
