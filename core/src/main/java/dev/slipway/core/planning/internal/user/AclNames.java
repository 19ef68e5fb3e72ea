package dev.slipway.core.planning.internal.user;

import java.util.regex.Pattern;

/** The names of resources in ACLs. */
public final class AclNames {
  private static final Pattern NO_ZNODE =
      Pattern.compile("^\\.\\.?$|[/\\p{Cc}\\x{d800}-\\x{f8ff}\\x{fff0}-\\x{10ffff}]");

  private AclNames() {}

  /** Checks whether ZooKeeper can store a name, which becomes the last part of a path. */
  public static boolean fitsZooKeeper(String name) {
    return !NO_ZNODE.matcher(name).find();
  }
}
