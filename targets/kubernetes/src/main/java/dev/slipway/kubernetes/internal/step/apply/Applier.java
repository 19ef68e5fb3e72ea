package dev.slipway.kubernetes.internal.step.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.slipway.core.facts.PortRange;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.NodePortRange;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TransientErrors;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.render.compatibility.FormerImageName;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Applies objects by server-side apply: the objects of a step in parallel, and only those that
 * differ.
 */
public final class Applier {
  private static final int DIGEST_CHARACTERS = 16;
  private static final Duration BETWEEN_TRIES = Duration.ofMillis(200);

  /**
   * A namespace that every Kubernetes cluster has. The range of NodePorts is the same in all
   * namespaces.
   */
  private static final String ANY_NAMESPACE = "default";

  private final KubernetesWriter writer;
  private final KubernetesClient client;
  private final RequestExecutor requests;
  private final ProgressTracker tracker;
  private final boolean force;
  private final ObjectMapper json =
      new ObjectMapper().configure(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS, true);

  public Applier(
      KubernetesWriter writer, RequestExecutor requests, ProgressTracker tracker, boolean force) {
    this.writer = writer;
    this.client = writer.client();
    this.requests = requests;
    this.tracker = tracker;
    this.force = force;
  }

  /**
   * Returns the necessary changes, by the object to apply. Objects without a difference are left
   * out.
   */
  public Map<HasMetadata, ObjectChange> changes(
      Collection<HasMetadata> wanted, ExistingObjects observed) {
    List<HasMetadata> objects = List.copyOf(wanted);
    // Namespaces come first, since nothing has to be read in one that is missing.
    Map<String, Optional<HasMetadata>> namespaces = new HashMap<>();
    objects.stream()
        .filter(Namespace.class::isInstance)
        .forEach(namespace ->
            namespaces.put(
                namespace.getMetadata().getName(),
                RequestExecutor.withRetries(() -> find(namespace, observed))));
    List<Optional<HasMetadata>> there =
        requests.atOnce(
            objects.stream()
                .<Supplier<Optional<HasMetadata>>>map(
                    object -> () -> find(object, observed, namespaces))
                .toList());
    List<Comparison> differing =
        IntStream.range(0, objects.size())
            .mapToObj(i -> compare(objects.get(i), there.get(i)))
            .flatMap(Optional::stream)
            .toList();
    List<Optional<ObjectChange>> explained =
        requests.atOnce(
            differing.stream()
                .<Supplier<Optional<ObjectChange>>>map(one -> () -> withoutPolicies(one))
                .toList());
    Map<HasMetadata, ObjectChange> changes = new LinkedHashMap<>();
    for (int i = 0; i < differing.size(); i++) {
      HasMetadata object = differing.get(i).wanted();
      explained.get(i).ifPresent(change -> changes.put(object, change));
    }
    return changes;
  }

  private Optional<HasMetadata> find(
      HasMetadata wanted, ExistingObjects observed, Map<String, Optional<HasMetadata>> namespaces) {
    if (wanted instanceof Namespace) {
      return namespaces.getOrDefault(wanted.getMetadata().getName(), Optional.empty());
    }
    return Optional.empty().equals(namespaces.get(wanted.getMetadata().getNamespace()))
        ? Optional.empty()
        : find(wanted, observed);
  }

  /**
   * Returns the existing object of the same name. If it lacks the labels of the cluster, it isn't
   * among the observed objects, so it is read by its name.
   */
  private Optional<HasMetadata> find(HasMetadata wanted, ExistingObjects observed) {
    return observed.replaces(wanted)
        ? Optional.empty()
        : observed.like(wanted).or(() -> Optional.ofNullable(client.resource(wanted).get()));
  }

  /** An object with its digest that differs from the existing one. */
  private record Comparison(HasMetadata wanted, Optional<HasMetadata> there, ObjectChange change) {}

  private Optional<Comparison> compare(HasMetadata object, Optional<HasMetadata> there) {
    HasMetadata wanted =
        digested(
            there
                .filter(existing -> Ownership.isMonitoring(object))
                .map(existing -> withFormerImageName(object, existing))
                .orElse(object));
    return change(wanted, there).map(change -> new Comparison(wanted, there, change));
  }

  private HasMetadata withFormerImageName(HasMetadata object, HasMetadata there) {
    HasMetadata copy = client.getKubernetesSerialization().clone(object);
    FormerImageName.keep(copy, there);
    return copy;
  }

