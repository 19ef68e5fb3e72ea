package dev.slipway.verify.internal.request;

import dev.slipway.core.internal.write.KafkaAdmission;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/**
 * An admin client that submits each changing request to an admission before it sends it. It is a
 * proxy, so that it also covers the methods of later versions of Kafka's client.
 */
final class AdmittedAdmin implements InvocationHandler {

  private final Admin admin;
  private final KafkaAdmission admission;
  private final ReadValues read = new ReadValues();

  private AdmittedAdmin(Admin admin, KafkaAdmission admission) {
    this.admin = admin;
    this.admission = admission;
  }

  static Admin of(Admin admin, KafkaAdmission admission) {
    return (Admin)
        Proxy.newProxyInstance(
            Admin.class.getClassLoader(),
            new Class<?>[] {Admin.class},
            new AdmittedAdmin(admin, admission));
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getDeclaringClass() == Admin.class) {
      new KafkaWrites(read)
          .of(method.getName(), arguments == null ? List.of() : Arrays.asList(arguments))
          .ifPresent(admission::admit);
    }
    try {
      Object result = method.invoke(admin, arguments);
      read.record(result);
      return result;
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }
}
