package io.seatkeeper.server;

import io.seatkeeper.replication.NodeBuildInfo;
import io.seatkeeper.server.cli.AdminCommand;
import io.seatkeeper.server.cli.HealthCommand;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.cli.ServeCommand;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.HomeFolder;
import io.seatkeeper.testbed.cli.AotTrainingCommand;
import io.seatkeeper.testbed.cli.BenchCommand;
import io.seatkeeper.testbed.cli.ClusterCommand;
import io.seatkeeper.testbed.cli.DemoCommand;
import io.seatkeeper.testbed.cli.OnsaleCommand;
import io.seatkeeper.testbed.cli.SimulateCommand;
import io.seatkeeper.testbed.draw.VerifyQueueDrawCommand;
import io.seatkeeper.testbed.history.LinearizabilityCheckCommand;
import io.seatkeeper.testbed.rehearsal.RehearseCommand;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Builds the program's command line and handles its errors. */
public final class CommandLineFactory {
  private CommandLineFactory() {}

  /** The {@code seatkeeper} command with all its subcommands. */
  public static CommandLine seatkeeper() {
    CommandLine commandLine = new CommandLine(new Root());
    // Shells leave the ~ of --data=~/seats as it is.
    commandLine.registerConverter(Path.class, HomeFolder::expand);
    // Picocli gives its own strategies another place for errors when a library exchanges System.err
    // for a moment, as logging does while it starts.
    commandLine.setExecutionStrategy(parseResult -> new CommandLine.RunLast().execute(parseResult));
    commandLine.setExecutionExceptionHandler((exception, command, _) -> {
      if (exception instanceof CommandException e) {
        command.getErr().println("seatkeeper: " + e.getMessage());
        return e.exitCode();
      }
      command.getErr().println("seatkeeper: unexpected error: " + exception);
      exception.printStackTrace(command.getErr());
      return ExitCode.BROKEN;
    });
    commandLine.setParameterExceptionHandler((exception, _) -> {
      CommandLine command = exception.getCommandLine();
      command.getErr().println("seatkeeper: " + firstLine(exception));
      command
          .getErr()
          .println(
              "Try '"
                  + command.getCommandSpec().qualifiedName()
                  + " --help' for more information.");
      return ExitCode.USAGE;
    });
    return commandLine;
  }

  private static String firstLine(ParameterException exception) {
    return String.valueOf(exception.getMessage()).lines().findFirst().orElse("invalid arguments");
  }

  @Command(
      name = "seatkeeper",
      description = "Sells seats to everyone at once, and none of them twice.",
      mixinStandardHelpOptions = true,
      synopsisSubcommandLabel = "COMMAND",
      versionProvider = Version.class,
      subcommands = {
        ServeCommand.class,
        AdminCommand.class,
        HealthCommand.class,
        DemoCommand.class,
        OnsaleCommand.class,
        LinearizabilityCheckCommand.class,
        VerifyQueueDrawCommand.class,
        SimulateCommand.class,
        BenchCommand.class,
        ClusterCommand.class,
        RehearseCommand.class,
        AotTrainingCommand.class
      })
  private static final class Root implements Runnable {
    @Spec private @Nullable CommandSpec spec;

    @Override
    public void run() {
      throw new ParameterException(
          Objects.requireNonNull(spec).commandLine(), "a command is missing");
    }
  }

  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      NodeBuildInfo build = NodeBuildInfo.current();
      return ProgramClasspath.versionLines(build.version(), build.featureVersion());
    }
  }
}
