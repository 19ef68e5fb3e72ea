package dev.slipway.node.internal.warm;

import dev.slipway.core.internal.time.Deadline;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The ports of a reused cluster, which each of its runs gets in turn. */
final class Address {
  private final String name;
  private final Instant since = Instant.now();
  private final PortPlaceholders ports;
  private Path folder;
  private Optional<Session> user;
  private Deadline expiry = Deadline.never();

  Address(String name, PortPlaceholders ports, Path folder, Session user) {
    this.name = name;
    this.ports = ports;
    this.folder = folder;
    this.user = Optional.of(user);
  }

  PortPlaceholders ports() {
    return ports;
  }

  Optional<Session> user() {
    return user;
  }

  void use(Session next) {
    user = Optional.of(next);
  }

  void free(Duration idleTimeout) {
    user = Optional.empty();
    expiry = Deadline.exact(idleTimeout);
  }

  boolean hasExpired() {
    return user.isEmpty() && expiry.passed();
  }

  /** Records the folder of the present cluster. */
  void setFolder(Path present) {
    folder = present;
  }

  /** Returns the name, the start, the number of users and the folder. */
  List<String> report() {
    return List.of(name, since.toString(), user.isPresent() ? "1" : "0", folder.toString());
  }
}
