package dev.slipway.core.internal.classfile;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The constant pool of a class file. Its texts include the names of the classes, fields and methods
 * that the class uses.
 *
 * @see <a href="https://docs.oracle.com/javase/specs/jvms/se17/html/jvms-4.html#jvms-4.4">The
 *     constant pool</a>
 */
public final class ConstantPool {
  private static final int MAGIC_AND_VERSION = 8;
  private static final int UTF8 = 1;
  private static final int NAME_AND_TYPE = 12;

  private final Map<Integer, String> texts = new LinkedHashMap<>();
  private final List<Member> members = new ArrayList<>();

  private ConstantPool() {}

  /** Reads the constant pool of a class file. */
  public static ConstantPool of(byte[] classFile) throws IOException {
    ConstantPool pool = new ConstantPool();
    pool.read(classFile, UnaryOperator.identity(), OutputStream.nullOutputStream());
    return pool;
  }

  /** Returns a copy of a class file in which each text is replaced. */
  public static byte[] replaceTexts(byte[] classFile, UnaryOperator<String> replacement)
      throws IOException {
    ByteArrayOutputStream copy = new ByteArrayOutputStream();
    new ConstantPool().read(classFile, replacement, copy);
    return copy.toByteArray();
  }

  /** Returns all texts, in the order of the file. */
  public List<String> texts() {
    return List.copyOf(texts.values());
  }

  /** Returns each field and method that the class uses, as {@code name:type}. */
  public List<String> members() {
    return members.stream()
        .map(member -> texts.get(member.name) + ":" + texts.get(member.type))
        .toList();
  }

  private void read(byte[] classFile, UnaryOperator<String> replacement, OutputStream copy)
      throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
    DataOutputStream out = new DataOutputStream(copy);
    out.write(in.readNBytes(MAGIC_AND_VERSION));
    int count = in.readUnsignedShort();
    out.writeShort(count);
    int index = 1;
    while (index < count) {
      int tag = in.readUnsignedByte();
      out.writeByte(tag);
      switch (tag) {
        case UTF8 -> {
          String text = in.readUTF();
          texts.put(index, text);
          out.writeUTF(replacement.apply(text));
        }
        case NAME_AND_TYPE -> {
          Member member = new Member(in.readUnsignedShort(), in.readUnsignedShort());
          members.add(member);
          out.writeShort(member.name);
          out.writeShort(member.type);
        }
        default -> out.write(in.readNBytes(size(tag)));
      }
      // A long and a double take two entries.
      index += tag == 5 || tag == 6 ? 2 : 1;
    }
    in.transferTo(out);
  }

  private static int size(int tag) throws IOException {
    return switch (tag) {
      case 7, 8, 16, 19, 20 -> 2; // class, string, method type, module, package
      case 15 -> 3; // method handle
      case 3, 4, 9, 10, 11, 17, 18 -> 4; // int, float, pairs of indexes
      case 5, 6 -> 8; // long, double
      default ->
          throw new IOException("A class file has the unknown constant pool tag " + tag + ".");
    };
  }

  /** The indexes of the texts with the name and the type of a field or method. */
  private record Member(int name, int type) {}
}
