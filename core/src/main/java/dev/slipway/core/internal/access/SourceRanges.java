package dev.slipway.core.internal.access;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the CIDR blocks from which load balancers admit clients. No block admits all. */
public final class SourceRanges {
  private static final Pattern CIDR =
      Pattern.compile("(?:(\\d{1,3}(?:\\.\\d{1,3}){3})|([\\p{XDigit}:]+))/(\\d{1,3})");
  private static final List<String> ALL = List.of("0.0.0.0/0", "::/0");
  private static final int IPV6_GROUPS = 8;

  private SourceRanges() {}

  /** Checks whether some blocks admit every IPv4 address or every IPv6 address. */
  public static boolean admitAll(List<String> ranges) {
    return ALL.stream().anyMatch(all -> cover(ranges, List.of(all)));
  }

  /** Checks whether some blocks certainly admit each address that others admit. */
  public static boolean cover(List<String> wider, List<String> ranges) {
    if (wider.isEmpty()) {
      return true;
    }
    List<String> prefixes = wider.stream().flatMap(range -> prefix(range).stream()).toList();
    return (ranges.isEmpty() ? ALL : ranges)
        .stream()
            .allMatch(range ->
                wider.contains(range)
                    || prefix(range).filter(bits -> isCovered(bits, prefixes)).isPresent());
  }

  /** Checks whether one block contains a prefix, or several contain both of its halves. */
  private static boolean isCovered(String prefix, List<String> blocks) {
    return blocks.stream().anyMatch(prefix::startsWith)
        || (blocks.stream().anyMatch(block -> block.startsWith(prefix))
            && isCovered(prefix + "0", blocks)
            && isCovered(prefix + "1", blocks));
  }

  /** Returns the IP version and the bits of a block's prefix; empty for an unusual notation. */
  private static Optional<String> prefix(String range) {
    Matcher cidr = CIDR.matcher(range);
    if (!cidr.matches()) {
      return Optional.empty();
    }
    String bits =
        cidr.group(1) != null
            ? "4" + bits(cidr.group(1).split("\\.", -1), 10, 8)
            : "6" + bits(groups(cidr.group(2)), 16, 16);
    int end = 1 + Integer.parseInt(cidr.group(3));
    return end <= bits.length() ? Optional.of(bits.substring(0, end)) : Optional.empty();
  }

  private static String[] groups(String ipv6) {
    long written = Stream.of(ipv6.split(":", -1)).filter(group -> !group.isEmpty()).count();
    return ipv6.replace("::", ":" + "0:".repeat((int) Math.max(0, IPV6_GROUPS - written)))
        .split(":", -1);
  }

  private static String bits(String[] groups, int radix, int width) {
    return Stream.of(groups)
        .filter(group -> !group.isEmpty())
        .map(group -> new BigInteger(group, radix).setBit(width).toString(2).substring(1))
        .collect(Collectors.joining());
  }
}
