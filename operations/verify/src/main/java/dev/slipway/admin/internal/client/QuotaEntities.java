package dev.slipway.admin.internal.client;

import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.model.QuotaSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.jspecify.annotations.Nullable;

/** Converts entities of quotas from and to those of the Kafka client, where null is the default. */
public final class QuotaEntities {
  private QuotaEntities() {}

  public static QuotaEntity of(ClientQuotaEntity entity) {
    Map<String, String> names = new HashMap<>();
    entity
        .entries()
        .forEach(
            (type, name) -> names.put(type, Objects.requireNonNullElse(name, QuotaSpec.DEFAULT)));
    return new QuotaEntity(names);
  }

  static ClientQuotaEntity inKafka(QuotaEntity entity) {
    Map<String, @Nullable String> names = new HashMap<>();
    entity
        .names()
        .forEach((type, name) -> names.put(type, name.equals(QuotaSpec.DEFAULT) ? null : name));
    return new ClientQuotaEntity(names);
  }
}
