package io.seatkeeper.testbed.history;

import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Checks recorded client histories for linearizability and session guarantees. */
@Command(
    name = "check",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Checks histories written by 'onsale --history'. Decides, object by object, whether one order"
          + " of events explains every response (linearizability), and whether reads with a causal"
          + " token showed everything that their client already knew.",
      "Each conflict is reported with both facts and their line numbers. An undecided object counts"
          + " as a failure."
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:every object was decided and no conflict was found",
      "1:a conflict was found, or an object is undecided",
      "2:a file is unreadable, incomplete or not a history"
    })
public final class LinearizabilityCheckCommand implements Callable<Integer> {
  @Parameters(paramLabel = "FILE", arity = "1..*", description = "History files, one per event.")
  private List<Path> files = List.of();

  @Override
  public Integer call() {
    long startNanos = System.nanoTime();
    LinearizabilityResult verdict;
    try {
      verdict = LinearizabilityChecker.check(files);
    } catch (HistoryException e) {
      throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
    }
    verdict.clashes().forEach(clash -> System.out.println("- " + clash));
    System.out.printf(
        Locale.ROOT,
        "%,d operations on %,d objects checked in %.1f s: %s%n",
        verdict.operations(),
        verdict.objects(),
        (System.nanoTime() - startNanos) / 1e9,
        summary(verdict));
    return verdict.ok() ? ExitCode.OK : ExitCode.NOT_VERIFIED;
  }

  private static String summary(LinearizabilityResult verdict) {
    if (verdict.ok()) {
      return "linearizable, and every session saw its own changes and nothing older than before";
    }
    if (verdict.undecided() > 0 && verdict.undecided() == verdict.clashes().size()) {
      return verdict.undecided() + " objects NOT DECIDED, the others are well";
    }
    String note = verdict.undecided() > 0 ? ", " + verdict.undecided() + " not decided" : "";
    return (verdict.linearizable() ? "linearizable" : "NOT LINEARIZABLE")
        + (verdict.sessionsHold() ? "" : ", SESSIONS BROKEN")
        + note;
  }
}
