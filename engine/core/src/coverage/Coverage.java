import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Prints how much of a module its tests reach, from JaCoCo's table, and fails below a floor. Given:
 * the module, the table, the least percentage of lines, the least percentage of branches.
 */
final class Coverage {
  private static final List<String> LINES = List.of("LINE_COVERED", "LINE_MISSED");
  private static final List<String> BRANCHES = List.of("BRANCH_COVERED", "BRANCH_MISSED");

  private Coverage() {}

  /** What the tests reached, and what there is. */
  private record Share(long reached, long all) {
    double percent() {
      return all == 0 ? 0 : 100.0 * reached / all;
    }

    boolean isBelow(double min) {
      return percent() < min;
    }

    String text(String what) {
      return "%.1f %% of %,d %s".formatted(percent(), all, what);
    }
  }

  public static void main(String[] arguments) throws IOException {
    String module = arguments[0];
    List<String> table = Files.readAllLines(Path.of(arguments[1]));
    Share lines = share(table, LINES);
    Share branches = share(table, BRANCHES);
    System.out.printf(
        "Coverage of %s by its own tests: %s, %s%n",
        module, lines.text("lines"), branches.text("branches"));
    double minLines = Double.parseDouble(arguments[2]);
    double minBranches = Double.parseDouble(arguments[3]);
    if (lines.isBelow(minLines) || branches.isBelow(minBranches)) {
      System.out.printf(
          "That is less than the %s %% of lines and %s %% of branches that it has to be: test what"
              + " is new (engine/core/target/site/jacoco shows what no test reaches).%n",
          arguments[2], arguments[3]);
      System.exit(1);
    }
  }

  private static Share share(List<String> table, List<String> columns) {
    List<String> names = List.of(table.getFirst().split(","));
    long reached = sum(table, names.indexOf(columns.getFirst()));
    return new Share(reached, reached + sum(table, names.indexOf(columns.getLast())));
  }

  private static long sum(List<String> table, int column) {
    return table.stream().skip(1).mapToLong(row -> Long.parseLong(row.split(",")[column])).sum();
  }
}
