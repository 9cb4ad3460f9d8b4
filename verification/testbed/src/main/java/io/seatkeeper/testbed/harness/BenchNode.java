package io.seatkeeper.testbed.harness;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.testbed.load.EventSetup;

/** A running standalone node and the secret key of its workspace. */
public record BenchNode(NodeProcess process, String secretKey) {
  public EventSetup openSetup() {
    return new EventSetup(process.url(), secretKey);
  }
}
