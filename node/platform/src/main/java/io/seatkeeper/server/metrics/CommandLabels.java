package io.seatkeeper.server.metrics;

import io.seatkeeper.core.command.Command;
import java.util.Map;

/** The values of the metrics' {@code command} label. */
public final class CommandLabels {
  /** Operators' dashboards select by label, so a command keeps its label when it is renamed. */
  private static final Map<Class<?>, String> RENAMED =
      Map.of(
          Command.CopyDocument.class, "CopyPaper",
          Command.RemoveDocument.class, "RemovePaper",
          Command.RenameDocument.class, "RenamePaper",
          Command.StoreDocument.class, "StorePaper",
          Command.SwitchFeatureVersion.class, "SwitchBehaviour");

  private CommandLabels() {}

  public static String of(Class<?> command) {
    return RENAMED.getOrDefault(command, command.getSimpleName());
  }
}
