package dev.slipway.core.internal.migration;

import dev.slipway.core.internal.protocol.ZooKeeperClient;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.probe.Access;
import java.io.IOException;
import java.util.SortedMap;

/** Writes znodes, each after its admission if the access has one. */
record ZnodeWriter(ZooKeeperClient client, Access access) {

  void create(SortedMap<String, String> znodes) throws IOException {
    if (!znodes.isEmpty()) {
      admit();
      client.create(znodes);
    }
  }

  void set(String path, String data) throws IOException {
    admit();
    client.set(path, data);
  }

  void delete(String path) throws IOException {
    admit();
    client.delete(path);
  }

  private void admit() {
    if (access instanceof KafkaAdmission.Source source) {
      source.admission().admit(KafkaWrite.of(KafkaWrite.Kind.ZNODES));
    }
  }
}
