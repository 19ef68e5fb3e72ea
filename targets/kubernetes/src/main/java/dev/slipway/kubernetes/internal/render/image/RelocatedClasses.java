package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.classfile.ConstantPool;
import dev.slipway.core.internal.text.ClassNames;
import java.io.IOException;

/**
 * Restores the names of the broker's libraries in the agent's class files, which a shaded jar may
 * have relocated.
 */
final class RelocatedClasses {
  private RelocatedClasses() {}

  /** Returns the same bytes if nothing was relocated. */
  static byte[] restore(byte[] classFile) throws IOException {
    // A relocation rewrites these constants as it rewrites the class file.
    return ConstantPool.replaceTexts(
        classFile,
        text ->
            text.replace("org/apache/kafka/", path("kafka"))
                .replace("org/apache/log4j/", path("log4j"))
                .replace("org/jose4j/", String.join("/", "org", "jose4j", "")));
  }

  private static String path(String project) {
    return ClassNames.apache(project, "").replace('.', '/');
  }
}
