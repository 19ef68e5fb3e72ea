package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ServiceAccountTokens;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.render.image.RackLookup;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.ServerVersion;
import io.fabric8.kubernetes.api.Pluralize;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.authorization.v1.ResourceRule;
import io.fabric8.kubernetes.api.model.authorization.v1.SelfSubjectRulesReviewBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks before the first change that the account has all permissions for a deployment. A rules
 * review for each namespace contains most of them. The others are checked one by one by access
 * reviews, since only these are reliable.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/access-authn-authz/authorization/#checking-api-access">Kubernetes:
 *     checking API access</a>
 */
public final class RequiredPermissions {
  /** The permission to read the addresses and labels of Kubernetes nodes. */
  public static final RbacPermission TO_LIST_NODES = new RbacPermission("list", "", "nodes", "");

  private static final Set<String> OF_OBJECTS = Set.of("get", "list", "create", "patch", "delete");

  private final KubernetesClient client;
  private final RequestExecutor requests;

  public RequiredPermissions(KubernetesClient client, RequestExecutor requests) {
    this.client = client;
    this.requests = requests;
  }

  /**
   * Returns the permissions that the deployment of a plan requires.
   *
   * @param created the namespaces that have to be created
   * @param version the version of the API server
   */
  public static Set<RbacPermission> of(
      RenderedPlan rendered, Set<String> created, ServerVersion version) {
    Set<RbacPermission> permissions = new LinkedHashSet<>();
    for (HasMetadata object : rendered.objects()) {
      if (object instanceof Namespace) {
        permissions.add(new RbacPermission("get", "", "namespaces", ""));
        if (created.contains(object.getMetadata().getName())) {
          permissions.add(new RbacPermission("create", "", "namespaces", ""));
          permissions.add(new RbacPermission("patch", "", "namespaces", ""));
        }
      } else {
        String namespace = object.getMetadata().getNamespace();
        add(permissions, OF_OBJECTS, group(object), resource(object), namespace);
        if (Ownership.routedListener(object).isPresent()) {
          add(permissions, Set.of("watch"), group(object), resource(object), namespace);
        }
      }
    }
    ClusterPlan plan = rendered.plan();
    for (String namespace : PodNames.namespaces(plan)) {
      add(permissions, Set.of("get", "list", "watch", "delete"), "", "pods", namespace);
      add(permissions, Set.of("watch"), "apps", "statefulsets", namespace);
      add(permissions, Set.of("get"), "", "pods/log", namespace);
      permissions.addAll(RbacPermission.toForwardPorts(version, namespace));
      add(permissions, Set.of("list", "watch"), "", "events", namespace);
      for (String resource :
          List.of(
              "configmaps", "persistentvolumeclaims", "secrets", "serviceaccounts", "services")) {
        add(permissions, Set.of("list"), "", resource, namespace);
      }
    }
    if (plan.listeners().stream()
        .flatMap(listener -> listener.allotment().stream())
        .anyMatch(given -> given.needs().hasServices(ExposureNeeds.ServiceType.LOAD_BALANCER))) {
      add(permissions, Set.of("watch"), "", "services", PodNames.namespace(plan, NodeRole.BROKER));
    }
    add(
        permissions,
        Set.of("get", "list", "watch", "create", "update", "delete"),
        "coordination.k8s.io",
        "leases",
        PodNames.namespace(plan, NodeRole.BROKER));
    if (plan.spec()
        .kafka()
        .rackLabel()
        .filter(label -> !RackLookup.isCopied(label, version))
        .isPresent()) {
      permissions.add(TO_LIST_NODES);
    }
    SecurityPlan.of(plan).ifPresent(security -> addForCredentials(permissions, security));
    return permissions;
  }

  private static void addForCredentials(Set<RbacPermission> permissions, SecurityPlan security) {
    if (security.storesSigningKeys()) {
      permissions.add(new RbacPermission("get", "", ServiceAccountTokens.KEYS, ""));
    }
    if (security.tlsListeners().stream()
        .map(listener -> security.spec().listener(listener.name()))
        .anyMatch(listener -> listener.issuer().or(listener::clusterIssuer).isPresent())) {
      add(
          permissions,
          Set.of("get", "create", "patch"),
          "cert-manager.io",
          "certificates",
          PodNames.namespace(security.cluster(), NodeRole.BROKER));
    }
  }