  /**
   * Returns a change without the differences that admission policies cause, which a dry run shows.
   * Changed files need none, since policies leave them alone.
   */
  private Optional<ObjectChange> withoutPolicies(Comparison differing) {
    HasMetadata wanted = differing.wanted();
    ObjectChange change = differing.change();
    boolean hasFiles = wanted instanceof ConfigMap || wanted instanceof Secret;
    if (!change.has(Reason.CHANGED_OUTSIDE) && (hasFiles || !change.has(Reason.DIFFERS))) {
      return Optional.of(change);
    }
    HasMetadata there = differing.there().orElseThrow();
    HasMetadata admitted;
    try {
      admitted = writer.dryRun().apply(wanted, true);
    } catch (KubernetesClientException e) {
      if (TransientErrors.isTransient(e)) {
        throw e;
      }
      // The checks before a deployment report the refusal.
      return Optional.of(change);
    }
    if (change.has(Reason.DIFFERS)) {
      return Optional.of(
          new ChangedFields(client.getKubernetesSerialization(), List.of(admitted))
              .of(wanted, there)
              .with(Optional.of(admitted)));
    }
    return FieldComparison.firstDifference(
            tree(SecretData.asStored(wanted)), tree(there), tree(admitted))
        .map(path -> changedOutside(wanted, path));
  }

  private static ObjectChange changedOutside(HasMetadata wanted, String path) {
    return ObjectChange.of(
        wanted,
        Reason.CHANGED_OUTSIDE,
        List.of(ChangeReason.CHANGED_OUTSIDE.of(PrintableText.of(path))));
  }

  private Optional<ObjectChange> change(HasMetadata wanted, Optional<HasMetadata> there) {
    if (there.isEmpty()) {
      return Optional.of(ObjectChange.of(wanted, Reason.MISSING));
    }
    if (!Ownership.sameOwner(wanted, there.get())) {
      return Optional.of(ObjectChange.of(wanted, Reason.FOREIGN));
    }
    if (there.get().isMarkedForDeletion()) {
      return Optional.of(ObjectChange.of(wanted, Reason.TERMINATING));
    }
    String before = annotation(there.get());
    if (before.isEmpty() || Ownership.isCopy(there.get())) {
      return Optional.of(ObjectChange.of(wanted, Reason.NOT_APPLIED));
    }
    if (!annotation(wanted).equals(before)) {
      return Optional.of(
          new ChangedFields(client.getKubernetesSerialization(), List.of())
              .of(wanted, there.get()));
    }
    return FieldComparison.firstDifference(tree(SecretData.asStored(wanted)), tree(there.get()))
        .map(path -> changedOutside(wanted, path));
  }

  /**
   * Refuses changes that the API server would refuse. A dry run finds them and changes nothing.
   *
   * <p>Objects in a namespace that doesn't exist yet can't be checked, since the API server refuses
   * all of them. {@link #rehearseInCreatedNamespaces} checks them when the namespace exists. A dry
   * run checks each object separately: a quota that only all of them together exceed is noticed
   * when they are applied.
   *
   * @throws ApplyException with all refusals
   */
  public void dryRun(String cluster, Map<HasMetadata, ObjectChange> changes) {
    requireNone(cluster, refused(changes), portsOutOfRange(changes.keySet()));
  }

  /** Throws if a dry run has found refusals, or NodePorts outside their range. */
  public static void requireNone(
      String cluster,
      Map<HasMetadata, KubernetesClientException> refused,
      Map<HasMetadata, String> ports) {
    requireNone(
        cluster,
        Stream.concat(
            texts(refused),
            ports.entrySet().stream()
                .map(port -> Ownership.named(port.getKey()) + ": " + port.getValue())),
        "nothing was changed");
  }

  /**
   * Runs the dry run for objects in namespaces that these changes create. Callers run it when the
   * namespaces exist, and before anything else is applied. After a refusal the empty namespaces
   * remain, and the next deployment uses them.
   */
  public void rehearseInCreatedNamespaces(String cluster, Map<HasMetadata, ObjectChange> changes) {
    Set<String> created = createdNamespaces(changes);
    requireNone(
        cluster,
        texts(refused(changes, object -> created.contains(object.getMetadata().getNamespace()))),
        "nothing was applied except the namespaces " + String.join(", ", created));
  }

  private static Stream<String> texts(Map<HasMetadata, KubernetesClientException> refused) {
    return refused.entrySet().stream()
        .map(refusal -> text(refusal.getKey(), refusal.getValue()))
        .distinct();
  }

  private static String text(HasMetadata object, KubernetesClientException refusal) {
    return ApiServerError.isOfMissingNamespace(refusal)
        ? "namespace "
            + object.getMetadata().getNamespace()
            + " does not exist, but "
            + Option.IN_EXISTING_NAMESPACE
            + " requires it.\n    fix: create the namespace, or use "
            + Option.IN_NAMESPACE
            + ", which creates it"
        : ApiServerError.text("apply", object, refusal);
  }

