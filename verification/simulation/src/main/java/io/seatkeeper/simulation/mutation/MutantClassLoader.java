package io.seatkeeper.simulation.mutation;

import io.seatkeeper.core.engine.SeatEngine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Loads core and the simulation a second time, with a directory of mutated classes first on the
 * class path. Libraries and the search interface are shared with the main program.
 */
final class MutantClassLoader extends URLClassLoader {
  private static final String OWN = "io.seatkeeper.";

  private MutantClassLoader(Path mutantFolder) {
    super(
        new URL[] {
          url(mutantFolder),
          url(codeLocationOf(SeatEngine.class)),
          url(codeLocationOf(EngineMutant.class))
        },
        EngineMutant.class.getClassLoader());
  }

  /** Passes a search on the mutated classes in a folder to a function, then closes their loader. */
  static <T extends @Nullable Object> T withSearch(Path folder, Function<MutantSearch, T> use) {
    try (MutantClassLoader loader = new MutantClassLoader(folder)) {
      MutantSearch mutantSearch =
          ServiceLoader.load(MutantSearch.class, loader).stream()
              .filter(provider -> provider.type().getClassLoader() == loader)
              .findFirst()
              .orElseThrow(() -> new IllegalStateException("the simulation has no hunt"))
              .get();
      return use.apply(mutantSearch);
    } catch (IOException e) {
      throw new UncheckedIOException("class files cannot be closed", e);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    boolean shared =
        name.equals(MutantSearch.class.getName())
            || name.equals(MutantSearch.Detection.class.getName());
    boolean own = name.startsWith(OWN) && !shared;
    if (!own) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loadedClass = findLoadedClass(name);
      Class<?> result = loadedClass == null ? findClass(name) : loadedClass;
      if (resolve) {
        resolveClass(result);
      }
      return result;
    }
  }

  /** The folder or archive that a class of ours was loaded from. */
  static Path codeLocationOf(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException("classes come from files", e);
    }
  }

  private static URL url(Path path) {
    try {
      return path.toUri().toURL();
    } catch (MalformedURLException e) {
      throw new IllegalStateException("files have addresses", e);
    }
  }
}
