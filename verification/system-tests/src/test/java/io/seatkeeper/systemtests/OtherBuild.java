package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;

/** Builds of the program that are told from this one: each a jar that comes before its classes. */
final class OtherBuild {
  private static final String BUILD = "io/seatkeeper/replication/build.properties";
  private static final String MAIN = "io/seatkeeper/server/Main.class";

  private OtherBuild() {}

  /** This program under another version, which knows feature versions up to one. */
  static Path saying(Path jar, String version, int featureVersion) throws IOException {
    String properties = "version=" + version + "\nbehaviour=" + featureVersion + "\n";
    return write(jar, Map.of(BUILD, properties.getBytes(UTF_8)));
  }

  /** A program that says which it is, and ends whatever else it is asked to do. */
  static Path thatNeverServes(Path jar) throws IOException {
    Path folder = Files.createDirectories(jar.resolveSibling("broken"));
    Path source = folder.resolve("Main.java");
    Files.writeString(
        source,
        """
        package io.seatkeeper.server;
        public final class Main {
          public static void main(String[] arguments) {
            if (arguments[0].equals("--version")) {
              System.out.println("seatkeeper 9.9");
              return;
            }
            System.err.println("seatkeeper: this build cannot serve");
            System.exit(3);
          }
        }
        """);
    int failed =
        ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, "-d", folder.toString(), source.toString());
    assertThat(failed).isZero();
    return write(jar, Map.of(MAIN, Files.readAllBytes(folder.resolve(MAIN))));
  }

  private static Path write(Path jar, Map<String, byte[]> own) throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.CLASS_PATH, classPath());
    Files.createDirectories(Objects.requireNonNull(jar.getParent()));
    try (OutputStream file = Files.newOutputStream(jar);
        JarOutputStream out = new JarOutputStream(file, manifest)) {
      for (Map.Entry<String, byte[]> entry : new LinkedHashMap<>(own).entrySet()) {
        out.putNextEntry(new ZipEntry(entry.getKey()));
        out.write(entry.getValue());
        out.closeEntry();
      }
    }
    return jar;
  }

  private static String classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
        .map(entry -> Path.of(entry).toUri().toString())
        .collect(Collectors.joining(" "));
  }
}
