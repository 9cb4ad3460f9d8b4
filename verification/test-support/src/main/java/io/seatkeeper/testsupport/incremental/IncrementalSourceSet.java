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

  static final class CompilationException extends Exception {
    private static final long serialVersionUID = 1;
    private final List<String> errors;

    CompilationException(List<String> errors) {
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
   * @param usedAbis the ABIs of the classes that these sources may use
   * @param fingerprint identifies the compiler and libraries; a change recompiles everything
   */
  CompileResult compile(Map<String, ClassAbi> usedAbis, String fingerprint)
      throws IOException, CompilationException {
    CompiledSources previous = CompiledSources.read(stateFile());
    Map<String, String> stamps = sourceStamps();
    boolean all = !previous.libraries().equals(fingerprint);
    if (!all) {
      Run run = new Run(previous, stamps, usedAbis);
      try {
        return run.compileChanged(fingerprint);
      } catch (StaleClassesException _) {
        // The compiler met classes that are gone: only all sources together tell what is wrong.
      }
    }
    return new Run(CompiledSources.NONE, stamps, usedAbis).compileAll(fingerprint);
  }

  /** The ABIs of the classes, and the number of sources compiled. */
  record CompileResult(Map<String, ClassAbi> abis, int sources) {}

  private static final class StaleClassesException extends Exception {
    private static final long serialVersionUID = 1;
  }

  private Path stateFile() {
    return work.resolve("compiled");
  }

  private Map<String, String> sourceStamps() throws IOException {
    Map<String, String> stamps = new TreeMap<>();
    for (Path root : roots) {
      if (!Files.isDirectory(root)) {
        continue;
      }
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
          BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
          stamps.put(file.toString(), now.lastModifiedTime().toInstant() + " " + now.size());
        }
      }
    }
    return stamps;
  }

  /** One run over the sources. The folder's classes stay as they are until all is compiled. */
  private final class Run {
    private final CompiledSources previous;
    private final Map<String, String> stamps;
    private final Map<String, ClassAbi> used;
    private final JavaCompilation compilation =
        new JavaCompilation(
            classes, work.resolve("new-classes"), work.resolve("new-sources"), libraries);
    private final Map<String, Source> sources;
    private final Map<String, ClassAbi> abis;
    private final Set<String> old = new HashSet<>();
    private final Set<String> done = new HashSet<>();

    Run(CompiledSources previous, Map<String, String> stamps, Map<String, ClassAbi> used)
        throws IOException {
      this.previous = previous;
      this.stamps = stamps;
      this.used = used;
      sources = new TreeMap<>(previous.sources());
      abis = new HashMap<>(previous.faces());
      deleteRecursively(compilation.output());
    }

    CompileResult compileAll(String fingerprint) throws IOException, CompilationException {
      try (Stream<Path> files = Files.exists(classes) ? Files.walk(classes) : Stream.empty()) {
        files
            .filter(file -> file.toString().endsWith(".class"))
            .forEach(file -> old.add(JavaCompilation.className(classes, file)));
      }
      try {
        compile(new TreeSet<>(stamps.keySet()));
      } catch (StaleClassesException e) {
        throw new IllegalStateException("no old classes are shown", e);
      }
      return finish(fingerprint);
    }

    CompileResult compileChanged(String fingerprint)
        throws IOException, CompilationException, StaleClassesException {
      AbiChanges changes = new AbiChanges();
      changes.compare(previous.used(), used);
      Set<String> round = new TreeSet<>();
      for (Map.Entry<String, String> source : stamps.entrySet()) {
        Source before = previous.sources().get(source.getKey());
        if (before == null) {
          changes.addTypeName(nameOf(source.getKey()));
        }
        if (before == null || !before.stamp().equals(source.getValue())) {
          round.add(source.getKey());
        }
      }
      Map<String, ClassAbi> left = new HashMap<>(abis);
      for (String source : previous.sources().keySet()) {
        if (!stamps.containsKey(source) && !source.equals(JavaCompilation.PROCESSORS)) {
          Set<String> oldClasses = classesOf(source);
          old.addAll(oldClasses);
          left.keySet().removeAll(oldClasses);
          sources.remove(source);
        }
      }
      changes.compare(abis, left);
      abis.keySet().retainAll(left.keySet());
      round.addAll(affectedSources(changes, round));
      boolean isSame = round.isEmpty() && old.isEmpty() && changes.isEmpty();
      while (!round.isEmpty()) {
        AbiChanges next = compile(round);
        round = affectedSources(next, round);
      }
      return isSame && previous.used().equals(used)
          ? new CompileResult(abis, 0)
          : finish(fingerprint);
    }

    private Set<String> classesOf(String source) {
      Source entry = sources.get(source);
      return entry == null ? Set.of() : entry.classes();
    }

    /** Compiles sources together, and returns their ABI changes. */
    private AbiChanges compile(Set<String> round)
        throws IOException, CompilationException, StaleClassesException {
      boolean processed = false;
      for (String source : round) {
        Source before = sources.get(source);
        processed |= (before != null && before.processed()) || usesAnnotationProcessor(source);
      }
      Set<String> together = new TreeSet<>(round);
      if (processed) {
        // The processors also write what names all that they have read.
        together.addAll(annotatedSources());
        old.addAll(classesOf(JavaCompilation.PROCESSORS));
      }
      together.forEach(source -> old.addAll(classesOf(source)));
      JavaCompilation.Result result =
          compilation.compile(together.stream().map(Path::of).toList(), old, processed);
      if (!result.errors().isEmpty()) {
        if (result.oldClasses() && !previous.sources().isEmpty()) {
          throw new StaleClassesException();
        }
        throw new CompilationException(result.errors());
      }
      if (processed) {
        together.add(JavaCompilation.PROCESSORS);
      }
      done.addAll(together);
      round.addAll(together);
      return recordClasses(together, result.classes(), processed);
    }

    /** Records the classes of each source, and returns their ABI changes. */
    private AbiChanges recordClasses(
        Set<String> together, Map<String, Set<String>> classes, boolean processed)
        throws IOException {
      Map<String, ClassAbi> before = new HashMap<>();
      Map<String, ClassAbi> after = new HashMap<>();
      for (String source : together) {
        for (String type : classesOf(source)) {
          ClassAbi abi = abis.remove(type);
          if (abi != null) {
            before.put(type, abi);
          }
        }
        Set<String> became = classes.getOrDefault(source, Set.of());
        for (String type : became) {
          if (!LOCAL.matcher(type).find()) {
            after.put(type, ClassAbi.of(Files.readAllBytes(classFile(compilation.output(), type))));
          }
        }
        boolean isSource = !source.equals(JavaCompilation.PROCESSORS);
        sources.put(
            source,
            new Source(
                stamps.getOrDefault(source, ""),
                isSource && processed && usesAnnotationProcessor(source),
                Set.copyOf(became)));
      }
      abis.putAll(after);
      AbiChanges changes = new AbiChanges();
      changes.compare(before, after);
      return changes;
    }

    /** The sources that changes may concern, but for those that were compiled with them. */
    private Set<String> affectedSources(AbiChanges changes, Set<String> except) throws IOException {
      Set<String> result = new TreeSet<>();
      if (changes.isEmpty()) {
        return result;
      }
      changes.addSubtypes(List.of(used, abis));
      for (String source : sources.keySet()) {
        if (except.contains(source)) {
          continue;
        }
        if (source.equals(JavaCompilation.PROCESSORS)) {
          if (changes.affectsAll() || affectsClass(changes, source)) {
            result.addAll(annotatedSources());
          }
        } else if (changes.affectsAll()
            || changes.affectsSource(read(source))
            || affectsClass(changes, source)) {
          result.add(source);
        }
      }
      result.removeAll(except);
      return result;
    }

    private boolean affectsClass(AbiChanges changes, String source) throws IOException {
      for (String type : classesOf(source)) {
        Path classFile = classFile(compilation.output(), type);
        Path file = Files.exists(classFile) ? classFile : classFile(classes, type);
        if (changes.affectsClass(new String(Files.readAllBytes(file), ISO_8859_1))) {
          return true;
        }
      }
      return false;
    }

    private Set<String> annotatedSources() throws IOException {
      Set<String> result = new TreeSet<>();
      for (String source : stamps.keySet()) {
        if (usesAnnotationProcessor(source)) {
          result.add(source);
        }
      }
      return result;
    }

    /**
     * Moves the new classes into place. Without the state file, the next run compiles everything.
     */
    private CompileResult finish(String fingerprint) throws IOException {
      Files.deleteIfExists(stateFile());
      for (String type : old) {
        Files.deleteIfExists(classFile(classes, type));
      }
      Path from = compilation.output();
      if (Files.exists(from)) {
        List<Path> files;
        try (Stream<Path> paths = Files.walk(from)) {
          files = paths.filter(Files::isRegularFile).toList();
        }
        for (Path file : files) {
          Path to = classes.resolve(from.relativize(file).toString());
          Files.createDirectories(to.resolveSibling("."));
          Files.move(file, to, StandardCopyOption.REPLACE_EXISTING);
        }
      }
      new CompiledSources(fingerprint, sources, abis, used).write(stateFile());
      done.remove(JavaCompilation.PROCESSORS);
      return new CompileResult(abis, done.size());
    }
  }

  private static boolean usesAnnotationProcessor(String source) throws IOException {
    return PROCESSED.matcher(read(source)).find();
  }

  private static String read(String source) throws IOException {
    return Files.readString(Path.of(source), UTF_8);
  }

  private static String nameOf(String source) {
    String file = source.substring(source.lastIndexOf(File.separatorChar) + 1);
    return file.substring(0, file.length() - ".java".length());
  }

  private static Path classFile(Path folder, String type) {
    return folder.resolve(type + ".class");
  }

  private static void deleteRecursively(Path folder) throws IOException {
    if (Files.exists(folder)) {
      List<Path> files;
      try (Stream<Path> paths = Files.walk(folder)) {
        files = paths.toList();
      }
      for (Path file : files.reversed()) {
        Files.delete(file);
      }
    }
  }
}
