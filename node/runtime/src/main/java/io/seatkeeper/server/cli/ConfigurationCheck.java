package io.seatkeeper.server.cli;

import io.seatkeeper.replication.ClusterConfig;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.tls.PeerCertificates;
import io.seatkeeper.replication.tls.TlsFileException;
import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.seatkeeper.server.config.Configuration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks everything that a start with a configuration would read or write. Opens no port and writes
 * nothing, so it is safe to run next to the node.
 *
 * <p>The files with passwords and payment keys were already read with the configuration.
 */
final class ConfigurationCheck {
  private ConfigurationCheck() {}

  /** Throws a {@link CommandException} with the exit code that a start would fail with. */
  static void check(Configuration configuration) {
    if (configuration.gateway() != null) {
      checkCertificates(configuration.gateway().tls(), null, ExitCode.USAGE);
    } else {
      ClusterConfig cluster = configuration.node().cluster();
      // A node tries again: who renews certificates may be at it.
      if (cluster != null) {
        checkCertificates(cluster.tls(), cluster.host(), ExitCode.BROKEN);
      }
      Path data = configuration.node().dataDirectory().toAbsolutePath();
      checkDataDirectory(data);
      if (configuration.keysFile() != null && !DataDirectory.isInitialised(data)) {
        checkKeysFile(configuration.keysFile().toAbsolutePath());
      }
    }
    if (configuration.https() != null) {
      try {
        configuration.https().loadCertificates().close();
      } catch (IOException e) {
        throw new CommandException(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
      }
    }
  }

  private static void checkCertificates(
      @Nullable TlsFiles files, @Nullable String host, int exitCode) {
    if (files != null) {
      try {
        PeerCertificates.check(files, host);
      } catch (TlsFileException e) {
        throw new CommandException(exitCode, String.valueOf(e.getMessage()), e);
      }
    }
  }

  /** An existing directory and its entries must be accessible; a missing one must be creatable. */
  private static void checkDataDirectory(Path data) {
    if (!Files.exists(data)) {
      requireAccess(nearestExistingPath(data));
      return;
    }
    requireAccess(data);
    try (Stream<Path> files = Files.list(data)) {
      List<Path> paths = files.toList();
      paths.forEach(ConfigurationCheck::requireAccess);
    } catch (IOException e) {
      throw new CommandException(ExitCode.BROKEN, data + " cannot be read: " + e + ".", e);
    }
  }

  private static void checkKeysFile(Path file) {
    Path place = Files.exists(file) ? file : nearestExistingPath(file);
    if (Files.isDirectory(file) || !Files.isWritable(place)) {
      throw new CommandException(
          ExitCode.USAGE,
          "'keys-file' cannot be written by this user: "
              + place
              + ". Correct it, or the owner or mode of its folder.");
    }
  }

  private static Path nearestExistingPath(Path path) {
    Path place = path;
    while (!Files.exists(place) && place.getParent() != null) {
      place = place.getParent();
    }
    return place;
  }

  private static void requireAccess(Path path) {
    if (!Files.isReadable(path) || !Files.isWritable(path)) {
      throw new CommandException(
          ExitCode.BROKEN,
          path + " cannot be accessed by this user. Correct its owner or its mode.");
    }
  }
}
