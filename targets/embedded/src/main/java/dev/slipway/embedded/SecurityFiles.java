package dev.slipway.embedded;

import dev.slipway.core.internal.security.CredentialIssuer;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.embedded.internal.folder.DiskSpace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files with the credentials of a secured cluster. All are issued again at each start. */
record SecurityFiles(SecurityPlan plan) {
  private static final String ADMIN_SETTINGS = "admin.properties";
  private static final String PRINCIPALS = "principals";
  private static final String CREDENTIALS = "*.pem,*.crt,*.password,*.token,*.json";
  private static final String TEMPORARY = ".tmp";

  /**
   * Writes the files of a cluster, if it is secured.
   *
   * @param root the folder of the cluster, which may have the files of an earlier one
   */
  static void write(ClusterPlan cluster, Path root) throws IOException {
    // Child JVMs use TLS if this file exists.
    Files.deleteIfExists(root.resolve("tls").resolve(ADMIN_SETTINGS));
    Optional<SecurityPlan> plan = SecurityPlan.of(cluster);
    if (plan.isPresent()) {
      new SecurityFiles(plan.get()).create();
    }
  }

  /** Returns the files that {@link #write} would delete from a folder that it hasn't written. */
  static List<Path> ofOthers(ClusterSpec spec, Path root) throws IOException {
    Path folder = root.resolve("tls");
    List<Path> found = new ArrayList<>();
    if (Files.isDirectory(folder) && Files.notExists(folder.resolve(PRINCIPALS))) {
      try (DirectoryStream<Path> files =
          Files.newDirectoryStream(
              folder,
              spec.security().isPresent()
                  ? "{" + CREDENTIALS + "," + ADMIN_SETTINGS + "}"
                  : ADMIN_SETTINGS)) {
        files.forEach(found::add);
      }
    }
    return found;
  }

  private void create() throws IOException {
    Path folder = Files.createDirectories(folder());
    if (FileSystems.getDefault().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }
    Set<String> principals = new TreeSet<>(principals());
    principals.addAll(SharedPermissions.managed(plan));
    storePrincipals(principals);
    for (String file : read().files().keySet()) {
      if (!file.equals(PRINCIPALS)) {
        Files.delete(folder.resolve(file));
      }
    }
    store(issue(Credentials.NONE));
    if (plan.accepts(Authentication.SERVICE_ACCOUNT_TOKEN) || plan.accepts(Authentication.OAUTH)) {
      store(TokenIssuer.issue(plan));
    }
    Properties admin = new Properties();
    admin.putAll(plan.cluster().interBrokerListener().security().clientSettings());
    try (Writer file = Files.newBufferedWriter(folder.resolve(ADMIN_SETTINGS))) {
      admin.store(file, null);
    }
  }

  /** Returns the credentials with new certificates for listeners and users. */
  Credentials issue(Credentials existing) {
    return issue(existing, Instant.MAX);
  }

  /** Returns the credentials of some users: the stored ones that are valid, and else new ones. */
  Credentials issueFor(Set<String> users) {
    Map<String, String> files = new HashMap<>(issue(read(), Instant.now()).files());
    files.keySet().retainAll(filesOf(users));
    return new Credentials(files);
  }

  /** Deletes the credentials of some users. */
  void delete(Set<String> users) throws IOException {
    for (String file : filesOf(users)) {
      Files.deleteIfExists(folder().resolve(file));
    }
  }

  private static Set<String> filesOf(Set<String> users) {
    return users.stream()
        .flatMap(user ->
            Stream.of(Credentials.CERTIFICATE, Credentials.PASSWORD, Credentials.TOKEN)
                .map(user::concat))
        .collect(Collectors.toSet());
  }

  private Credentials issue(Credentials existing, Instant now) {
    Credentials issued =
        new CredentialIssuer(plan, existing, now)
            .run(
                listener ->
                    Stream.concat(
                            plan.spec().listener(listener.name()).hosts().stream(),
                            plan.cluster().brokers().stream()
                                .flatMap(broker ->
                                    broker
                                        .listener(listener.kafkaName())
                                        .advertised()
                                        .hostWhenKnown()
                                        .stream()))
                        .collect(Collectors.toSet()),
                listener -> Optional.empty());
    return plan.accepts(Authentication.EXTERNAL_TLS)
        ? issued.with(SubstituteCa.files(plan, existing, issued))
        : issued;
  }

  /** Returns the principals that a specification has had, and whose ACLs may still exist. */
  Set<String> principals() {
    return read().find(PRINCIPALS).orElse("").lines().collect(Collectors.toSet());
  }

  void storePrincipals(Set<String> principals) {
    store(new Credentials(Map.of(PRINCIPALS, String.join("\n", principals))));
  }

  Credentials read() {
    Map<String, String> texts = new HashMap<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(folder(), "{" + CREDENTIALS + "," + PRINCIPALS + "}")) {
      for (Path file : files) {
        texts.put(file.getFileName().toString(), Files.readString(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The certificates and passwords in "
              + folder()
              + " can't be read. The cluster may have been closed already.",
          e);
    }
    return new Credentials(texts);
  }

  /** Replaces the files that differ, each in one step, since brokers and clients may read them. */
  void store(Credentials credentials) {
    Map<String, String> changed = new HashMap<>(credentials.files());
    changed.entrySet().removeAll(read().files().entrySet());
    try {
      for (Map.Entry<String, String> file : changed.entrySet()) {
        Files.move(
            Files.writeString(Files.createTempFile(folder(), "new", TEMPORARY), file.getValue()),
            folder().resolve(file.getKey()),
            StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The certificates and passwords can't be written to "
              + folder()
              + ": "
              + DiskSpace.explain(e, folder()),
          e);
    }
  }

  private Path folder() {
    return Path.of(plan.folder());
  }
}
