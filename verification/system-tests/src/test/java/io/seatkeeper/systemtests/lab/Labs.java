package io.seatkeeper.systemtests.lab;

import io.seatkeeper.server.cli.NodeProcess.Surroundings;
import io.seatkeeper.testbed.faults.ClockSkewInjector;
import io.seatkeeper.testbed.faults.FaultUnavailableException;
import io.seatkeeper.testbed.faults.FullDiskInjector;
import io.seatkeeper.testbed.faults.HangingDisk;
import io.seatkeeper.testbed.faults.NetworkFaultInjector;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Labs for tests: a test is skipped where the machine cannot have what it needs. */
public final class Labs {
  private Labs() {}

  /** A network of so many nodes. */
  public static NetworkFaultInjector network(int nodes) {
    try {
      return NetworkFaultInjector.open(nodes);
    } catch (FaultUnavailableException e) {
      throw RequiredProgram.ip().missing(String.valueOf(e.getMessage()));
    }
  }

  /** A clock with its control file in a folder. */
  public static ClockSkewInjector clock(Path folder) throws IOException {
    try {
      return ClockSkewInjector.open(folder);
    } catch (FaultUnavailableException e) {
      throw RequiredProgram.faketime().missing(String.valueOf(e.getMessage()));
    }
  }

  /** A small file system under a directory. */
  static FullDiskInjector disk(Path directory, int megabytes) throws IOException {
    try {
      return FullDiskInjector.mount(directory, megabytes);
    } catch (FaultUnavailableException e) {
      throw RequiredProgram.mount().missing(String.valueOf(e.getMessage()));
    }
  }

  /** A file system under a directory that can hang. */
  static HangingDisk hangingDisk(Path directory) throws IOException {
    try {
      return HangingDisk.mount(directory, 64);
    } catch (FaultUnavailableException e) {
      throw RequiredProgram.mount().missing(String.valueOf(e.getMessage()));
    }
  }

  /** What a process must be started in to be on a node of a network. */
  public static Surroundings on(NetworkFaultInjector network, String node) {
    return new Surroundings(network.prefix(node), Map.of());
  }

  /** What a process must be started in to have a clock. */
  public static Surroundings by(ClockSkewInjector clock) {
    return new Surroundings(List.of(), clock.environment());
  }
}
