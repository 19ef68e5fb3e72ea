package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.internal.write.KafkaWrite;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * An admin client that submits each changing request to an admission before it sends it. It is a
 * proxy, so that it also covers the methods of later versions of Kafka's client.
 */
final class AdmittedAdmin implements InvocationHandler {

  private final KafkaRequests kafka;
  private final KafkaAdmission admission;
  private final ReadValues read;

  private AdmittedAdmin(KafkaRequests kafka, KafkaAdmission admission, ReadValues read) {
    this.kafka = kafka;
    this.read = read;
    this.admission = admission;
  }

  /** Returns the client. If it has an admission already, this one replaces it. */
  static Admin of(KafkaRequests kafka, KafkaAdmission admission) {
    AdmittedAdmin handler =
        Proxy.isProxyClass(kafka.admin().getClass())
                && Proxy.getInvocationHandler(kafka.admin()) instanceof AdmittedAdmin former
            ? new AdmittedAdmin(former.kafka, admission, former.read)
            : new AdmittedAdmin(kafka, admission, new ReadValues());
    return (Admin)
        Proxy.newProxyInstance(Admin.class.getClassLoader(), new Class<?>[] {Admin.class}, handler);
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (method.getDeclaringClass() == Admin.class) {
      List<Object> all = arguments == null ? List.of() : Arrays.asList(arguments);
      new KafkaWrites(read)
          .of(method.getName(), all)
          .map(write ->
              method.getName().equals("incrementalAlterConfigs")
                  ? withEffects(write, all.get(0))
                  : write)
          .ifPresent(admission::admit);
    }
    try {
      Object result = method.invoke(kafka.admin(), arguments);
      read.record(result);
      return result;
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  @SuppressWarnings("unchecked") // It is the first parameter of incrementalAlterConfigs.
  private KafkaWrite withEffects(KafkaWrite write, Object settings) {
    return new KafkaWrite(
        write.kind(),
        write.deltas(),
        new RetentionEffects(kafka).of((Map<ConfigResource, Collection<AlterConfigOp>>) settings));
  }
}