  /** Returns the permissions that the deletion of these objects requires. */
  public static Set<RbacPermission> toDelete(Collection<HasMetadata> objects) {
    Set<RbacPermission> permissions = new LinkedHashSet<>();
    for (HasMetadata object : objects) {
      String namespace = Objects.requireNonNullElse(object.getMetadata().getNamespace(), "");
      add(permissions, Set.of("delete"), group(object), resource(object), namespace);
    }
    return permissions;
  }

  /** Returns the permission that applying an object requires. */
  public static RbacPermission toApply(HasMetadata object) {
    String namespace = Objects.requireNonNullElse(object.getMetadata().getNamespace(), "");
    return new RbacPermission("patch", group(object), resource(object), namespace);
  }

  private static void add(
      Set<RbacPermission> permissions,
      Set<String> verbs,
      String group,
      String resource,
      String namespace) {
    verbs.stream()
        .sorted()
        .forEach(verb -> permissions.add(new RbacPermission(verb, group, resource, namespace)));
  }

  private static String group(HasMetadata object) {
    String version = object.getApiVersion();
    int slash = version.indexOf('/');
    return slash < 0 ? "" : version.substring(0, slash);
  }

  /** The class of a generic object doesn't have the name of its resource. */
  private static String resource(HasMetadata object) {
    return object instanceof GenericKubernetesResource
        ? Pluralize.toPlural(object.getKind().toLowerCase(Locale.ROOT))
        : object.getPlural();
  }

  /**
   * Checks that the account of the client has all of these permissions.
   *
   * @throws ApplyException if some are missing; the message lists all of them
   */
  public void check(String cluster, Set<RbacPermission> wanted) {
    List<String> missing = missing(wanted);
    if (!missing.isEmpty()) {
      throw new ApplyException(
          FailureCode.PERMISSION_DENIED,
          "Cluster '"
              + cluster
              + "': the account lacks permissions; nothing was changed\n  - "
              + String.join("\n  - ", missing)
              + "\n  fix: add these permissions to a Role or ClusterRole that is bound to the account; with "
              + Option.IN_EXISTING_NAMESPACES
              + ", none for namespaces is needed");
    }
  }

  /** Returns a line for each of these permissions that the account lacks. */
  List<String> missing(Set<RbacPermission> wanted) {
    Map<String, List<ResourceRule>> rules = rules(wanted);
    List<RbacPermission> unseen =
        wanted.stream()
            .filter(permission ->
                permission.namespace().isEmpty()
                    || rules.getOrDefault(permission.namespace(), List.of()).stream()
                        .noneMatch(rule -> grants(rule, permission)))
            .toList();
    List<Boolean> allowed =
        requests.atOnce(
            unseen.stream()
                .<Supplier<Boolean>>map(permission -> () -> permission.isGrantedTo(client))
                .toList());
    List<String> missing = new ArrayList<>();
    for (int i = 0; i < unseen.size(); i++) {
      if (!allowed.get(i)) {
        missing.add(unseen.get(i).toString());
      }
    }
    return missing;
  }

  private Map<String, List<ResourceRule>> rules(Set<RbacPermission> wanted) {
    List<String> namespaces =
        wanted.stream()
            .map(RbacPermission::namespace)
            .filter(namespace -> !namespace.isEmpty())
            .distinct()
            .toList();
    List<List<ResourceRule>> found =
        requests.atOnce(
            namespaces.stream()
                .<Supplier<List<ResourceRule>>>map(namespace -> () -> rules(namespace))
                .toList());
    Map<String, List<ResourceRule>> rules = new LinkedHashMap<>();
    for (int i = 0; i < namespaces.size(); i++) {
      rules.put(namespaces.get(i), found.get(i));
    }
    return rules;
  }

  private List<ResourceRule> rules(String namespace) {
    return client
        .resource(
            new SelfSubjectRulesReviewBuilder()
                .withNewSpec()
                .withNamespace(namespace)
                .endSpec()
                .build())
        .create()
        .getStatus()
        .getResourceRules();
  }

  private static boolean grants(ResourceRule rule, RbacPermission permission) {
    return (rule.getResourceNames() == null || rule.getResourceNames().isEmpty())
        && holds(rule.getVerbs(), permission.verb())
        && holds(rule.getApiGroups(), permission.group())
        && holds(rule.getResources(), permission.resource());
  }

  private static boolean holds(List<String> granted, String wanted) {
    return granted.contains("*") || granted.contains(wanted);
  }
}
