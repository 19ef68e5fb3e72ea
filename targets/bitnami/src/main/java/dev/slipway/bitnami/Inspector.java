package dev.slipway.bitnami;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.engine.takeover.ForeignCluster;
import dev.slipway.kubernetes.internal.forward.stream.PortForwardDialer;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Describes a release from its live objects and from its Kafka. It changes nothing. */
record Inspector(KubernetesClient client, Release release, ReleaseFindings findings) {
  private static final int FIRST_CHART = 18;
  private static final int LAST_CHART = 32;
  private static final String CONTROLLERS = "controller-eligible";
  private static final Set<String> COMPONENTS = Set.of("kafka", "broker", CONTROLLERS);

  /**
   * Returns the StatefulSets with Kafka's nodes, that with the controllers first.
   *
   * @throws ApplyException if there are none
   */
  static List<StatefulSet> kafkaOf(KubernetesClient client, Release release) {
    Set<String> releases = new TreeSet<>();
    List<String> clusters = new ArrayList<>();
    List<StatefulSet> sets = new ArrayList<>();
    for (StatefulSet set :
        PagedList.of(client.apps().statefulSets().inNamespace(release.namespace()))) {
      if (!COMPONENTS.contains(label(set, Labels.COMPONENT)) || set.getSpec().getReplicas() == 0) {
        continue;
      }
      releases.add(label(set, InternalLabels.INSTANCE));
      if (!label(set, InternalLabels.INSTANCE).equals(release.name())) {
        continue;
      }
      String cluster = set.getMetadata().getLabels().get(Labels.CLUSTER);
      String container = set.getSpec().getTemplate().getSpec().getContainers().get(0).getName();
      if (cluster != null) {
        clusters.add(cluster);
      } else if (container.equals("kafka")) {
        sets.add(set);
      }
    }
    if (!sets.isEmpty()) {
      sets.sort(Comparator.comparing(set -> !label(set, Labels.COMPONENT).equals(CONTROLLERS)));
      return sets;
    }
    if (!clusters.isEmpty()) {
      throw new ApplyException(
          FailureCode.NOT_FOUND,
          "%s: The takeover has finished, and the release is now the cluster '%s' of Slipway.\n  fix: use KubernetesTarget for this cluster"
              .formatted(release, clusters.get(0)));
    }
    // A StatefulSet without Helm's label belongs to no release.
    releases.remove("");
    throw new ApplyException(
        FailureCode.NOT_FOUND,
        "%s: There is no running StatefulSet of Bitnami's Kafka chart with this release name.%s\n  fix: use the name and the namespace that helm list --all-namespaces shows"
            .formatted(
                release,
                releases.isEmpty()
                    ? ""
                    : " The namespace has the releases " + String.join(", ", releases) + "."));
  }

  private static String label(StatefulSet set, String key) {
    return set.getSpec().getSelector().getMatchLabels().getOrDefault(key, "");
  }

  ForeignCluster read() {
    List<ChartNodes> kafka =
        kafkaOf(client, release).stream().map(set -> ChartNodes.read(client, set)).toList();
    ChartNodes brokers = kafka.get(kafka.size() - 1);
    Optional<ChartNodes> controllers =
        kafka.size() > 1 ? Optional.of(kafka.get(0)) : Optional.empty();
    Optional<ExistingZooKeeper> connect =
        Optional.of(brokers.setting("zookeeper.connect"))
            .filter(text -> !text.isEmpty() && !brokers.hasRole("broker"))
            .map(ChartZooKeeper::existing);
    Optional<StatefulSet> zookeeper =
        connect.flatMap(existing -> ChartZooKeeper.find(client, release.namespace(), existing));
    Optional<ChartNodes> servers =
        zookeeper
            .filter(set -> release.includesZooKeeper())
            .map(set -> ChartNodes.read(client, set));
    List<ChartNodes> all = Stream.concat(servers.stream(), kafka.stream()).toList();
    List<StatefulSet> sets = all.stream().map(ChartNodes::set).toList();
    ReleaseObjects objects = ReleaseObjects.read(client, sets);
    checkRoles(kafka, brokers, controllers, objects);
    all.forEach(nodes -> new NodeChecks(nodes, findings).run());
    for (Autoscaler kind : Autoscaler.values()) {
      all.forEach(nodes -> kind.check(client, nodes, findings));
    }
    List<HelmRelease> releases = HelmRelease.of(client, sets);
    checkTools(sets, brokers, releases);

    String name = brokers.name();
    if (!label(brokers.set(), Labels.COMPONENT).equals("kafka")) {
      name = name.replaceFirst("-(broker|controller)$", "");
    }
    KafkaTranslator translator =
        KafkaTranslator.connect(client, brokers, controllers, objects, findings);
    ClusterSpec.Builder spec =
        ClusterSpec.builder()
            .name(name)
            .namespaces(
                NamespacesSpec.existing(servers.orElse(brokers).namespace(), release.namespace()));
    translator.addTo(spec, name);
    if (connect.isEmpty()) {
      spec.quorum(translator.kraft());
    } else if (servers.isEmpty()) {
      spec.quorum(connect.get());
    } else {
      spec.quorum(zookeeper(servers.get(), connect.get().chroot(), objects));
    }
    if (connect.isPresent()
        && (brokers.variable("KAFKA_ZOOKEEPER_USER").isPresent()
            || !brokers
                .variable("KAFKA_ZOOKEEPER_PROTOCOL")
                .orElse("PLAINTEXT")
                .equals("PLAINTEXT"))) {
      findings.refuse(
          brokers.place() + ", connection to ZooKeeper",
          "with SASL or TLS",
          "plaintext",
          "upgrade the release without SASL and TLS for ZooKeeper, and add secured(...) after finish()");
    }
    all.forEach(nodes ->
        findings.omit(
            Impact.OTHER,
            nodes.name()
                + ": an official image replaces "
                + nodes.container().getImage()
                + "; use image(...) for another registry, and keep the old image available for rollBack()"));
    Predicate<String> ofZooKeeper =
        place -> servers.isPresent() && place.startsWith(servers.get().place() + ",");
    for (HelmRelease helm : releases) {
      helm.prefix(brokers.set())
          .ifPresent(prefix -> findings.prefixValues(prefix, ofZooKeeper.negate()));
      servers
          .flatMap(nodes -> helm.prefix(nodes.set()))
          .ifPresent(prefix -> findings.prefixValues(prefix, ofZooKeeper));
    }
    return new ForeignCluster(
        release.name(),
        spec.build(),
        translator.version(),
        translator.protocol(),
        translator.clusterId(),
        translator.quorumMembers(),
        translator.domain(),
        Stream.concat(sets.stream(), objects.changeable().stream()).toList(),
        others(
            objects,
            zookeeper.filter(set ->
                servers.isEmpty() && label(set, InternalLabels.INSTANCE).equals(release.name()))));
  }

