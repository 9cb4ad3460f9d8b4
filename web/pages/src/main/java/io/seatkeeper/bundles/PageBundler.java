package io.seatkeeper.bundles;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.javascript.jscomp.CheckLevel;
import com.google.javascript.jscomp.CompilationLevel;
import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.CompilerOptions.ChunkOutputType;
import com.google.javascript.jscomp.CompilerOptions.LanguageMode;
import com.google.javascript.jscomp.DiagnosticGroups;
import com.google.javascript.jscomp.JSChunk;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.jscomp.WarningLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Bundles the pages' JavaScript modules: one file with everything that a page needs up front. Each
 * bundle is served at the URL of its entry module, in place of that module.
 */
public final class PageBundler {
  /**
   * An output file, named after its entry module.
   *
   * @param later the bundles that import it; it contains the modules that several of them share
   */
  private record Bundle(String name, List<Bundle> later) {
    Bundle(String name, Bundle... later) {
      this(name, List.of(later));
    }

    String module() {
      return name + ".js";
    }
  }

  private static final List<Bundle> BUNDLES =
      List.of(
          new Bundle(
              "texts", new Bundle("waiting-line"), new Bundle("main", new Bundle("page-rest"))),
          new Bundle("box-office", new Bundle("drawing-table")),
          new Bundle("seatkeeper-map"),
          new Bundle("seatkeeper-list"),
          new Bundle("order-page"),
          new Bundle("ticket-page"),
          new Bundle("receipt-page"),
          new Bundle("waiting-list-page"),
          new Bundle("door-page"),
          new Bundle("embed-frame"),
          new Bundle("page-start"),
          new Bundle("map-worker"),
          new Bundle("puzzle-worker"));

  /**
   * Lists the bundles, and their source modules with SHA-256 digests. Nodes ignore the bundles if
   * their own modules differ.
   */
  private static final String CONTENTS = "contents.txt";

  private final PageModules modules;
  private final Path target;
  private final StringBuilder contents = new StringBuilder();

  private PageBundler(PageModules modules, Path target) {
    this.modules = modules;
    this.target = target;
  }

  /** Takes the folder with the pages' sources, and the one for the files. */
  public static void main(String[] args) throws IOException {
    PageBundler bundler = new PageBundler(PageModules.readFrom(Path.of(args[0])), Path.of(args[1]));
    for (Bundle bundle : BUNDLES) {
      bundler.compileBundle(bundle);
    }
    Files.writeString(
        bundler.target.resolve(CONTENTS), bundler.contents + bundler.modules.digests());
  }

  /** Compiles a bundle with those that import it. Nodes serve standalone bundles at more URLs. */
  private void compileBundle(Bundle first) throws IOException {
    List<JSChunk> files = new ArrayList<>();
    assignModules(first, null, new HashSet<>(), files);
    Compiler compiler = new Compiler(System.err);
    // It is told nothing about browsers, which would take it seconds for each file: so it leaves
    // every name alone that no module declares.
    if (!compiler.compileChunks(List.of(), files, options()).success) {
      throw new IOException("no file can be made of " + first);
    }
    String folder = files.size() == 1 ? "alone" : "together";
    Files.createDirectories(target.resolve(folder));
    for (JSChunk file : files) {
      String name = folder + "/" + file.getName() + ".js";
      Files.writeString(target.resolve(name), compiler.toSource(file));
      contents.append(name).append('\n');
    }
  }

  /** Assigns a bundle the unassigned modules that it needs or that its importers share. */
  private void assignModules(
      Bundle bundle, @Nullable JSChunk before, Set<String> placed, List<JSChunk> files)
      throws IOException {
    JSChunk file = new JSChunk(bundle.name());
    if (before != null) {
      file.addDependency(before);
    }
    files.add(file);
    Set<String> own = new LinkedHashSet<>(modules.withDependencies(bundle.module()));
    Set<String> once = new HashSet<>();
    for (Bundle later : bundle.later()) {
      requiredModules(later).stream().filter(module -> !once.add(module)).forEach(own::add);
    }
    for (String module : own) {
      if (placed.add(module)) {
        file.add(SourceFile.fromCode("/" + module, modules.module(module).code()));
      }
    }
    for (Bundle later : bundle.later()) {
      assignModules(later, file, placed, files);
    }
  }

  /** Returns the modules of a bundle and its importers, dependencies first. */
  private Set<String> requiredModules(Bundle bundle) throws IOException {
    Set<String> needed = new LinkedHashSet<>(modules.withDependencies(bundle.module()));
    for (Bundle later : bundle.later()) {
      needed.addAll(requiredModules(later));
    }
    return needed;
  }

  private static CompilerOptions options() {
    CompilerOptions options = new CompilerOptions();
    CompilationLevel.SIMPLE_OPTIMIZATIONS.setOptionsForCompilationLevel(options);
    // A module hides its names: they can be short.
    CompilationLevel.SIMPLE_OPTIMIZATIONS.setWrappedOutputOptimizations(options);
    WarningLevel.QUIET.setOptionsForWarningLevel(options);
    options.setLanguageIn(LanguageMode.UNSTABLE);
    options.setLanguageOut(LanguageMode.ECMASCRIPT_NEXT);
    options.setChunkOutputType(ChunkOutputType.ES_MODULES);
    options.setRewritePolyfills(false);
    // Reading an element's size lays the page out.
    options.setAssumeGettersArePure(false);
    options.setAllowDynamicImport(true);
    // What is imported later comes as a file of its own.
    options.setWarningLevel(DiagnosticGroups.MODULE_LOAD, CheckLevel.OFF);
    options.setEmitUseStrict(false);
    // A line break every 500 characters costs 0.6 % after compression.
    options.setLineLengthThreshold(Integer.MAX_VALUE);
    options.setOutputCharset(UTF_8);
    return options;
  }
}
