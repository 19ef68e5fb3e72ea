package dev.slipway.kubernetes.internal.render.image;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Reads and replaces the texts of a class file, which include the names of the classes that it
 * uses.
 *
 * @see <a href="https://docs.oracle.com/javase/specs/jvms/se17/html/jvms-4.html#jvms-4.4">The
 *     constant pool</a>
 */
final class ConstantPool {
  private static final int MAGIC_AND_VERSION = 8;
  private static final int UTF8 = 1;

  private ConstantPool() {}

  static List<String> texts(byte[] classFile) throws IOException {
    List<String> texts = new ArrayList<>();
    replaceTexts(
        classFile,
        text -> {
          texts.add(text);
          return text;
        });
    return texts;
  }

  static byte[] replaceTexts(byte[] classFile, UnaryOperator<String> replacement)
      throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.write(in.readNBytes(MAGIC_AND_VERSION));
    int count = in.readUnsignedShort();
    out.writeShort(count);
    int index = 1;
    while (index < count) {
      int tag = in.readUnsignedByte();
      out.writeByte(tag);
      if (tag == UTF8) {
        out.writeUTF(replacement.apply(in.readUTF()));
        index++;
      } else {
        out.write(in.readNBytes(size(tag)));
        index += size(tag) == Long.BYTES ? 2 : 1;
      }
    }
    in.transferTo(out);
    return bytes.toByteArray();
  }

  private static int size(int tag) throws IOException {
    return switch (tag) {
      case 7, 8, 16 -> 2; // class, string, method type
      case 15 -> 3; // method handle
      case 3, 4, 9, 10, 11, 12, 17, 18 -> 4; // int, float, pairs of indexes
      case 5, 6 -> 8; // long, double
      default ->
          throw new IOException(
              "A class of Slipway's Java agent has the unknown constant pool tag " + tag + ".");
    };
  }
}
