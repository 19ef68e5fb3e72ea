package dev.slipway.page.internal;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.problem.RequestRefusedException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/** Responds to the requests about one topic. Each has Kafka clients of its own. */
record TopicRequests(Supplier<PageClients> newClients, RecordText texts) {

  /** Returns the fields of a query or a form. */
  static Map<String, String> fields(@Nullable String encoded) {
    Map<String, String> fields = new HashMap<>();
    for (String field : Objects.requireNonNullElse(encoded, "").split("&", -1)) {
      int equals = field.indexOf('=');
      if (equals > 0) {
        fields.put(
            field.substring(0, equals),
            URLDecoder.decode(field.substring(equals + 1), StandardCharsets.UTF_8));
      }
    }
    return fields;
  }

  Object records(Map<String, String> query) {
    return withClients(clients -> {
      try (TopicSearch search = new TopicSearch(clients, texts, topic(query))) {
        return search.before(query.getOrDefault("before", ""), text(query));
      }
    });
  }

  /** Returns the whole of one record. It is read again unless it is among the latest. */
  Object record(Map<String, String> query, LatestRecords latest) {
    RecordId id =
        new RecordId(
            new TopicPartition(topic(query), (int) number(query, "partition", "\\d{1,9}")),
            number(query, "offset", "\\d{1,18}"),
            query.getOrDefault("time", ""));
    return texts.of(latest.find(id).orElseGet(() -> read(id)), "", Integer.MAX_VALUE);
  }

  private ConsumerRecord<byte[], byte[]> read(RecordId id) {
    return withClients(clients -> {
      try (TopicSearch search = new TopicSearch(clients, texts, id.partition().topic())) {
        return search.find(id);
      }
    });
  }

  static SearchText text(Map<String, String> query) {
    return new SearchText(query.getOrDefault("text", ""));
  }

  private static long number(Map<String, String> query, String name, String digits) {
    return Optional.ofNullable(query.get(name))
        .filter(number -> number.matches(digits))
        .map(Long::valueOf)
        .orElseThrow(() -> new NoSuchElementException("There is no such " + name + "."));
  }

  /**
   * Returns the settings that aren't Kafka's defaults, and the ACLs that apply to the topic. The
   * ACLs are left out if they can't be read.
   */
  Object details(Map<String, String> query) {
    String topic = topic(query);
    return withClients(clients -> {
      Map<String, Object> details = new HashMap<>(Map.of("settings", settings(clients, topic)));
      acls(clients, topic).ifPresent(acls -> details.put("acls", acls));
      return details;
    });
  }

  private static List<List<String>> settings(PageClients clients, String topic) {
    KafkaRequests kafka = clients.kafka();
    return kafka.await(new TopicReader(kafka).requestSettings(topic)).entries().stream()
        .filter(entry -> !entry.isDefault())
        .sorted(Comparator.comparing(ConfigEntry::name))
        .map(entry ->
            List.of(
                entry.name(),
                entry.isSensitive()
                    ? Secrets.MASK
                    : Secrets.masked(entry.name(), String.valueOf(entry.value())),
                TopicReader.isOwn(entry) ? "topic" : "brokers"))
        .toList();
  }

  private static Optional<List<List<String>>> acls(PageClients clients, String topic) {
    AclBindingFilter filter =
        new AclBindingFilter(
            new ResourcePatternFilter(ResourceType.TOPIC, topic, PatternType.MATCH),
            AccessControlEntryFilter.ANY);
    Response<Collection<AclBinding>> response =
        clients.kafka().response(clients.admin().describeAcls(filter).values());
    return response.is(SecurityDisabledException.class)
        ? Optional.of(List.of())
        : response
            .value()
            .map(acls ->
                acls.stream()
                    .sorted(Comparator.comparing(AclBinding::toString))
                    .map(TopicRequests::acl)
                    .toList());
  }

  private static List<String> acl(AclBinding acl) {
    return List.of(
        acl.entry().principal(),
        acl.entry().permissionType().name().toLowerCase(Locale.ROOT)
            + " "
            + acl.entry().operation(),
        acl.pattern().name() + (acl.pattern().patternType() == PatternType.PREFIXED ? "*" : ""),
        acl.entry().host());
  }

  static String topic(Map<String, String> fields) {
    return Optional.ofNullable(fields.get("topic"))
        .filter(name -> name.matches("[\\w.-]{1,249}"))
        .orElseThrow(() -> new NoSuchElementException("There is no such topic."));
  }

  private <T> T withClients(Function<PageClients, T> request) {
    try (PageClients clients = newClients.get()) {
      return request.apply(clients);
    } catch (RequestRefusedException | BrokersUnavailableException | KafkaException e) {
      throw new IllegalStateException(PageClients.reason(e), e);
    }
  }
}