  private static void requireNone(String cluster, Stream<String> refusals, String touched) {
    List<String> refused = refusals.toList();
    if (!refused.isEmpty()) {
      throw new ApplyException(
          FailureCode.API_SERVER_REFUSED,
          "Cluster '"
              + cluster
              + "': the Kubernetes API server refused these changes in a dry run; "
              + touched
              + "\n  - "
              + String.join("\n  - ", refused));
    }
  }

  /**
   * Returns the refusals of a dry run, by object. Objects whose namespace doesn't exist yet are
   * left out.
   */
  public Map<HasMetadata, KubernetesClientException> refused(
      Map<HasMetadata, ObjectChange> changes) {
    Set<String> created = createdNamespaces(changes);
    return refused(changes, object -> !created.contains(object.getMetadata().getNamespace()));
  }

  private Map<HasMetadata, KubernetesClientException> refused(
      Map<HasMetadata, ObjectChange> changes, Predicate<HasMetadata> which) {
    List<HasMetadata> tried =
        changes.entrySet().stream()
            .filter(change -> change.getValue().action() != Action.REFUSE)
            .filter(change -> !change.getValue().has(Reason.TERMINATING))
            .map(Map.Entry::getKey)
            .filter(which)
            .toList();
    List<Optional<KubernetesClientException>> refusals =
        requests.atOnce(
            tried.stream()
                .<Supplier<Optional<KubernetesClientException>>>map(
                    object -> () -> refusal(object, tried))
                .toList());
    Map<HasMetadata, KubernetesClientException> refused = new LinkedHashMap<>();
    for (int i = 0; i < tried.size(); i++) {
      HasMetadata object = tried.get(i);
      refusals.get(i).ifPresent(refusal -> refused.put(object, refusal));
    }
    return refused;
  }

  private static Set<String> createdNamespaces(Map<HasMetadata, ObjectChange> changes) {
    return changes.entrySet().stream()
        .filter(change -> change.getKey() instanceof Namespace)
        .filter(change -> change.getValue().action() == Action.CREATE)
        .map(change -> change.getKey().getMetadata().getName())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private Optional<KubernetesClientException> refusal(
      HasMetadata object, List<HasMetadata> changed) {
    try {
      applyServerSide(object, true);
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (TransientErrors.isTransient(e) || ApiServerError.code(e) == FailureCode.UNAUTHORIZED) {
        throw e;
      }
      boolean accepted =
          passes(e)
              || ApiServerError.isOfDryRun(e)
              || (ApiServerError.isOfTakenPort(e) && takesPortOfAnother(object, changed));
      return accepted ? Optional.empty() : Optional.of(e);
    }
  }

  /**
   * Checks whether a Service is to get a NodePort that another changed Service still has and gives
   * up.
   */
  private boolean takesPortOfAnother(HasMetadata object, List<HasMetadata> changed) {
    return object instanceof Service service
        && changed.stream()
            .filter(other -> other instanceof Service && !other.equals(object))
            .map(other -> (Service) client.resource(other).get())
            .filter(Objects::nonNull)
            .anyMatch(there ->
                !Collections.disjoint(
                    FactsReader.nodePorts(there), FactsReader.nodePorts(service)));
  }

  /**
   * Returns the Services with a NodePort outside the range of the API server, each with a message.
   * A dry run doesn't notice them. The range is read from the refusal of an invalid Service, so
   * nothing is changed.
   */
  public Map<HasMetadata, String> portsOutOfRange(Collection<HasMetadata> objects) {
    List<Service> services =
        objects.stream()
            .filter(Service.class::isInstance)
            .map(Service.class::cast)
            .filter(service -> !FactsReader.nodePorts(service).isEmpty())
            .toList();
    Map<HasMetadata, String> outside = new LinkedHashMap<>();
    if (services.isEmpty()) {
      return outside;
    }
    String namespace = services.get(0).getMetadata().getNamespace();
    Optional<PortRange> range =
        (isMade(namespace, objects) ? portRange(ANY_NAMESPACE) : Optional.<PortRange>empty())
            .or(() -> portRange(namespace));
    for (Service service : services) {
      for (int port : FactsReader.nodePorts(service)) {
        if (range.isPresent() && !range.get().contains(port)) {
          outside.merge(
              service,
              "nodePort "
                  + port
                  + " (expected: within "
                  + range.get()
                  + ", the range of this API server)"
                  + ApiServerError.otherPort(),
              (one, other) -> one + "; " + other);
        }
      }
    }
    return outside;
  }

  private Optional<PortRange> portRange(String namespace) {
    return RequestExecutor.withRetries(() -> NodePortRange.request(client, namespace));
  }

  /**
   * Returns the names for clients whose namespace is missing or being deleted, each with a message.
   * Slipway doesn't create the namespaces of clients. If the account may not create the names, they
   * are left out, since the missing permission is reported instead.
   */
  public Map<HasMetadata, String> withoutNamespace(Collection<HasMetadata> objects) {
    Map<String, List<HasMetadata>> names =
        objects.stream()
            .filter(Ownership::isAlias)
            .collect(
                Collectors.groupingBy(
                    name -> name.getMetadata().getNamespace(), TreeMap::new, Collectors.toList()));
    Map<HasMetadata, String> without = new LinkedHashMap<>();
    names.forEach((namespace, its) -> {
      if (!isMade(namespace, objects) && isMissing(its.get(0))) {
        its.forEach(name -> without.put(name, "namespace " + namespace + " does not exist"));
      }
    });
    return without;
  }

  private static boolean isMade(String namespace, Collection<HasMetadata> objects) {
    return objects.stream()
        .anyMatch(object ->
            object instanceof Namespace && object.getMetadata().getName().equals(namespace));
  }

  /**
   * Checks by a dry run whether the namespace of an object is missing or being deleted. To read
   * namespaces requires a permission that few accounts have.
   */
  private boolean isMissing(HasMetadata object) {
    try {
      RequestExecutor.withRetries(() -> applyServerSide(object, true));
      return false;
    } catch (KubernetesClientException e) {
      if (TransientErrors.isTransient(e)) {
        throw e;
      }
      return e.getCode() == HttpURLConnection.HTTP_NOT_FOUND || ApiServerError.isTerminating(e);
    }
  }

  /** Applies objects in parallel, and returns when the API server has accepted all of them. */
  public void apply(Collection<HasMetadata> changed) {
    requests.atOnce(
        changed.stream().<Supplier<HasMetadata>>map(object -> () -> apply(object)).toList());
  }

  private HasMetadata apply(HasMetadata object) {
    try {
      return tracker
          .deadline()
          .retry(
              BETWEEN_TRIES,
              () -> applyServerSide(object, false),
              e -> e instanceof KubernetesClientException refusal && passes(refusal));
    } catch (KubernetesClientException e) {
      throw ApiServerError.of("apply", object, e);
    }
  }

  /** Applies an object if the existing one has this resource version, and returns the result. */
  public Optional<HasMetadata> applyAt(HasMetadata object, String resourceVersion) {
    HasMetadata versioned = client.getKubernetesSerialization().clone(object);
    versioned.getMetadata().setResourceVersion(resourceVersion);
    try {
      return Optional.of(applyServerSide(versioned, false));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT && !ApiServerError.isOfFields(e)) {
        return Optional.empty();
      }
      throw ApiServerError.of("apply", object, e);
    }
  }

