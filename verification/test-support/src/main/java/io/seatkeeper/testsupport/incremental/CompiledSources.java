package io.seatkeeper.testsupport.incremental;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;

/**
 * A record of the sources from which a directory's classes were compiled.
 *
 * @param libraries what else they were compiled with
 * @param sources each source, as it was, by its path
 * @param faces what others see of each class, by its name
 * @param used the same of the classes that the sources may use
 */
record CompiledSources(
    String libraries,
    Map<String, Source> sources,
    Map<String, ClassAbi> faces,
    Map<String, ClassAbi> used)
    implements Serializable {
  static final CompiledSources NONE = new CompiledSources("", Map.of(), Map.of(), Map.of());

  /**
   * @param stamp its time and its length
   * @param processed whether annotation processors read it
   * @param classes the names of the classes that it became
   */
  record Source(String stamp, boolean processed, Set<String> classes) implements Serializable {}

  /** Returns {@link #NONE} if the file is missing, outdated or incomplete. */
  static CompiledSources read(Path file) {
    if (!Files.exists(file)) {
      return NONE;
    }
    try (ObjectInputStream in = new ObjectInputStream(Files.newInputStream(file))) {
      return (CompiledSources) in.readObject();
    } catch (IOException | ClassNotFoundException | ClassCastException _) {
      return NONE;
    }
  }

  void write(Path file) throws IOException {
    try (ObjectOutputStream out = new ObjectOutputStream(Files.newOutputStream(file))) {
      out.writeObject(this);
    }
  }
}
