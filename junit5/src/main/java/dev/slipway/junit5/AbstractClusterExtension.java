package dev.slipway.junit5;

import dev.slipway.junit5.internal.sharing.HeldLocks;
import dev.slipway.junit5.internal.sharing.SharedCluster;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The common part of all Slipway extensions: starts clusters, injects resources, reports failures
 * and repairs shared clusters. All state is in JUnit's stores, which close it in this order: the
 * injected resources of a test, its locks, then the cluster when its scope ends.
 */
abstract class AbstractClusterExtension
    implements BeforeAllCallback,
        BeforeEachCallback,
        AfterTestExecutionCallback,
        AfterEachCallback,
        TestInstancePostProcessor,
        ParameterResolver,
        InvocationInterceptor {
  /** Returns the cluster request that applies to this context. */
  abstract ClusterRequest request(ExtensionContext context);

  /** Records a cluster that a test is about to use. */
  abstract void seen(SharedCluster cluster);

  /**
   * Returns the scope of one test method: resources injected into a test instance are closed after
   * its test.
   */
  @Override
  public final ExtensionContextScope getTestInstantiationExtensionContextScope(
      ExtensionContext rootContext) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public final void beforeAll(ExtensionContext context) {
    List<Field> fields = fields(context.getRequiredTestClass(), context, true);
    if (request(context).sharing() != Sharing.TEST) {
      launched(context);
      fields.forEach(field -> inject(field, null, context));
      context.getTestInstance().ifPresent(instance -> fill(instance, context));
    } else if (!fields.isEmpty()) {
      throw new ExtensionConfigurationException(
          fields.get(0)
              + ": static (expected: not static, since the cluster is shared by "
              + Sharing.TEST
              + ")");
    }
  }

  @Override
  public final void postProcessTestInstance(Object instance, ExtensionContext context) {
    fill(instance, context);
  }

  /**
   * Injects fields once more, because an extension in an instance field is registered only after
   * JUnit has processed the instance.
   */
  @Override
  public final void beforeEach(ExtensionContext context) {
    enter(context);
    context
        .getRequiredTestInstances()
        .getAllInstances()
        .forEach(instance -> fill(instance, context));
  }

  @Override
  public final void afterTestExecution(ExtensionContext context) {
    report(context);
  }

  @Override
  public final void afterEach(ExtensionContext context) {
    report(context);
    SharedCluster cluster = ClusterRegistry.find(context, request(context));
    if (request(context).sharing() == Sharing.TEST
        || !cluster.isUp()
        || !locks(context).has(cluster)) {
      return;
    }
    if (breaks(context)) {
      cluster.repair();
    } else if (cluster.isDamaged()) {
      String damage = cluster.damage();
      locks(context)
          .exclusively(
              cluster,
              () -> {
                if (cluster.isDamaged()) {
                  cluster.repair();
                }
              });
      throw new IllegalStateException(
          damage
              + ": a shared cluster was damaged by this test, or by a parallel one (expected:"
              + " @BreaksCluster on that test)");
    }
  }

  @Override
  public final boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return InjectionPoint.of(parameter).isFrom(request(context).spec().name())
        && !OtherResolvers.mayResolve(parameter.getParameter(), context);
  }

  @Override
  public final Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return given(InjectionPoint.of(parameter), context);
  }

  @Override
  public final void interceptBeforeAllMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    proceedSharing(invocation, context);
  }

  @Override
  public final void interceptAfterAllMethod(
      Invocation<Void> invocation,
      ReflectiveInvocationContext<Method> method,
      ExtensionContext context)
      throws Throwable {
    proceedSharing(invocation, context);
  }

  /**
   * Reports the failure of a dynamic test here, because JUnit runs no lifecycle callbacks for
   * single dynamic tests.
   */
  @Override
  public final void interceptDynamicTest(
      Invocation<Void> invocation,
      DynamicTestInvocationContext dynamicTest,
      ExtensionContext context)
      throws Throwable {
    try {
      invocation.proceed();
    } catch (Throwable failure) {
      report(failure, context, ClusterRegistry.find(factory(context), request(context)));
      throw failure;
    }
  }

  private static ExtensionContext factory(ExtensionContext context) {
    ExtensionContext factory = context;
    while (factory.getTestMethod().isEmpty() && factory.getParent().isPresent()) {
      factory = factory.getParent().get();
    }
    return factory;
  }

  private void proceedSharing(Invocation<Void> invocation, ExtensionContext context)
      throws Throwable {
    if (request(context).sharing() == Sharing.TEST) {
      invocation.proceed();
      return;
    }
    SharedCluster cluster = launched(context);
    boolean locked = locks(context).lock(cluster);
    try {
      invocation.proceed();
    } catch (Throwable failure) {
      report(failure, context, cluster);
      throw failure;
    } finally {
      if (locked) {
        locks(context).unlock(cluster);
      }
    }
  }

  private List<Field> fields(Class<?> type, ExtensionContext context, boolean areStatic) {
    String cluster = request(context).spec().name();
    return ReflectionSupport.findFields(
        type,
        field ->
            ModifierSupport.isStatic(field) == areStatic
                && InjectionPoint.isAnnotated(field)
                && InjectionPoint.of(field).isFrom(cluster),
        HierarchyTraversalMode.TOP_DOWN);
  }

  private void fill(Object instance, ExtensionContext context) {
    fields(instance.getClass(), context, false).forEach(field -> inject(field, instance, context));
  }

  private void inject(Field field, @Nullable Object instance, ExtensionContext context) {
    if (ModifierSupport.isFinal(field)) {
      throw new ExtensionConfigurationException(
          field + ": final (expected: not final, to be injected)");
    }
    InjectionPoint wanted = InjectionPoint.of(field);
    field.setAccessible(true);
    if (instance == null) {
      if (wanted.isClosed()) {
        injectedResources(context, launched(context)).whenClosed(taken(field, context));
      }
      set(field, null, given(wanted, context));
    } else if (isUnset(field, instance)) {
      set(field, instance, given(wanted, context));
      if (context.getTestMethod().isPresent()) {
        // Later tests can use the same instance with another cluster.
        injectedResources(context, launched(context)).whenClosed(() -> set(field, instance, null));
      }
    }
  }

  private static Runnable taken(Field field, ExtensionContext context) {
    return Stores.ofSession(context)
        .getOrComputeIfAbsent(
            "static fields", key -> new StaticFieldOwners(), StaticFieldOwners.class)
        .take(field, Stores.outermostClass(context).getUniqueId());
  }

  private static boolean isUnset(Field field, Object instance) {
    try {
      return field.get(instance) == null;
    } catch (IllegalAccessException e) {
      throw notAccessible(field, e);
    }
  }

  private static void set(Field field, @Nullable Object instance, @Nullable Object value) {
    try {
      field.set(instance, value);
    } catch (IllegalAccessException e) {
      throw notAccessible(field, e);
    }
  }

  private static ExtensionConfigurationException notAccessible(
      Field field, IllegalAccessException cause) {
    return new ExtensionConfigurationException(
        field + ": not accessible (expected: an accessible field, to be injected)", cause);
  }

  private Object given(InjectionPoint wanted, ExtensionContext context) {
    if (context.getTestMethod().isPresent()) {
      return enter(context).given(wanted);
    }
    SharedCluster cluster = launched(context);
    boolean locked = locks(context).lock(cluster);
    try {
      return injectedResources(context, cluster).given(wanted);
    } finally {
      if (locked) {
        locks(context).unlock(cluster);
      }
    }
  }

  private SharedCluster launched(ExtensionContext context) {
    SharedCluster cluster = ClusterRegistry.find(context, request(context));
    seen(cluster);
    cluster.deployment();
    if (request(context).hasPage(context)) {
      cluster.page();
    }
    return cluster;
  }

  /** Locks the cluster for this test until the resources injected into the test are closed. */
  private InjectedResources enter(ExtensionContext context) {
    SharedCluster cluster = launched(context);
    if (request(context).sharing() != Sharing.TEST) {
      locks(context).lock(cluster);
    }
    return injectedResources(context, cluster);
  }

  /** Returns the locks of this test or class. All of its extensions use the same object. */
  private static HeldLocks locks(ExtensionContext context) {
    String type = context.getRequiredTestClass().getName();
    return Stores.of(context)
        .getOrComputeIfAbsent(
            new LocksKey(context.getUniqueId()),
            key ->
                context
                    .getTestMethod()
                    .map(test -> new HeldLocks(type + "." + test.getName(), breaks(context)))
                    .orElseGet(() -> new HeldLocks(type, false)),
            HeldLocks.class);
  }

  private InjectedResources injectedResources(ExtensionContext context, SharedCluster cluster) {
    return Stores.of(context)
        .getOrComputeIfAbsent(
            new ResourcesKey(context.getUniqueId(), cluster),
            key ->
                InjectedResources.of(context, cluster, request(context).sharing() != Sharing.TEST),
            InjectedResources.class);
  }

  private static boolean breaks(ExtensionContext context) {
    return AnnotationLookup.nearest(context, BreaksCluster.class).isPresent();
  }

  private void report(ExtensionContext context) {
    SharedCluster cluster = ClusterRegistry.find(context, request(context));
    context.getExecutionException().ifPresent(failure -> report(failure, context, cluster));
  }

  private void report(Throwable failure, ExtensionContext context, SharedCluster cluster) {
    if (!cluster.isUp() || failure.getClass().getName().endsWith(".TestAbortedException")) {
      return;
    }
    InjectedResources resources = injectedResources(context, cluster);
    if (request(context).isKeptOnFailure(context)) {
      cluster.keep();
      resources.keepTopics();
    }
    if (resources.reportOnce()) {
      FailureReport.of(cluster.deployment()).attachTo(failure, context);
      if (request(context).hasPage(context)) {
        FailureHold.run(cluster.page(), failure, context);
      }
    }
  }

  /** A key with the context's id, because a store also returns values of its parent contexts. */
  private record ResourcesKey(String context, SharedCluster cluster) {}

  /** A key with the context's id, because a store also returns values of its parent contexts. */
  private record LocksKey(String context) {}
}