  private HasMetadata applyServerSide(HasMetadata object, boolean rehearsal) {
    return (rehearsal ? writer.dryRun() : writer).apply(object, force);
  }

  /**
   * Checks whether an error ends by itself: a conflict with a concurrent change, or a namespace
   * that is being deleted. {@link RequestExecutor} repeats requests after transient errors.
   */
  private static boolean passes(KubernetesClientException e) {
    return (e.getCode() == HttpURLConnection.HTTP_CONFLICT && !ApiServerError.isOfFields(e))
        || ApiServerError.isTerminating(e);
  }

  /** Returns a copy with the digest of its content, as it is applied. */
  public HasMetadata digested(HasMetadata object) {
    HasMetadata copy = client.getKubernetesSerialization().clone(object);
    Map<String, String> annotations = new LinkedHashMap<>();
    if (copy.getMetadata().getAnnotations() != null) {
      annotations.putAll(copy.getMetadata().getAnnotations());
    }
    annotations.put(Ownership.APPLIED, digest(tree(object)));
    copy.getMetadata().setAnnotations(annotations);
    return copy;
  }

  private JsonNode tree(HasMetadata object) {
    return JsonTrees.of(object, client.getKubernetesSerialization());
  }

  private String digest(JsonNode tree) {
    try {
      byte[] text =
          json.writeValueAsString(json.treeToValue(tree, Object.class))
              .getBytes(StandardCharsets.UTF_8);
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(text);
      return HexFormat.of().formatHex(digest).substring(0, DIGEST_CHARACTERS);
    } catch (JsonProcessingException | NoSuchAlgorithmException e) {
      throw new IllegalStateException("the hash of an object could not be computed", e);
    }
  }

  private static String annotation(HasMetadata object) {
    Map<String, String> annotations = object.getMetadata().getAnnotations();
    return annotations == null ? "" : annotations.getOrDefault(Ownership.APPLIED, "");
  }
}
