package io.seatkeeper.testsupport.incremental;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testsupport.incremental.CompiledSources.Source;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A module's main or test sources and their compiled classes. Compiles changed sources, then the
 * sources that depend on what changed, until nothing changes.
 *
 * @param roots where the sources are
 * @param classes where the classes are, beside the resources
 * @param work for what is kept between two runs
 * @param libraries what the sources use: files, and folders that are up to date
 */
record IncrementalSourceSet(List<Path> roots, Path classes, Path work, List<Path> libraries) {
  /** Matches sources that need the modules' {@code annotationProcessorPaths}. */
  private static final Pattern PROCESSED =
      Pattern.compile("\\bio\\.avaje\\.jsonb\\b|\\borg\\.openjdk\\.jmh\\b");

  /** Classes that only the code around them can name. */
  private static final Pattern LOCAL = Pattern.compile("\\$\\d");

  static final class Refused extends Exception {
    private static final long serialVersionUID = 1;
    private final List<String> errors;

    Refused(List<String> errors) {
      super(String.join("\n", errors));
      this.errors = List.copyOf(errors);
    }

    List<String> errors() {
      return errors;
    }
  }

  /**
   * Brings the classes up to date.
   *
   * @param used the ABIs of the classes that these sources may use
   * @param made identifies the compiler and libraries; a change recompiles everything
   */
  Compiled compile(Map<String, ClassAbi> used, String made) throws IOException, Refused {
    CompiledSources kept = CompiledSources.read(keptFile());
    Map<String, String> stamps = stamps();
    boolean all = !kept.libraries().equals(made);
    if (!all) {
      Run run = new Run(kept, stamps, used);
      try {
        return run.changed(made);
      } catch (OldClasses _) {
        // The compiler met classes that are gone: only all sources together tell what is wrong.
      }
    }
    return new Run(CompiledSources.NONE, stamps, used).everything(made);
  }

  /** The ABIs of the classes, and the number of sources compiled. */
  record Compiled(Map<String, ClassAbi> faces, int sources) {}

  private static final class OldClasses extends Exception {
    private static final long serialVersionUID = 1;
  }

  private Path keptFile() {
    return work.resolve("compiled");
  }

