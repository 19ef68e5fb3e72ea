package dev.slipway.core.internal.protocol;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The response of a ZooKeeper server to the command {@code srvr}.
 *
 * @param answer the whole response; may be empty
 * @see FourLetterWord#status
 */
public record ServerStatus(String answer) {
  private static final Pattern MODE = Pattern.compile("^Mode: (\\S+)$", Pattern.MULTILINE);

  /**
   * Returns the mode of the server, such as {@code follower}; empty if it doesn't serve clients.
   */
  public Optional<String> mode() {
    Matcher mode = MODE.matcher(answer);
    return mode.find() ? Optional.of(mode.group(1)) : Optional.empty();
  }

  /**
   * Returns whether the server serves clients. A member of a quorum does so only while the quorum
   * exists.
   */
  public boolean serves() {
    return mode().isPresent();
  }

  /** Returns whether the server is the leader of a quorum. */
  public boolean leads() {
    return mode().filter("leader"::equals).isPresent();
  }

  /** Returns whether the server is a follower and has caught up with the data of its leader. */
  public boolean follows() {
    return mode().filter("follower"::equals).isPresent();
  }

  /** Returns whether the server runs without serving clients, because it has no quorum. */
  public boolean lacksQuorum() {
    return answer.contains("not currently serving");
  }
}
