package io.seatkeeper.simulation.mutation;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * An engine with one deliberate bug, compiled from core's source with exact text replacements. Each
 * replaced text must occur exactly once. Core itself has no knowledge of mutants.
 *
 * @param name how it is asked for
 * @param description the fault, in one sentence
 * @param seeds within how many seeds of the simulation it must be caught
 * @param edits what is replaced, mostly one text
 */
public record EngineMutant(String name, String description, int seeds, List<Edit> edits) {
  /** Core's root package, relative to its source directory. */
  private static final String ROOT = "io/seatkeeper/core/";

  public EngineMutant {
    edits = List.copyOf(edits);
  }

  /**
   * A text in a source file of core and what stands there instead.
   *
   * @param source the file below core's package
   */
  public record Edit(String source, String before, String after) {}

  public static List<EngineMutant> all() {
    List<EngineMutant> mutants = new ArrayList<>();
    mutants.addAll(ExpiryMutants.all());
    mutants.addAll(OversellMutants.all());
    mutants.addAll(StateLossMutants.all());
    return mutants;
  }

  /**
   * Returns the mutant with a name.
   *
   * @throws IllegalArgumentException if there is none; lists the known names
   */
  public static EngineMutant named(String name) {
    return all().stream()
        .filter(engine -> engine.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "There is no broken engine "
                    + name
                    + ": name one of "
                    + String.join(", ", all().stream().map(EngineMutant::name).toList())
                    + "."));
  }

  /**
   * Core's sources in the checkout that this program was built from.
   *
   * @throws IllegalStateException when it was not built from a checkout that is still there
   */
  public static Path coreSources() {
    Path place = MutantClassLoader.codeLocationOf(EngineMutant.class);
    for (Path folder = place; folder != null; folder = folder.getParent()) {
      Path sources = folder.resolve("engine/core/src/main/java");
      if (Files.isDirectory(sources.resolve(ROOT))) {
        return sources;
      }
    }
    throw new IllegalStateException(
        "Broken engines are made from core's sources, and there are none above "
            + place
            + ": run this from a checkout.");
  }

  /**
   * Compiles the mutated classes. Put the folder before core's classes on the class path to use
   * them.
   *
   * @param coreSources the folder with core's sources, {@code engine/core/src/main/java} of a
   *     checkout
   * @param classPath what core is compiled against, and core itself
   * @param intoFolder where the classes go; made when it is not there
   * @return that folder
   * @throws IllegalStateException when a text to replace does not occur exactly once, or the result
   *     does not compile: the fault must be fitted to the sources
   */
  public Path compile(Path coreSources, String classPath, Path intoFolder) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    if (compiler == null) {
      throw new IllegalStateException("Broken engines are compiled: run this with a JDK.");
    }
    try {
      Files.createDirectories(intoFolder);
      List<JavaFileObject> sources = new ArrayList<>();
      for (String source : edits.stream().map(Edit::source).distinct().toList()) {
        String text = Files.readString(coreSources.resolve(ROOT + source));
        sources.add(new Source(source, applyEdits(source, text)));
      }
      StringWriter output = new StringWriter();
      List<String> options =
          List.of(
              "-d",
              intoFolder.toString(),
              "-cp",
              classPath,
              "-proc:none",
              "-nowarn",
              "-parameters");
      boolean compiled = compiler.getTask(output, null, null, options, null, sources).call();
      if (!compiled) {
        throw new IllegalStateException(
            "The broken engine " + name + " does not compile: " + output);
      }
      return intoFolder;
    } catch (IOException e) {
      throw new UncheckedIOException("The broken engine " + name + " cannot be made", e);
    }
  }

  String applyEdits(String source, String text) {
    String result = text;
    for (Edit edit : edits) {
      if (edit.source().equals(source)) {
        int at = result.indexOf(edit.before());
        if (at < 0 || result.indexOf(edit.before(), at + 1) >= 0) {
          throw new IllegalStateException(
              "The broken engine %s replaces a text that occurs %s in %s:%n%s"
                  .formatted(name, at < 0 ? "nowhere" : "twice", source, edit.before()));
        }
        result =
            result.substring(0, at) + edit.after() + result.substring(at + edit.before().length());
      }
    }
    return result;
  }

  public static String ownClassPath() {
    return System.getProperty("java.class.path")
        + File.pathSeparator
        + MutantClassLoader.codeLocationOf(EngineMutant.class)
        + File.pathSeparator
        + MutantClassLoader.codeLocationOf(io.seatkeeper.core.engine.SeatEngine.class);
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String source, String text) {
      super(URI.create("string:///" + ROOT + source), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }
}
