package io.seatkeeper.deploymenttests;

import io.seatkeeper.testsupport.ProgramRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The shell script of a restore job.
 *
 * @param keysFolder where the job mounts its keys
 */
record RestoreScript(String text, String keysFolder) {
  /** Returns the command that restores the backup "monday", with KEYS for the keys' folder. */
  String run(Path folder, Map<String, String> keyFiles) throws IOException, InterruptedException {
    Path keys = Files.createDirectory(folder.resolve("keys"));
    for (Map.Entry<String, String> file : keyFiles.entrySet()) {
      Files.writeString(keys.resolve(file.getKey()), file.getValue());
    }
    String script = text.replace(keysFolder, keys.toString()).replace("exec seatkeeper", "echo");
    ProgramRun shell = ProgramRun.of(Map.of("FROM", "monday"), List.of("sh", "-ec", script));
    return shell.output().strip().replace(keys.toString(), "KEYS");
  }
}