  private Map<String, String> stamps() throws IOException {
    Map<String, String> stamps = new TreeMap<>();
    for (Path root : roots) {
      if (!Files.isDirectory(root)) {
        continue;
      }
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
          BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
          stamps.put(file.toString(), now.lastModifiedTime().toInstant() + " " + now.size());
        }
      }
    }
    return stamps;
  }

  /** One run over the sources. The folder's classes stay as they are until all is compiled. */
  private final class Run {
    private final CompiledSources kept;
    private final Map<String, String> stamps;
    private final Map<String, ClassAbi> used;
    private final JavaCompilation compilation =
        new JavaCompilation(
            classes, work.resolve("new-classes"), work.resolve("new-sources"), libraries);
    private final Map<String, Source> sources;
    private final Map<String, ClassAbi> faces;
    private final Set<String> old = new HashSet<>();
    private final Set<String> done = new HashSet<>();

    Run(CompiledSources kept, Map<String, String> stamps, Map<String, ClassAbi> used)
        throws IOException {
      this.kept = kept;
      this.stamps = stamps;
      this.used = used;
      sources = new TreeMap<>(kept.sources());
      faces = new HashMap<>(kept.faces());
      clear(compilation.made());
    }

    Compiled everything(String made) throws IOException, Refused {
      try (Stream<Path> files = Files.exists(classes) ? Files.walk(classes) : Stream.empty()) {
        files
            .filter(file -> file.toString().endsWith(".class"))
            .forEach(file -> old.add(JavaCompilation.className(classes, file)));
      }
      try {
        compile(new TreeSet<>(stamps.keySet()));
      } catch (OldClasses e) {
        throw new IllegalStateException("no old classes are shown", e);
      }
      return finish(made);
    }

    Compiled changed(String made) throws IOException, Refused, OldClasses {
      AbiChanges changes = new AbiChanges();
      changes.compare(kept.used(), used);
      Set<String> round = new TreeSet<>();
      for (Map.Entry<String, String> source : stamps.entrySet()) {
        Source before = kept.sources().get(source.getKey());
        if (before == null) {
          changes.named(nameOf(source.getKey()));
        }
        if (before == null || !before.stamp().equals(source.getValue())) {
          round.add(source.getKey());
        }
      }
      Map<String, ClassAbi> left = new HashMap<>(faces);
      for (String source : kept.sources().keySet()) {
        if (!stamps.containsKey(source) && !source.equals(JavaCompilation.PROCESSORS)) {
          Set<String> gone = classesOf(source);
          old.addAll(gone);
          left.keySet().removeAll(gone);
          sources.remove(source);
        }
      }
      changes.compare(faces, left);
      faces.keySet().retainAll(left.keySet());
      round.addAll(concerned(changes, round));
      boolean isSame = round.isEmpty() && old.isEmpty() && changes.isEmpty();
      while (!round.isEmpty()) {
        AbiChanges next = compile(round);
        round = concerned(next, round);
      }
      return isSame && kept.used().equals(used) ? new Compiled(faces, 0) : finish(made);
    }

    private Set<String> classesOf(String source) {
      Source known = sources.get(source);
      return known == null ? Set.of() : known.classes();
    }

    /** Compiles sources together, and returns their ABI changes. */
    private AbiChanges compile(Set<String> round) throws IOException, Refused, OldClasses {
      boolean processed = false;
      for (String source : round) {
        Source before = sources.get(source);
        processed |= (before != null && before.processed()) || isProcessed(source);
      }
      Set<String> together = new TreeSet<>(round);
      if (processed) {
        // The processors also write what names all that they have read.
        together.addAll(processed());
        old.addAll(classesOf(JavaCompilation.PROCESSORS));
      }
      together.forEach(source -> old.addAll(classesOf(source)));
      JavaCompilation.Result result =
          compilation.compile(together.stream().map(Path::of).toList(), old, processed);
      if (!result.errors().isEmpty()) {
        if (result.oldClasses() && !kept.sources().isEmpty()) {
          throw new OldClasses();
        }
        throw new Refused(result.errors());
      }
      if (processed) {
        together.add(JavaCompilation.PROCESSORS);
      }
      done.addAll(together);
      round.addAll(together);
      return note(together, result.classes(), processed);
    }

    /** Records the classes of each source, and returns their ABI changes. */
    private AbiChanges note(
        Set<String> together, Map<String, Set<String>> classes, boolean processed)
        throws IOException {
      Map<String, ClassAbi> before = new HashMap<>();
      Map<String, ClassAbi> after = new HashMap<>();
      for (String source : together) {
        for (String type : classesOf(source)) {
          ClassAbi abi = faces.remove(type);
          if (abi != null) {
            before.put(type, abi);
          }
        }
        Set<String> became = classes.getOrDefault(source, Set.of());
        for (String type : became) {
          if (!LOCAL.matcher(type).find()) {
            after.put(type, ClassAbi.of(Files.readAllBytes(file(compilation.made(), type))));
          }
        }
        boolean isSource = !source.equals(JavaCompilation.PROCESSORS);
        sources.put(
            source,
            new Source(
                stamps.getOrDefault(source, ""),
                isSource && processed && isProcessed(source),
                Set.copyOf(became)));
      }
      faces.putAll(after);
      AbiChanges changes = new AbiChanges();
      changes.compare(before, after);
      return changes;
    }

    /** The sources that changes may concern, but for those that were compiled with them. */
    private Set<String> concerned(AbiChanges changes, Set<String> except) throws IOException {
      Set<String> found = new TreeSet<>();
      if (changes.isEmpty()) {
        return found;
      }
      changes.spread(List.of(used, faces));
      for (String source : sources.keySet()) {
        if (except.contains(source)) {
          continue;
        }
        if (source.equals(JavaCompilation.PROCESSORS)) {
          if (changes.concernsAll() || concernsClass(changes, source)) {
            found.addAll(processed());
          }
        } else if (changes.concernsAll()
            || changes.concernsSource(read(source))
            || concernsClass(changes, source)) {
          found.add(source);
        }
      }
      found.removeAll(except);
      return found;
    }

    private boolean concernsClass(AbiChanges changes, String source) throws IOException {
      for (String type : classesOf(source)) {
        Path made = file(compilation.made(), type);
        Path file = Files.exists(made) ? made : file(classes, type);
        if (changes.concernsClass(new String(Files.readAllBytes(file), ISO_8859_1))) {
          return true;
        }
      }
      return false;
    }

    private Set<String> processed() throws IOException {
      Set<String> found = new TreeSet<>();
      for (String source : stamps.keySet()) {
        if (isProcessed(source)) {
          found.add(source);
        }
      }
      return found;
    }

    /**
     * Moves the new classes into place. Without the state file, the next run compiles everything.
     */
    private Compiled finish(String made) throws IOException {
      Files.deleteIfExists(keptFile());
      for (String type : old) {
        Files.deleteIfExists(file(classes, type));
      }
      Path from = compilation.made();
      if (Files.exists(from)) {
        List<Path> files;
        try (Stream<Path> all = Files.walk(from)) {
          files = all.filter(Files::isRegularFile).toList();
        }
        for (Path file : files) {
          Path to = classes.resolve(from.relativize(file).toString());
          Files.createDirectories(to.resolveSibling("."));
          Files.move(file, to, StandardCopyOption.REPLACE_EXISTING);
        }
      }
      new CompiledSources(made, sources, faces, used).write(keptFile());
      done.remove(JavaCompilation.PROCESSORS);
      return new Compiled(faces, done.size());
    }
  }

  private static boolean isProcessed(String source) throws IOException {
    return PROCESSED.matcher(read(source)).find();
  }

  private static String read(String source) throws IOException {
    return Files.readString(Path.of(source), UTF_8);
  }

  private static String nameOf(String source) {
    String file = source.substring(source.lastIndexOf(File.separatorChar) + 1);
    return file.substring(0, file.length() - ".java".length());
  }

  private static Path file(Path folder, String type) {
    return folder.resolve(type + ".class");
  }

  private static void clear(Path folder) throws IOException {
    if (Files.exists(folder)) {
      List<Path> files;
      try (Stream<Path> all = Files.walk(folder)) {
        files = all.toList();
      }
      for (Path file : files.reversed()) {
        Files.delete(file);
      }
    }
  }
}
