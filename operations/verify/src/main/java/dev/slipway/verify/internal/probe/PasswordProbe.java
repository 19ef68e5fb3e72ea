package dev.slipway.verify.internal.probe;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.probe.ProbeResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * Checks that Kafka accepts the stored password of each user. Deployments don't log in with a
 * password that Kafka has accepted before.
 */
record PasswordProbe(SecurityPlan plan, SecuredAccess access, Queue<String> notes) {
  static final String NAME = "passwords";
  private static final int LOGINS = 4;

  /** Starts the logins, which use at most half of the time. */
  void begin(ProbeRunner tasks, Deadline deadline) {
    List<String> users =
        plan.users().stream()
            .filter(user -> user.authentications().contains(Authentication.SCRAM_SHA_512))
            .map(UserPlan::name)
            .toList();
    Optional<ListenerPlan> listener =
        plan.cluster().listeners().stream()
            .filter(one -> one.security().accepts(Authentication.SCRAM_SHA_512))
            .findFirst();
    if (!users.isEmpty() && listener.isPresent() && plan.spec().migrationStage() == 0) {
      Deadline half = deadline.half();
      tasks.begin(NAME, "kafka", () -> run(users, listener.get(), half));
    }
  }

  private List<ProbeResult> run(List<String> users, ListenerPlan listener, Deadline deadline) {
    Stopwatch time = Stopwatch.start();
    Queue<String> waiting = new ConcurrentLinkedQueue<>(users);
    Map<String, Boolean> accepted = new ConcurrentSkipListMap<>();
    try (ProbeRunner threads = new ProbeRunner(deadline)) {
      for (int thread = 0; thread < LOGINS; thread++) {
        threads.begin(NAME, "kafka", () -> logIn(waiting, listener, deadline, accepted));
      }
      // A login that fails for another reason leaves its user unchecked.
      threads.results();
    }
    Map<String, Boolean> checked = new TreeMap<>(accepted);
    if (checked.size() < users.size()) {
      notes.add(
          "the passwords of "
              + (users.size() - checked.size())
              + " of "
              + users.size()
              + " users are not checked. The check needs enough time, the users' Secrets and a broker that responds");
    }
    List<String> refused =
        checked.keySet().stream().filter(user -> !checked.getOrDefault(user, true)).toList();
    if (!refused.isEmpty()) {
      return List.of(
          ProbeResult.failed(
              NAME,
              "kafka",
              time.elapsed(),
              "refused: " + ShortList.of(refused, 10),
              "the stored password of each user",
              "the password was changed in Kafka or in the user's Secret. If no client needs the password that Kafka has, deploy again, which replaces it with that of the Secret. If Kafka still refuses the password, delete the user's SCRAM-SHA-512 credential with kafka-configs.sh, and deploy again"));
    }
    return checked.isEmpty()
        ? List.of()
        : List.of(ProbeResult.passed(NAME, "kafka", time.elapsed(), checked.size() + " accepted"));
  }

  private List<ProbeResult> logIn(
      Queue<String> users, ListenerPlan listener, Deadline deadline, Map<String, Boolean> accepted)
      throws IOException {
    Endpoint broker = access.broker(plan.cluster().brokers().get(0).id(), listener);
    for (String user = users.poll(); user != null && !deadline.passed(); user = users.poll()) {
      ListenerSecurity login = access.as(user, listener);
      if (login.clientSettings().containsKey("sasl.jaas.config")) {
        accepted.put(user, new SecurityRequests(broker, login, deadline.left()).authenticates());
      }
    }
    return List.of();
  }
}
