package dev.slipway.core.internal.user;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ClusterPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The certificate of a user that was removed, or no longer has one. Brokers check no revocation
 * list, so it fits each later user of that name.
 *
 * @param user the name of the user, or {@link #ANY_USER}
 * @param caGeneration the generation of the CA that has issued the certificate
 */
public record RemovedCertificate(String user, int caGeneration, Instant expiry) {
  /** Stands for the users whose names didn't fit into the record. */
  public static final String ANY_USER = "*";

  /** The number of names up to which the record of a cluster takes less than 160 KiB. */
  static final int MAX_NAMES = 2_000;

  /** The validity that is assumed for a certificate that can't be read. */
  private static final Duration MAX_VALIDITY = Duration.ofDays(365);

  private static final Pattern WORD = Pattern.compile("(.+)/(\\d{1,9})/(\\d{1,12})");

  /** Parses a {@link #word()}; empty if it has another form. */
  public static Optional<RemovedCertificate> of(String word) {
    return Optional.of(WORD.matcher(word))
        .filter(Matcher::matches)
        .map(parts ->
            new RemovedCertificate(
                parts.group(1),
                Integer.parseInt(parts.group(2)),
                Instant.ofEpochSecond(Long.parseLong(parts.group(3)))));
  }

  /** Returns the form in which the certificate is stored. */
  public String word() {
    return user + "/" + caGeneration + "/" + expiry.getEpochSecond();
  }

  /** Returns the users that have a certificate of the cluster's CA only in the first plan. */
  public static Set<String> usersBetween(ClusterPlan before, ClusterPlan after) {
    Set<String> users = holders(before);
    users.removeAll(holders(after));
    return users;
  }

  /** Returns the users that have a certificate of the cluster's CA. */
  private static Set<String> holders(ClusterPlan plan) {
    return UserPlan.of(plan.spec(), plan.listeners()).stream()
        .filter(user -> user.authentications().contains(Authentication.MUTUAL_TLS))
        .map(UserPlan::name)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /**
   * Returns the record of a cluster after some users have lost their certificates. It lacks those
   * that have expired, or whose CA the cluster doesn't trust. Above {@link #MAX_NAMES}, those that
   * expire first become one of {@link #ANY_USER}.
   *
   * @param trusted the generations of the CA before the change, the issuing one first
   * @param certificates returns the certificate of a user in the PEM format
   */
  public static Set<RemovedCertificate> record(
      Set<RemovedCertificate> recorded,
      List<Integer> trusted,
      Set<String> users,
      Function<String, Optional<String>> certificates,
      Instant now) {
    List<RemovedCertificate> all = new ArrayList<>(recorded);
    for (String user : users) {
      Instant expiry =
          certificates
              .apply(user)
              .flatMap(RemovedCertificate::readExpiry)
              .orElse(now.plus(MAX_VALIDITY));
      // While a CA is replaced, the user may still have a certificate of the former one.
      trusted.stream()
          .filter(generation -> generation <= trusted.get(0))
          .forEach(generation -> all.add(new RemovedCertificate(user, generation, expiry)));
    }
    List<RemovedCertificate> valid = latest(all.stream().filter(one -> one.isValid(trusted, now)));
    List<RemovedCertificate> named =
        valid.stream().filter(one -> !one.user.equals(ANY_USER)).toList();
    Set<RemovedCertificate> kept = named.stream().limit(MAX_NAMES).collect(Collectors.toSet());
    return Set.copyOf(
        latest(
            valid.stream()
                .map(one ->
                    kept.contains(one)
                        ? one
                        : new RemovedCertificate(ANY_USER, one.caGeneration, one.expiry))));
  }

  /** Returns the last certificate of each user and CA, the one that expires last first. */
  private static List<RemovedCertificate> latest(Stream<RemovedCertificate> certificates) {
    Set<String> seen = new HashSet<>();
    return certificates
        .sorted(
            Comparator.comparing(RemovedCertificate::expiry)
                .reversed()
                .thenComparing(RemovedCertificate::word))
        .filter(one -> seen.add(one.user + "/" + one.caGeneration))
        .toList();
  }

  private static Optional<Instant> readExpiry(String pem) {
    try {
      return Pem.certificates(pem).stream().findFirst().map(leaf -> leaf.getNotAfter().toInstant());
    } catch (IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  /** Returns the generations of the CA that a cluster trusts, the issuing one first. */
  public static List<Integer> trustedGenerations(ClusterPlan plan) {
    return SecurityPlan.of(plan).map(SecurityPlan::caGenerations).orElse(List.of());
  }

  /** Checks whether brokers that trust some generations of the CA accept the certificate. */
  public boolean isValid(List<Integer> trusted, Instant now) {
    return trusted.contains(caGeneration) && !now.isAfter(expiry);
  }
}
