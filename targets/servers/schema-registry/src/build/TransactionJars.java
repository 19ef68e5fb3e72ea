import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;

/**
 * Makes the jars of the registry's transaction manager, in place of those with the LGPL. The
 * arguments are the folder of the nested jars, the sources of the SPI, and the build folder.
 *
 * <p>Narayana has the Apache License from version 7 on. That version refers to {@code
 * jakarta.transaction} and the registry to {@code javax.transaction}, so the names are changed. All
 * releases of {@code jboss-transaction-spi} have the LGPL, so Slipway declares the few types of it
 * that a local transaction loads.
 */
class TransactionJars {
  private static final int UTF8 = 1;
  private static final int LONG = 5;
  private static final int DOUBLE = 6;

  public static void main(String[] args) throws IOException {
    Path bundle = Path.of(args[0]);
    Path original = files(bundle).stream()
        .filter(jar -> jar.getFileName().toString().startsWith("org.jboss.narayana.jta.")).findFirst().orElseThrow();
    Path narayana = bundle.resolve("modified-" + original.getFileName());
    write(narayana, withJavaxNames(original));
    Files.delete(original);
    Path classes = Files.createTempDirectory(Path.of(args[2]), "transaction-spi");
    write(bundle.resolve("slipway-transaction-spi.jar"), compiled(Path.of(args[1]), narayana, classes));
  }

  private static Map<String, byte[]> compiled(Path sources, Path classPath, Path classes) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("--release", "17", "-proc:none", "-cp", classPath.toString(), "-d", classes.toString()));
    files(sources).forEach(source -> arguments.add(source.toString()));
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)) != 0) {
      throw new IOException(sources + ": errors (expected: sources that compile)");
    }
    Map<String, byte[]> contents = new TreeMap<>();
    for (Path file : files(classes)) {
      contents.put(classes.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
    }
    return contents;
  }

  private static Map<String, byte[]> withJavaxNames(Path jar) throws IOException {
    Map<String, byte[]> contents = new TreeMap<>();
    try (ZipInputStream in = new ZipInputStream(Files.newInputStream(jar))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        contents.put(entry.getName(), entry.getName().endsWith(".class") ? renamed(in.readAllBytes()) : in.readAllBytes());
      }
    }
    return contents;
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }

  private static void write(Path jar, Map<String, byte[]> contents) throws IOException {
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
      for (Map.Entry<String, byte[]> file : contents.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
        out.putNextEntry(entry);
        out.write(file.getValue());
      }
    }
  }

  /** Returns a class file with other texts in its constant pool, where all names are (JVMS 4.4). */
  private static byte[] renamed(byte[] classFile) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(classFile));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeLong(in.readLong()); // the magic number and the version
    int count = in.readUnsignedShort();
    out.writeShort(count);
    for (int index = 1; index < count; index++) {
      int tag = in.readUnsignedByte();
      out.writeByte(tag);
      if (tag == UTF8) {
        out.writeUTF(in.readUTF().replace("jakarta/", "javax/").replace("jakarta.", "javax."));
      } else {
        out.write(in.readNBytes(size(tag)));
      }
      if (tag == LONG || tag == DOUBLE) {
        index++;
      }
    }
    in.transferTo(out);
    return bytes.toByteArray();
  }

  private static int size(int tag) throws IOException {
    return switch (tag) {
      case 7, 8, 16, 19, 20 -> 2;
      case 15 -> 3;
      case 3, 4, 9, 10, 11, 12, 17, 18 -> 4;
      case LONG, DOUBLE -> 8;
      default -> throw new IOException("tag of a constant: " + tag + " (expected: one of Java 17)");
    };
  }
}
