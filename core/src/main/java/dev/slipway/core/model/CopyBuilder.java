package dev.slipway.core.model;

import dev.slipway.core.internal.builder.SpecAttribute;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A builder that starts with the content of an existing value. It forwards each call to a new
 * generated builder, which accepts every attribute once. Attributes that aren't set are copied
 * before the value is built.
 */
final class CopyBuilder implements InvocationHandler {
  private final Object builder;
  private final List<Object> existing;
  private final Map<String, Object> unset = new LinkedHashMap<>();

  private CopyBuilder(Object value, Object builder) {
    this.builder = builder;
    for (SpecAttribute attribute : SpecAttribute.of(value)) {
      Object content = attribute.read(value);
      Object present = content instanceof Optional<?> optional ? optional.orElse(null) : content;
      if (present != null && !OptionalInt.empty().equals(present)) {
        unset.put(attribute.name(), present);
      }
    }
    this.existing = List.copyOf(unset.values());
    if (value instanceof ClusterSpec cluster) {
      unset.put("listeners", new NamedElements<>(cluster.listeners(), ListenerSpec::name));
      unset.put("patches", new NamedElements<>(cluster.patches(), PatchSpec::object));
      if (cluster.namespaces().equals(NamespacesSpec.single(cluster.name()))) {
        // The default follows a new name of the cluster.
        unset.remove("namespaces");
      }
    } else if (value instanceof SecuritySpec security) {
      unset.put("users", new NamedElements<>(security.users(), UserSpec::name));
      unset.put("listeners", new NamedElements<>(security.listeners(), ListenerSecuritySpec::name));
    } else if (value instanceof KafkaSpec kafka) {
      unset.put("topics", new NamedElements<>(kafka.topics(), TopicSpec::name));
    }
    copyUnset(content -> content instanceof Collection || content instanceof Map);
  }

  /**
   * Returns a builder that starts with the content of a value.
   *
   * @param builder a new instance of the generated builder for such values
   * @param <B> the interface of the builder
   */
  @SuppressWarnings("unchecked")
  static <B> B of(Object value, B builder) {
    return (B) new CopyBuilder(value, builder).proxy();
  }

  private Object proxy() {
    Class<?> type = builder.getClass();
    return Proxy.newProxyInstance(type.getClassLoader(), type.getInterfaces(), this);
  }

  @Override
  @SuppressWarnings({"unchecked", "ReferenceEquality"}) // A proxy equals only itself.
  public Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.isDefault()) {
      if (arguments != null && editsListener(method, arguments)) {
        return proxy;
      }
      if (arguments != null && method.getParameterTypes()[0] == Consumer.class) {
        arguments[0] = startWithExisting((Consumer<Object>) arguments[0]);
      }
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
    if (arguments != null && method.getName().equals("equals")) {
      return proxy == arguments[0];
    }
    // The method that adds an element has the name of the list in the singular.
    String plural = method.getName() + (method.getName().endsWith("ch") ? "es" : "s");
    if (arguments != null && unset.get(plural) instanceof NamedElements<?> named) {
      ((NamedElements<Object>) named).replaceOrAdd(arguments[0]);
      return proxy;
    }
    if (method.getName().equals("build")) {
      copyUnset(content -> true);
    }
    try {
      Object result = method.invoke(builder, arguments);
      unset.remove(method.getName());
      return result == builder ? proxy : result;
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  /** Changes the security of an existing listener, if the call has its name and a function. */
  @SuppressWarnings("unchecked")
  private boolean editsListener(Method method, Object[] arguments) {
    return method.getDeclaringClass() == SecuritySpec.Builder.class
        && method.getName().equals("listener")
        && arguments[1] instanceof Consumer<?> change
        && unset.get("listeners") instanceof NamedElements<?> listeners
        && ((NamedElements<ListenerSecuritySpec>) listeners)
            .edit(
                TextFormat.LISTENER_NAME.normalize((String) arguments[0]),
                listener ->
                    ListenerEdit.apply(listener, (Consumer<ListenerSecuritySpec.Builder>) change));
  }

  /**
   * Returns a function that applies a change to a new builder of a nested value. If the original
   * value contains one of the same type, the change starts with its content.
   */
  private Consumer<Object> startWithExisting(Consumer<Object> change) {
    return created -> {
      Class<?> type = created.getClass().getDeclaringClass();
      Optional<Object> value = existing.stream().filter(type::isInstance).findFirst();
      if (value.isPresent()) {
        CopyBuilder copy = new CopyBuilder(value.get(), created);
        change.accept(copy.proxy());
        copy.copyUnset(content -> true);
      } else {
        change.accept(created);
      }
    };
  }

  /** Copies the attributes that aren't set and whose content matches. */
  private void copyUnset(Predicate<Object> matches) {
    unset.forEach((name, content) -> {
      if (matches.test(content)) {
        SpecAttribute.set(builder, name, content);
      }
    });
    unset.values().removeIf(matches);
  }
}
