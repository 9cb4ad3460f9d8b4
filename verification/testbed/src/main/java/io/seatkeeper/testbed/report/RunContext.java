package io.seatkeeper.testbed.report;

import io.seatkeeper.testbed.cluster.ClusterProcessFactory;
import io.seatkeeper.testbed.cluster.LocalCluster;
import io.seatkeeper.testbed.harness.NodeLauncher;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * The surroundings of one benchmark's run.
 *
 * @param quick whether to use tiny sizes, which only check the command
 */
record RunContext(NodeLauncher launcher, boolean quick, Consumer<String> progress) {
  static final String COMPILER_NOTE = "Below eight cores, nodes use only the quick JIT compiler.";

  int size(int full, int tiny) {
    return quick ? tiny : full;
  }

  LocalCluster startCluster(int nodes) throws IOException, InterruptedException {
    progress.accept("Starting " + nodes + (nodes == 1 ? " node ..." : " nodes ..."));
    LocalCluster cluster =
        launcher
            .inSubfolder("of-" + nodes)
            .prepareCluster(nodes, 1, ClusterProcessFactory.PROCESSES, progress);
    cluster.start();
    return cluster;
  }
}
