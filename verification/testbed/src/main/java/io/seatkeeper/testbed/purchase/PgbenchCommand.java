package io.seatkeeper.testbed.purchase;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.NumberBounds;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.PostgresServer;
import io.seatkeeper.testbed.faults.SystemCommand;
import io.seatkeeper.testbed.load.Median;
import io.seatkeeper.testbed.thinservice.ShopDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks that the benchmarks' driver does not slow PostgreSQL down. */
@Command(
    name = "pgbench",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Checks that bench purchase does not slow PostgreSQL down: its load generator and pgbench"
          + " take turns at the same purchases, with the same prepared statements and connections.",
      "Requires Linux, PostgreSQL with pgbench, and an otherwise idle machine."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:measured", "2:invalid usage, or a purchase failed"})
public final class PgbenchCommand implements Callable<Integer> {
  private static final int CLIENTS = PostgresServer.POOL;
  private static final int FIELDS_BEFORE_TIMES = 11;
  private static final double MICROS_PER_TICK = 1e4;
  private static final Pattern RATE = Pattern.compile("tps = ([\\d.]+) \\(without initial");

  /** Numbers the purchases and chooses their seats as {@link #runOwn} does. */
  private static final String VARIABLES =
      """
      \\set place :done * %1$s + :client_id
      \\set done :done + 1
      \\set p1 :first + :place
      \\set p2 2 * (:first + :place * %2$s %% %3$s)
      \\set p3 :p2 + 1
      """
          .formatted(CLIENTS, SeatSupply.STRIDE, Purchase.PER_EVENT);

  @Option(
      names = "--purchases",
      defaultValue = "10000",
      description = "Purchases in each turn (default: ${DEFAULT-VALUE}).")
  private int purchases;

  @Option(
      names = "--turns",
      defaultValue = "5",
      description =
          "Number of turns, after one that warms up; the median is reported (default:"
              + " ${DEFAULT-VALUE}).")
  private int turns;

  @Override
  public Integer call() throws InterruptedException {
    NumberBounds.check("--purchases", purchases, CLIENTS, Purchase.PER_EVENT);
    NumberBounds.check("--turns", turns, 1, 100);
    try (ShutdownCleanup cleanup = ShutdownCleanup.atExit()) {
      compare(ShopDatabase.start(0, "", cleanup), purchases / CLIENTS * CLIENTS);
      return ExitCode.OK;
    } catch (IOException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
  }

  /** Each figure is per purchase, except for the rate. */
  private record Turn(double perSecond, double serverMicros, double clientMicros) {}

  /** Makes the purchases that start with a number, and returns their rate. */
  @FunctionalInterface
  private interface Driver {
    double run(PostgresServer server, long first, int count)
        throws IOException, InterruptedException;
  }

  private void compare(ShopDatabase database, int count) throws IOException, InterruptedException {
    List<Turn> ownTurns = new ArrayList<>();
    List<Turn> byPgbench = new ArrayList<>();
    long event = 0;
    for (int turn = 0; turn <= turns; turn++) {
      ownTurns.add(measure(PgbenchCommand::runOwn, database, ++event, count));
      byPgbench.add(measure(PgbenchCommand::runPgbench, database, ++event, count));
    }
    database.verify(event * count);
    System.out.println("CPU time is in microseconds per purchase.");
    System.out.println(PurchaseReport.formatRow("", "paid/s", "server CPU", "client CPU"));
    printMedians("own", ownTurns.subList(1, ownTurns.size()));
    printMedians("pgbench", byPgbench.subList(1, byPgbench.size()));
  }

  private static Turn measure(Driver driver, ShopDatabase database, long event, int count)
      throws IOException, InterruptedException {
    database.addEvent(ShopDatabase.SEATS, event);
    ProcessHandle server =
        ProcessHandle.of(database.server().servers().getFirst().pid()).orElseThrow();
    List<ProcessHandle> client = List.of(ProcessHandle.current());
    double serverMicros = cpuMicros(server.descendants().toList());
    double clientMicros = cpuMicros(client);
    double rate = driver.run(database.server(), event * Purchase.PER_EVENT, count);
    return new Turn(
        rate,
        (cpuMicros(server.descendants().toList()) - serverMicros) / count,
        (cpuMicros(client) - clientMicros) / count);
  }

  /** Includes children that have ended, as pgbench and the connections' processes have by then. */
  private static double cpuMicros(List<ProcessHandle> processes) {
    long ticks = 0;
    for (ProcessHandle process : processes) {
      try {
        String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        ticks +=
            Stream.of(fields).skip(FIELDS_BEFORE_TIMES).limit(4).mapToLong(Long::parseLong).sum();
      } catch (IOException _) {
        // It has just ended. The median drops a turn that is off for this reason.
      }
    }
    return ticks * MICROS_PER_TICK;
  }

  private static void printMedians(String name, List<Turn> turns) {
    String[] cells =
        Stream.<ToDoubleFunction<Turn>>of(Turn::perSecond, Turn::serverMicros, Turn::clientMicros)
            .map(figure -> Median.of(turns, figure))
            .map(median -> String.format(Locale.ROOT, "%,.0f", median))
            .toArray(String[]::new);
    System.out.println(PurchaseReport.formatRow(name, cells));
  }

  private static double runOwn(PostgresServer server, long first, int count) throws IOException {
    List<Purchase> batch =
        LongStream.range(0, count)
            .mapToObj(at -> new Purchase(first + at, first + SeatSupply.scatteredPair(at)))
            .toList();
    try (PurchaseLoad load =
        new PurchaseLoad(
            "PostgreSQL", server.address(), new PostgresPurchaseProtocol(), CLIENTS, CLIENTS)) {
      long beganNanos = System.nanoTime();
      load.run(batch, PostgresPurchaseProtocol.STEPS);
      return count * 1e9 / (System.nanoTime() - beganNanos);
    }
  }

  private static double runPgbench(PostgresServer server, long first, int count)
      throws IOException, InterruptedException {
    Path script = server.folder().path().resolve("purchase.sql");
    Files.writeString(
        script,
        PostgresPurchaseProtocol.chosenSeatsSql().stream()
            .map(sql -> sql.strip().replace("$", ":p") + ";\n")
            .collect(Collectors.joining("", VARIABLES, "")));
    String output =
        SystemCommand.output(
            List.of(
                PostgresServer.findBinFolder().resolve("pgbench").toString(),
                "--no-vacuum",
                "--protocol=prepared",
                "--client=" + CLIENTS,
                "--transactions=" + count / CLIENTS,
                "--define=done=0",
                "--define=first=" + first,
                "--file=" + script,
                server.uri()));
    Matcher rate = RATE.matcher(output);
    if (!rate.find()) {
      throw new IOException("pgbench has failed: " + output.strip());
    }
    return Double.parseDouble(rate.group(1));
  }
}