  /**
   * Returns the objects that must outlive the release, including a ZooKeeper of the same release
   * that isn't taken over.
   */
  private List<HasMetadata> others(ReleaseObjects objects, Optional<StatefulSet> remaining) {
    List<HasMetadata> others = new ArrayList<>(objects.others());
    remaining.ifPresent(set -> {
      ReleaseObjects ofServers = ReleaseObjects.read(client, List.of(set));
      Stream.concat(Stream.of(set), ofServers.changeable().stream())
          .map(ReleaseObjects::nameOf)
          .forEach(others::add);
      others.addAll(ofServers.others());
    });
    return others;
  }

  private ZooKeeperSpec zookeeper(ChartNodes servers, String chroot, ReleaseObjects objects) {
    ChartZooKeeper chart = new ChartZooKeeper(servers, findings);
    chart.checkClients(PortForwardDialer.of(client, servers.namespace()), chroot);
    return chart.read(
        chroot,
        objects.clientService(
            servers,
            servers.name(),
            port ->
                !port.getName().endsWith("client") || servers.portName(port.getPort()).isPresent(),
            findings));
  }

  private void checkRoles(
      List<ChartNodes> kafka,
      ChartNodes brokers,
      Optional<ChartNodes> controllers,
      ReleaseObjects objects) {
    if (kafka.size() > 2
        || (controllers.isPresent()
            && (!controllers.get().hasRole("controller")
                || !brokers.hasRole("broker")
                || brokers.hasRole("controller")))) {
      findings.refuse(
          "StatefulSets of Kafka",
          kafka.stream().map(ChartNodes::name).toList(),
          "The release has {value}, so it has several clusters or is migrating to KRaft.",
          "complete the migration or roll it back first");
    } else if (controllers.isPresent() && controllers.get().hasRole("broker")) {
      findings.refuse(
          "brokers",
          "in both " + controllers.get().name() + " and " + brokers.name(),
          "The release has brokers {value}, but a takeover needs all brokers in one StatefulSet.",
          merging(controllers.get(), brokers, objects));
    } else if (controllers.isEmpty()
        && brokers.hasRole("broker") != brokers.hasRole("controller")) {
      findings.refuse(
          brokers.place() + ", process.roles",
          brokers.setting("process.roles"),
          "both roles, or a second StatefulSet with the other role in the release",
          ReleaseFindings.COPY);
    }
  }

  /**
   * Returns the steps that leave brokers only in the larger StatefulSet, which can hold more
   * replicas. At equal size the combined nodes stay, since they then keep their settings, unless
   * only the separate brokers are exposed.
   */
  static String merging(ChartNodes combined, ChartNodes brokers, ReleaseObjects objects) {
    String steps =
        "point all clients at the brokers of %s, move all partitions to these brokers with kafka-reassign-partitions.sh, and wait until --verify reports all as completed, or their records are lost. Then upgrade the release with %s, and remove the former brokers with kafka-cluster.sh unregister";
    boolean keepsCombined =
        combined.count() == brokers.count()
            ? objects.exposes(combined) || !objects.exposes(brokers)
            : combined.count() > brokers.count();
    return keepsCombined
        ? steps.formatted(combined.name(), "broker.replicaCount=0")
        : steps.formatted(brokers.name(), "controller.controllerOnly=true");
  }

  private void checkTools(List<StatefulSet> sets, ChartNodes brokers, List<HelmRelease> releases) {
    String chart = brokers.set().getMetadata().getLabels().getOrDefault("helm.sh/chart", "none");
    String major = chart.replaceFirst("^.*?-(\\d{1,4})\\.\\d+\\.\\d+.*", "$1");
    if (!major.matches("\\d{1,4}")
        || Integer.parseInt(major) < FIRST_CHART
        || Integer.parseInt(major) > LAST_CHART) {
      findings.refuse(
          brokers.place() + ", label helm.sh/chart",
          chart,
          "a version from " + FIRST_CHART + " to " + LAST_CHART,
          "another major version of the chart can start without the data. Follow the chart's upgrade notes to upgrade the release to such a chart, or copy the records into a new cluster instead, such as with MirrorMaker 2");
    }
    releases.forEach(helm -> helm.check(findings));
    for (GitOps tool : GitOps.of(sets)) {
      if (!release.isGitOpsSuspended()) {
        findings.refuse(
            "owner of the release",
            tool.owner(),
            "A GitOps tool ({value}) manages the release, and would undo the takeover.",
            tool.suspension() + "; then use gitOpsSuspended()");
      }
    }
  }
}
