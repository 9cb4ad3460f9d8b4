package io.seatkeeper.testsupport.incremental;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Incrementally compiles the modules that the given tests need, without the build's checks, and
 * runs those tests. The {@code try} script starts it after Maven has resolved the dependencies.
 */
final class IncrementalTestRunner {
  private static final int MAX_ERRORS = 10;
  private static final int USAGE = 2;
  private static final PrintStream OUT = System.out;

  private final Path root;
  private final Path work;
  private final PomFile project;
  private final Map<String, IncrementalModule> modules = new LinkedHashMap<>();

  private IncrementalTestRunner(Path root) throws IOException {
    this.root = root;
    work = root.resolve("target/try");
    project = new PomFile(root);
    for (String name : project.modules()) {
      modules.put(name, new IncrementalModule(name, root.resolve(name)));
    }
  }

  /** The project's folder, then the tests, separated by commas. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    IncrementalTestRunner testRunner =
        new IncrementalTestRunner(Path.of(arguments[0]).toRealPath());
    System.exit(testRunner.run(List.of(arguments[1].split(",", -1))));
  }

  private record TestSelection(IncrementalModule module, Path source, String method) {
    /** The class, and the method if there is one. */
    String qualifiedName() {
      Path file = module.folder().resolve("src/test/java").relativize(source);
      return file.toString().replace(File.separatorChar, '.').replaceFirst("\\.java$", "") + method;
    }
  }

  private int run(List<String> names) throws IOException, InterruptedException {
    Map<IncrementalModule, List<TestSelection>> tests = new LinkedHashMap<>();
    Map<String, List<TestSelection>> testClasses = findTestClasses();
    for (String name : names) {
      String type = name.strip().replaceFirst("#.*", "");
      List<TestSelection> matches = testClasses.get(type.substring(type.lastIndexOf('.') + 1));
      if (matches == null) {
        OUT.println("There is no test " + type + ". Close to it:");
        NameSuggestions.closestTo(type, testClasses.keySet())
            .forEach(close -> OUT.println("  " + close));
        return USAGE;
      }
      String method = name.strip().substring(type.length());
      for (TestSelection selection : matches) {
        tests
            .computeIfAbsent(selection.module(), _ -> new ArrayList<>())
            .add(new TestSelection(selection.module(), selection.source(), method));
      }
    }
    if (!compile(tests.keySet())) {
      return 1;
    }
    StaleJarWarning warning =
        new StaleJarWarning(
            root, modules.values().stream().map(IncrementalModule::folder).toList());
    boolean right = true;
    for (Map.Entry<IncrementalModule, List<TestSelection>> entry : tests.entrySet()) {
      for (TestSelection selection : entry.getValue()) {
        warning.warning(selection.source()).ifPresent(OUT::println);
      }
      right &= runTests(entry.getKey(), entry.getValue());
    }
    return right ? 0 : 1;
  }

  private Map<String, List<TestSelection>> findTestClasses() throws IOException {
    Map<String, List<TestSelection>> byName = new TreeMap<>();
    for (IncrementalModule module : modules.values()) {
      Path folder = module.folder().resolve("src/test/java");
      if (!Files.isDirectory(folder)) {
        continue;
      }
      try (Stream<Path> files = Files.walk(folder)) {
        files
            .filter(file -> file.toString().endsWith("Test.java"))
            .forEach(file ->
                byName
                    .computeIfAbsent(
                        String.valueOf(file.getFileName()).replaceFirst("\\.java$", ""),
                        _ -> new ArrayList<>())
                    .add(new TestSelection(module, file, "")));
      }
    }
    return byName;
  }

  /** Compiles the modules of some tests, and all that these use. */
  private boolean compile(Collection<IncrementalModule> testedModules) throws IOException {
    Files.createDirectories(work);
    try (FileChannel file =
            FileChannel.open(
                work.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock _ = file.lock()) {
      Set<Path> folders = new HashSet<>();
      for (IncrementalModule module : testedModules) {
        collectRequiredFolders(module.testClasses(), folders);
      }
      String fingerprint =
          Runtime.version() + " " + Files.getLastModifiedTime(work.resolve("program"));
      Map<Path, Map<String, ClassAbi>> abis = new HashMap<>();
      for (IncrementalModule module : modules.values()) {
        if (folders.contains(module.classes())) {
          module.copyResources();
          compile(module.name(), module.sources(), fingerprint, abis);
        }
        if (folders.contains(module.testClasses())) {
          compile(module.name() + " (tests)", module.tests(), fingerprint, abis);
        }
      }
      return true;
    } catch (IncrementalSourceSet.CompilationException e) {
      List<String> errors = e.errors();
      errors.stream()
          .limit(MAX_ERRORS)
          .forEach(error -> OUT.println(error.replace(root + File.separator, "")));
      OUT.println(
          errors.size() > MAX_ERRORS
              ? "Does not compile: " + errors.size() + " errors, of which these are the first."
              : "Does not compile.");
      return false;
    }
  }

  private void collectRequiredFolders(Path folder, Set<Path> folders) throws IOException {
    for (IncrementalModule module : modules.values()) {
      boolean own = folder.equals(module.classes()) || folder.equals(module.testClasses());
      if (own && folders.add(folder)) {
        folders.add(module.classes());
        for (Path library : module.libraries()) {
          collectRequiredFolders(library, folders);
        }
      }
    }
  }

  private static void compile(
      String name,
      IncrementalSourceSet folder,
      String fingerprint,
      Map<Path, Map<String, ClassAbi>> abis)
      throws IOException, IncrementalSourceSet.CompilationException {
    Map<String, ClassAbi> usedAbis = new HashMap<>();
    folder.libraries().forEach(library -> usedAbis.putAll(abis.getOrDefault(library, Map.of())));
    IncrementalSourceSet.CompileResult result =
        folder.compile(usedAbis, fingerprint + " " + folder.libraries());
    abis.put(folder.classes(), result.abis());
    if (result.sources() > 0) {
      OUT.println(
          "compiled "
              + result.sources()
              + (result.sources() == 1 ? " source of " : " sources of ")
              + name);
    }
  }

  private boolean runTests(IncrementalModule module, List<TestSelection> tests)
      throws IOException, InterruptedException {
    Path results = work.resolve("results.txt");
    Path log = work.resolve("tests.log");
    Files.deleteIfExists(results);
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(new PomFile(module.folder()).jvmOptions(project));
    command.add("-cp");
    command.add(
        Stream.of(
                Stream.of(module.testClasses(), module.classes()),
                module.libraries().stream(),
                launcherClassPath())
            .flatMap(paths -> paths)
            .map(Path::toString)
            .collect(Collectors.joining(File.pathSeparator)));
    command.add(TestProcess.class.getName());
    command.add(results.toString());
    tests.forEach(test -> command.add(test.qualifiedName()));
    Process process =
        new ProcessBuilder(command)
            .directory(module.folder().toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(process::destroy));
    int exitCode = process.waitFor();
    if (Files.exists(results)) {
      Files.readAllLines(results, UTF_8).forEach(OUT::println);
    } else {
      OUT.println("The tests' JVM ended before the tests did.");
    }
    if (exitCode != 0) {
      OUT.println("All that the tests said is in " + root.relativize(log) + ".");
    }
    return exitCode == 0;
  }

  /** Not every module has the JUnit launcher among its dependencies. */
  private Stream<Path> launcherClassPath() throws IOException {
    IncrementalModule support =
        new IncrementalModule("test-support", root.resolve("verification/test-support"));
    return Stream.concat(
        Stream.of(work.resolve("program")),
        support.libraries().stream()
            .filter(jar -> jar.toString().contains("junit-platform-launcher")));
  }
}
