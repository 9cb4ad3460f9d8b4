package io.seatkeeper.testbed.purchase;

import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts the systems of a purchase benchmark.
 *
 * @param earlier the build of the system {@code earlier}
 */
public record PurchaseSetup(@Nullable Path earlier, Consumer<String> progress) {
  /** Starts the systems, and returns a report for each workload. */
  public List<PurchaseReport> measure(
      Set<PurchaseSystem> systems, PurchaseBench.Options options, ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    return new PurchaseBench(options, progress).measure(start(systems, cleanup));
  }

  List<PurchaseTarget> start(Set<PurchaseSystem> systems, ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    progress.accept("Starting " + systems + " ...");
    ProgramClasspath other =
        earlier == null ? ProgramClasspath.STARTERS : ProgramClasspath.at(earlier);
    SeatkeeperDeployment threeNodes =
        systems.contains(PurchaseSystem.HAPROXY3) || systems.contains(PurchaseSystem.GATEWAY3)
            ? SeatkeeperDeployment.start(3, ProgramClasspath.STARTERS, cleanup)
            : null;
    List<PurchaseTarget> targets = new ArrayList<>();
    for (PurchaseSystem system : systems) {
      targets.add(
          switch (system) {
            case POSTGRES -> PostgresDeployment.start(system, 0, cleanup);
            case POSTGRES3 -> PostgresDeployment.start(system, 2, cleanup);
            case SERVICE1 -> PostgresDeployment.startService(system, 0, cleanup);
            case SERVICE3 -> PostgresDeployment.startService(system, 2, cleanup);
            case SEATKEEPER1 -> oneNode(system, other.counterpart(), cleanup);
            case EARLIER -> oneNode(system, other, cleanup);
            case HAPROXY3 -> ProxyProcesses.haproxy(Objects.requireNonNull(threeNodes), cleanup);
            case GATEWAY3 -> ProxyProcesses.gateway(Objects.requireNonNull(threeNodes), cleanup);
          });
    }
    return targets;
  }

  private static PurchaseTarget oneNode(
      PurchaseSystem system, ProgramClasspath build, ShutdownCleanup cleanup)
      throws IOException, OnSaleException, InterruptedException {
    SeatkeeperDeployment node = SeatkeeperDeployment.start(1, build, cleanup);
    return node.targetAt(system, node.urls().getFirst(), List.of());
  }
}
