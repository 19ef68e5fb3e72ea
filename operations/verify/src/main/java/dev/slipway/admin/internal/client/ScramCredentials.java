package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.model.SaslMechanism;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.ResourceNotFoundException;

/** Sets and deletes the credentials of one SCRAM mechanism. */
record ScramCredentials(KafkaRequests kafka, SaslMechanism mechanism) {
  private static final int MIN_ITERATIONS = 4096;

  /** Sets the passwords of users, and deletes the credentials of those whose password is empty. */
  void change(Map<String, Optional<String>> passwords) {
    ScramMechanism scram = ScramMechanism.fromMechanismName(mechanism.kafkaName());
    List<UserScramCredentialAlteration> changes = new ArrayList<>();
    passwords.forEach((user, password) -> {
      if (password.isPresent()) {
        changes.add(
            new UserScramCredentialUpsertion(
                user, new ScramCredentialInfo(scram, MIN_ITERATIONS), password.get()));
      } else {
        kafka
            .response(request(List.of(new UserScramCredentialDeletion(user, scram))))
            .unless(ResourceNotFoundException.class);
      }
    });
    // The client hashes each password before it sends the request.
    kafka.inBatches(changes, change -> 10, this::request);
  }

  private KafkaFuture<Void> request(List<UserScramCredentialAlteration> changes) {
    return kafka.admin().alterUserScramCredentials(changes).all();
  }
}
