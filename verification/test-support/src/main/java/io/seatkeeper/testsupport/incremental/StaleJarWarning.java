package io.seatkeeper.testsupport.incremental;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Warns when a test needs the packaged JAR and it is missing or out of date. Few tests need it; the
 * others start the program from its classes, which are up to date.
 */
record StaleJarWarning(Path root, List<Path> modules) {
  private static final Pattern STARTED = Pattern.compile("\"(?:server|distribution)/target");

  Optional<String> warning(Path test) throws IOException {
    if (!STARTED.matcher(Files.readString(test, UTF_8)).find()) {
      return Optional.empty();
    }
    Path jar = root.resolve("server/target/seatkeeper-server.jar");
    String remedy = "; mvn package -Dmaven.test.skip -pl distribution -am makes a new one";
    if (!Files.exists(jar)) {
      return Optional.of(
          test.getFileName() + " needs " + root.relativize(jar) + ", which is not there" + remedy);
    }
    FileTime buildTime = Files.getLastModifiedTime(jar);
    for (Path module : modules) {
      Path sources = module.resolve("src/main");
      if (!Files.isDirectory(sources)) {
        continue;
      }
      try (Stream<Path> files = Files.walk(sources)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (Files.getLastModifiedTime(file).compareTo(buildTime) > 0) {
            return Optional.of(
                test.getFileName()
                    + " starts "
                    + root.relativize(jar)
                    + ", which is older than "
                    + root.relativize(file)
                    + remedy);
          }
        }
      }
    }
    return Optional.empty();
  }
}
