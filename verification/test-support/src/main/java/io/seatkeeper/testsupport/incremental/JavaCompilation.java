package io.seatkeeper.testsupport.incremental;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Compiles some of a directory's sources against the compiled classes of the rest.
 *
 * @param classes the folder's classes, which stay as they are
 * @param output where the new classes go
 * @param generated where annotation processors write sources
 * @param libraries what else the sources use
 */
record JavaCompilation(Path classes, Path output, Path generated, List<Path> libraries) {
  /** The source of classes that an annotation processor wrote. */
  static final String PROCESSORS = "";

  /** The compiler found classes that belong to sources which have changed since. */
  private static final Set<String> OLD_CLASSES =
      Set.of("compiler.err.cant.access", "compiler.err.cant.inherit.from.sealed");

  /**
   * The compiler's output.
   *
   * @param classes the names of the new classes, by source
   * @param oldClasses whether stale classes, rather than sources, caused the errors
   */
  record Result(Map<String, Set<String>> classes, List<String> errors, boolean oldClasses) {}

  /**
   * @param hiddenClasses the classes whose sources are compiled now, or are gone
   */
  Result compile(Collection<Path> sources, Set<String> hiddenClasses, boolean processed)
      throws IOException {
    Files.createDirectories(output);
    Files.createDirectories(generated);
    Files.createDirectories(classes);
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    Map<String, Set<String>> became = new TreeMap<>();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(diagnostics, Locale.ROOT, UTF_8)) {
      files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(output));
      files.setLocationFromPaths(StandardLocation.SOURCE_OUTPUT, List.of(generated));
      files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
      files.setLocationFromPaths(
          StandardLocation.CLASS_PATH,
          Stream.concat(Stream.of(output, classes), libraries.stream()).toList());
      List<String> options =
          List.of(
              "-g",
              "-parameters",
              "-Xlint:none",
              "-implicit:none",
              "-XDcompilePolicy=simple",
              "-Xmaxerrs",
              "1000",
              processed ? "-proc:full" : "-proc:none");
      Iterable<? extends JavaFileObject> units = files.getJavaFileObjectsFromPaths(sources);
      boolean right =
          compiler
              .getTask(
                  null,
                  new CurrentFiles(files, hiddenClasses, became),
                  diagnostics,
                  options,
                  null,
                  units)
              .call();
      List<Diagnostic<? extends JavaFileObject>> errors =
          diagnostics.getDiagnostics().stream()
              .filter(diagnostic -> diagnostic.getKind() == Diagnostic.Kind.ERROR)
              .toList();
      List<String> messages = new ArrayList<>(errors.stream().map(Object::toString).toList());
      if (!right && messages.isEmpty()) {
        messages.add("the compiler stopped without a reason");
      }
      return new Result(
          became, messages, errors.stream().anyMatch(one -> OLD_CLASSES.contains(one.getCode())));
    }
  }

  /** Shows the compiler no class that is out of date, and notes where new ones come from. */
  private final class CurrentFiles extends ForwardingJavaFileManager<StandardJavaFileManager> {
    private final Set<String> hidden;
    private final Map<String, Set<String>> became;

    CurrentFiles(
        StandardJavaFileManager files, Set<String> hidden, Map<String, Set<String>> became) {
      super(files);
      this.hidden = hidden;
      this.became = became;
    }

    @Override
    public Iterable<JavaFileObject> list(
        Location location, String packageName, Set<JavaFileObject.Kind> kinds, boolean recurse)
        throws IOException {
      Iterable<JavaFileObject> allFiles = super.list(location, packageName, kinds, recurse);
      if (location != StandardLocation.CLASS_PATH || hidden.isEmpty()) {
        return allFiles;
      }
      List<JavaFileObject> visibleFiles = new ArrayList<>();
      for (JavaFileObject file : allFiles) {
        if (!isHidden(file)) {
          visibleFiles.add(file);
        }
      }
      return visibleFiles;
    }

    private boolean isHidden(JavaFileObject file) {
      if (file.getKind() != JavaFileObject.Kind.CLASS || !"file".equals(file.toUri().getScheme())) {
        return false;
      }
      Path path = fileManager.asPath(file);
      return path.startsWith(classes) && hidden.contains(className(classes, path));
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        Location location, String className, JavaFileObject.Kind kind, FileObject sibling)
        throws IOException {
      if (kind == JavaFileObject.Kind.CLASS) {
        Path source = fileManager.asPath(sibling);
        became
            .computeIfAbsent(
                source.startsWith(generated) ? PROCESSORS : source.toString(), _ -> new TreeSet<>())
            .add(className.replace('.', '/'));
      }
      return super.getJavaFileForOutput(location, className, kind, sibling);
    }
  }

  /** The name of a class, as class files write it. */
  static String className(Path folder, Path file) {
    String path = folder.relativize(file).toString().replace(File.separatorChar, '/');
    return path.substring(0, path.length() - ".class".length());
  }
}
