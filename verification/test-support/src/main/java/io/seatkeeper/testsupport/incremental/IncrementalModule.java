package io.seatkeeper.testsupport.incremental;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A module, with the directories that the Maven profile {@code try} prepared for {@code ./try}. */
record IncrementalModule(String name, Path folder) {
  private static final String WORK = "target/try";
  private static final String PREPARED = WORK + "/target";

  Path classes() {
    return folder.resolve(PREPARED).resolve("classes");
  }

  Path testClasses() {
    return folder.resolve(PREPARED).resolve("test-classes");
  }

  /** Returns the class path of the module and its tests: libraries and other modules' classes. */
  List<Path> libraries() throws IOException {
    String line = Files.readString(folder.resolve(PREPARED).resolve("libraries.txt"), UTF_8);
    return Stream.of(line.strip().split(File.pathSeparator, -1))
        .filter(path -> !path.isEmpty())
        .map(Path::of)
        .toList();
  }

  IncrementalSourceSet sources() throws IOException {
    return new IncrementalSourceSet(
        List.of(
            folder.resolve("src/main/java"),
            folder.resolve(PREPARED).resolve("generated-sources/protobuf")),
        classes(),
        folder.resolve(WORK).resolve("main"),
        libraries());
  }

  IncrementalSourceSet tests() throws IOException {
    List<Path> libraries = new ArrayList<>(List.of(classes()));
    libraries.addAll(libraries());
    return new IncrementalSourceSet(
        List.of(folder.resolve("src/test/java")),
        testClasses(),
        folder.resolve(WORK).resolve("test"),
        libraries);
  }

  void copyResources() throws IOException {
    PomFile file = new PomFile(folder);
    syncFiles(file.resources(), classes(), folder.resolve(WORK).resolve("resources"));
    syncFiles(file.testResources(), testClasses(), folder.resolve(WORK).resolve("test-resources"));
  }

  /** Copies what has changed, and takes away what was copied once and is gone. */
  private static void syncFiles(Map<Path, Path> files, Path to, Path list) throws IOException {
    Set<String> staleFiles =
        new HashSet<>(Files.exists(list) ? Files.readAllLines(list, UTF_8) : List.of());
    for (Map.Entry<Path, Path> file : files.entrySet()) {
      Path copy = to.resolve(file.getKey());
      staleFiles.remove(file.getKey().toString());
      if (!Files.exists(copy)
          || Files.size(copy) != Files.size(file.getValue())
          || !Files.getLastModifiedTime(copy).equals(Files.getLastModifiedTime(file.getValue()))) {
        Files.createDirectories(copy.resolveSibling("."));
        Files.copy(
            file.getValue(),
            copy,
            StandardCopyOption.REPLACE_EXISTING,
            StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    for (String path : staleFiles) {
      Files.deleteIfExists(to.resolve(path));
    }
    Files.createDirectories(list.resolveSibling("."));
    Files.write(list, files.keySet().stream().map(Path::toString).toList(), UTF_8);
  }
}
