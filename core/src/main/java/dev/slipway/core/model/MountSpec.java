package dev.slipway.core.model;

import dev.slipway.core.internal.builder.CheckReturnValue;

/**
 * A further volume, which the server's container can read in a folder.
 *
 * @param path the absolute path of the folder
 * @param kind the kind of volume
 * @param source the name of the object in the namespace of the pods, or the reference of the image
 * @param plugins whether the jars in the folder are on the class path of the server
 */
public record MountSpec(
    @Format(TextFormat.FREE_TEXT) String path,
    Kind kind,
    @Format(TextFormat.FREE_TEXT) String source,
    boolean plugins) {
  /** Rejects blank texts, and removes a slash at the end of the path. */
  public MountSpec {
    path =
        TextFormat.FILE_PATH
            .normalize(Require.text("mount path", path))
            .replaceFirst("(?<=.)/$", "");
    source = TextFormat.OBJECT_NAME.normalize(Require.text("mount source", source));
  }

  /** Returns a folder with a file for each key of a Secret. */
  public static MountSpec secret(String secret, String path) {
    return new MountSpec(path, Kind.SECRET, secret, false);
  }

  /** Returns a folder with a file for each key of a ConfigMap. */
  public static MountSpec configMap(String configMap, String path) {
    return new MountSpec(path, Kind.CONFIG_MAP, configMap, false);
  }

  /**
   * Returns a folder with the files of a PersistentVolumeClaim, which all pods must be able to
   * mount.
   */
  public static MountSpec claim(String claim, String path) {
    return new MountSpec(path, Kind.CLAIM, claim, false);
  }

  /**
   * Returns a folder with the files of an image. The Kubernetes cluster must support image volumes.
   *
   * @see <a href="https://kubernetes.io/docs/concepts/storage/volumes/#image">Kubernetes: image
   *     volumes</a>
   */
  public static MountSpec image(String image, String path) {
    return new MountSpec(path, Kind.IMAGE, image, false);
  }

  /** Returns a copy whose jars are on the class path of the server. */
  @CheckReturnValue
  public MountSpec asPlugins() {
    return new MountSpec(path, kind, source, true);
  }

  /** The kinds of volumes. */
  public enum Kind {
    /** A Secret. */
    SECRET,
    /** A ConfigMap. */
    CONFIG_MAP,
    /** A PersistentVolumeClaim. */
    CLAIM,
    /** A container image. */
    IMAGE
  }
}
