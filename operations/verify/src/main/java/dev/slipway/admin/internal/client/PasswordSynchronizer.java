package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.probe.BrokerSecurity;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.user.ScopedUsers;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.jspecify.annotations.Nullable;

/**
 * Compares the passwords in Kafka with those of the planned users, and changes them. Kafka returns
 * no password, so only a login checks one. It isn't needed if Kafka has accepted the password
 * before, and the credential is still the one that Slipway has written.
 */
final class PasswordSynchronizer {
  /** One more than the default of Kafka's tools, so that a credential of theirs is noticed. */
  private static final ScramCredentialInfo OWN =
      new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4097);

  /** The number of users whose passwords are tried at the same time. */
  private static final int LOGINS = 8;

  private final KafkaRequests kafka;
  private final UserUpdate update;
  private final Predicate<String> isManaged;
  private final IntSupplier broker;
  private final Map<String, String> planned = new LinkedHashMap<>();
  private @Nullable Map<String, UserScramCredentialsDescription> existing;

  /**
   * Creates a synchronizer for one comparison or change.
   *
   * @param broker returns the broker for logins
   */
  PasswordSynchronizer(
      KafkaRequests kafka, UserUpdate update, Predicate<String> isManaged, IntSupplier broker) {
    this.kafka = kafka;
    this.update = update;
    this.isManaged = isManaged;
    this.broker = broker;
    for (UserPlan user : update.plan().allUsers()) {
      update
          .password(user.name())
          .filter(any -> ScopedUsers.scopeOf(update).test(user.principal()))
          .ifPresent(password -> planned.put(user.name(), password));
    }
  }

  private Map<String, UserScramCredentialsDescription> existing() {
    if (existing == null) {
      existing = new TreeMap<>(kafka.await(kafka.admin().describeUserScramCredentials().all()));
    }
    return existing;
  }

  /**
   * Returns the changes.
   *
   * @param logsIn whether existing passwords are checked
   */
  List<Delta> deltas(boolean logsIn) {
    List<Delta> deltas = new ArrayList<>();
    others().forEach(user -> deltas.add(delta(user, Secrets.MASK, null)));
    for (String user : differing(logsIn, Set.of())) {
      deltas.add(delta(user, existing().containsKey(user) ? Secrets.MASK : null, Secrets.MASK));
    }
    return deltas;
  }

  private static Delta delta(String user, @Nullable String before, @Nullable String after) {
    return Delta.of(new Subject.Password("User:" + user), "password", before, after);
  }

  private List<String> others() {
    // A user whose Secret is lost keeps the password with which its applications run.
    Set<String> kept =
        update.plan().allUsers().stream()
            .filter(user -> user.authentications().contains(Authentication.SCRAM_SHA_512))
            .map(UserPlan::name)
            .collect(Collectors.toSet());
    return existing().keySet().stream()
        .filter(user -> !planned.containsKey(user) && !kept.contains(user) && isManaged.test(user))
        .toList();
  }

  /**
   * Deletes the credentials of managed users without a planned password. Returns whether there were
   * any.
   */
  boolean deleteOthers() {
    List<String> others = others();
    // A request can have only one change for each user.
    for (ScramMechanism mechanism : ScramMechanism.values()) {
      alter(
          others.stream()
              .filter(
                  user -> credentials(user).stream().anyMatch(one -> one.mechanism() == mechanism))
              .<UserScramCredentialAlteration>map(
                  user -> new UserScramCredentialDeletion(user, mechanism))
              .toList());
    }
    return !others.isEmpty();
  }

  /**
   * Sets the planned passwords, and returns the last user whose password has changed.
   *
   * @param missing the users whose passwords single brokers lack
   */
  Optional<String> setPlanned(Set<String> missing) {
    List<String> differing = differing(true, missing);
    Set<String> unmarked = new TreeSet<>(planned.keySet());
    differing.forEach(unmarked::remove);
    unmarked.removeIf(user -> credentials(user).contains(OWN));
    set(unmarked);
    set(differing);
    return differing.stream().reduce((first, next) -> next);
  }

  /** Sets the planned passwords of these users. */
  void set(Collection<String> users) {
    alter(
        users.stream()
            .<UserScramCredentialAlteration>map(
                user -> new UserScramCredentialUpsertion(user, OWN, planned.get(user)))
            .toList());
  }

  private void alter(List<UserScramCredentialAlteration> changes) {
    // The client hashes each password before it sends the request.
    kafka.inBatches(
        changes, change -> 10, batch -> kafka.admin().alterUserScramCredentials(batch).all());
  }

  private List<ScramCredentialInfo> credentials(String user) {
    UserScramCredentialsDescription description = existing().get(user);
    return description == null ? List.of() : description.credentialInfos();
  }

  /** Returns the users whose planned passwords Kafka lacks or refuses. */
  private List<String> differing(boolean logsIn, Set<String> missing) {
    List<String> uncertain =
        planned.keySet().stream()
            .filter(user -> logsIn && existing().containsKey(user) && !missing.contains(user))
            .filter(user -> !update.wasAccepted(user) || !credentials(user).contains(OWN))
            .toList();
    Set<String> refused = uncertain.isEmpty() ? Set.of() : refused(uncertain, broker.getAsInt());
    return planned.keySet().stream()
        .filter(user ->
            !existing().containsKey(user) || missing.contains(user) || refused.contains(user))
        .toList();
  }

  private Set<String> refused(List<String> users, int id) {
    ExecutorService threads = Executors.newFixedThreadPool(LOGINS);
    try {
      Map<String, Future<Optional<Boolean>>> logins = new LinkedHashMap<>();
      users.forEach(user -> logins.put(user, threads.submit(() -> accepts(id, user))));
      Set<String> refused = new HashSet<>();
      logins.forEach((user, login) -> {
        Response<Optional<Boolean>> response = Response.await(login, Deadline.never());
        // The Secret of a user is read for its login, which can fail too.
        if (response.error().orElse(null) instanceof RuntimeException failure) {
          throw failure;
        }
        if (!response.get().orElse(false)) {
          refused.add(user);
        }
      });
      return refused;
    } finally {
      threads.shutdownNow();
    }
  }

  /**
   * Checks a password by a login. The result is empty while no listener for passwords has an
   * address.
   */
  Optional<Boolean> accepts(int id, String user) {
    ClusterPlan cluster = update.plan().cluster();
    for (ListenerPlan listener : cluster.listeners()) {
      if (listener.security().accepts(Authentication.SCRAM_SHA_512)
          && !cluster.broker(id).listener(listener.kafkaName()).advertised().comesLater()) {
        try {
          return Optional.of(
              BrokerSecurity.of(update.access(), id, listener, update.access().as(user, listener))
                  .authenticates());
        } catch (IOException e) {
          throw KafkaErrors.failure("the password of " + user + " can't be checked", e);
        }
      }
    }
    return Optional.empty();
  }
}
