package dev.slipway.core.internal.migration;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Collects the changes of znodes that give entries other values. An instance is for one run. */
final class ZnodeChanges {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> REPLICAS =
      List.of("partitions", "adding_replicas", "removing_replicas");

  private final ZooKeeperMetadata before;
  private final SortedMap<String, ObjectNode> written = new TreeMap<>();
  private final NavigableSet<String> deleted = new TreeSet<>();

  ZnodeChanges(ZooKeeperMetadata before) {
    this.before = before;
  }

  /** Sets the value of an entry, or deletes it. Topics have to come before their parts. */
  void put(MetadataEntry entry, Optional<String> value) throws IOException {
    String znode = entry.znode();
    if (deleted.contains(znode)) {
      return;
    }
    switch (entry.type()) {
      case TOPIC -> {
        if (value.isPresent()) {
          edit(znode).put("version", 3).put("topic_id", value.get());
          edit(MetadataEntry.CONFIG + "topics/" + entry.name()).withObject("/config");
        } else {
          delete(znode);
          delete(MetadataEntry.CONFIG + "topics/" + entry.name());
        }
      }
      case REPLICAS ->
          putReplicas(edit(znode), entry.field().get(0), JSON.readTree(value.orElse("[]")));
      case PARTITION_STATE -> {
        String partition = znode + "/partitions/" + entry.field().get(0);
        if (value.isPresent()) {
          edit(partition + "/state")
              .put("controller_epoch", before.json(ZooKeeperMetadata.EPOCH).asInt())
              .setAll((ObjectNode) JSON.readTree(value.get()));
        } else {
          delete(partition);
        }
      }
      case CONFIG -> {
        ObjectNode config = edit(znode).withObject("/config");
        value.ifPresentOrElse(
            text -> config.put(entry.field().get(0), text),
            () -> config.remove(entry.field().get(0)));
      }
      case ACL -> putAcl(edit(znode).withArrayProperty("acls"), entry.field(), value.isPresent());
    }
  }

  private static void putReplicas(ObjectNode topic, String partition, JsonNode lists) {
    for (int i = 0; i < REPLICAS.size(); i++) {
      ObjectNode partitions = topic.withObject("/" + REPLICAS.get(i));
      if (lists.path(i).isEmpty()) {
        partitions.remove(partition);
      } else {
        partitions.set(partition, lists.path(i));
      }
    }
  }

  private static void putAcl(ArrayNode acls, List<String> fields, boolean exists) {
    for (int i = acls.size() - 1; i >= 0; i--) {
      if (ZooKeeperMetadata.fieldsOf(acls.get(i)).equals(fields)) {
        acls.remove(i);
      }
    }
    if (exists) {
      ObjectNode acl = acls.addObject();
      for (int i = 0; i < fields.size(); i++) {
        acl.put(ZooKeeperMetadata.ACL_FIELDS.get(i), fields.get(i));
      }
    }
  }

  private ObjectNode edit(String znode) {
    return written.computeIfAbsent(
        znode,
        path ->
            before.json(path) instanceof ObjectNode data
                ? data
                : JSON.createObjectNode().put("version", 1));
  }

  private void delete(String znode) {
    deleted.add(znode);
    // The digit follows the slash in the order of texts.
    deleted.addAll(before.znodes().subMap(znode + "/", znode + "0").keySet());
  }

  /** Carries out the changes. Missing parents are created without data. */
  void write(ZnodeWriter writer) throws IOException {
    SortedMap<String, String> created = new TreeMap<>();
    for (Map.Entry<String, ObjectNode> znode : written.entrySet()) {
      String path = znode.getKey();
      if (before.has(path)) {
        writer.set(path, znode.getValue().toString());
      } else {
        created.put(path, znode.getValue().toString());
        for (int slash = path.indexOf('/', 1); slash > 0; slash = path.indexOf('/', slash + 1)) {
          created.putIfAbsent(path.substring(0, slash), "");
        }
      }
    }
    created.keySet().removeIf(before::has);
    writer.create(created);
    for (String znode : deleted.descendingSet()) {
      writer.delete(znode);
    }
  }
}
