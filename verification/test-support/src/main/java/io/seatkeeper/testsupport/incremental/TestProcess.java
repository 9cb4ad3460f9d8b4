package io.seatkeeper.testsupport.incremental;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs tests in a separate JVM. Its output is a log, so the results are written to a file. */
final class TestProcess {
  private static final double NANOS_PER_SECOND = 1e9;

  private TestProcess() {}

  /** The file for the results, then names of classes, with {@code #method} or without. */
  public static void main(String[] arguments) throws IOException {
    List<String> report = new ArrayList<>();
    boolean right = true;
    for (String test : List.of(arguments).subList(1, arguments.length)) {
      right &= run(test, report);
    }
    Files.write(Path.of(arguments[0]), report, UTF_8);
    // Threads that a test left behind keep nobody waiting.
    System.exit(right ? 0 : 1);
  }

  private static boolean run(String test, List<String> report) {
    String type = test.replaceFirst("#.*", "");
    String method = test.substring(type.length()).replaceFirst("#", "");
    Set<String> methods = new TreeSet<>();
    PostDiscoveryFilter filter =
        descriptor -> {
          if (!(descriptor.getSource().orElse(null) instanceof MethodSource source)) {
            return FilterResult.included("surrounds tests");
          }
          methods.add(source.getMethodName());
          return FilterResult.includedIf(method.isEmpty() || source.getMethodName().equals(method));
        };
    LauncherDiscoveryRequest request =
        LauncherDiscoveryRequestBuilder.request()
            .selectors(selectClass(type))
            .filters(filter)
            .build();
    TestResults results = new TestResults();
    long start = System.nanoTime();
    LauncherFactory.create().execute(request, results);
    String time =
        String.format(Locale.ROOT, "%.1f s", (System.nanoTime() - start) / NANOS_PER_SECOND);
    String name = test.substring(type.lastIndexOf('.') + 1);
    if (results.isEmpty()) {
      report.add(
          methods.isEmpty()
              ? name + " has no tests"
              : name
                  + " is no test; close to it: "
                  + String.join(", ", NameSuggestions.closestTo(method, methods)));
    } else {
      report.addAll(results.reportLines(name, time));
    }
    return results.allPassed();
  }
}
