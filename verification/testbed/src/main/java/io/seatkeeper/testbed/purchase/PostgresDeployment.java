package io.seatkeeper.testbed.purchase;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.BaselineHttpPeer;
import io.seatkeeper.testbed.comparison.PostgresServer;
import io.seatkeeper.testbed.load.OnSaleException;
import io.seatkeeper.testbed.thinservice.ShopDatabase;
import io.seatkeeper.testbed.thinservice.ThinService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** PostgreSQL with the tables of a shop, either bare or behind the thin service. */
final class PostgresDeployment implements Deployment {
  private static final int HAPROXY_BACKENDS = 3;

  private final ShopDatabase database;
  private final @Nullable AttachedProcess service;
  private final SeatSupply supply = new SeatSupply();

  private PostgresDeployment(ShopDatabase database, @Nullable AttachedProcess service) {
    this.database = database;
    this.service = service;
  }

  static PurchaseTarget start(PurchaseSystem system, int standbys, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    ShopDatabase database = ShopDatabase.start(standbys, "", cleanup);
    return new PurchaseTarget(
        system,
        new PostgresDeployment(database, null),
        database.server().address(),
        new PostgresPurchaseProtocol(),
        PostgresServer.POOL,
        List.of());
  }

  /** With standbys, it is behind HAProxy. One JVM is all three backends, which costs it least. */
  static PurchaseTarget startService(PurchaseSystem system, int standbys, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    ShopDatabase database = ShopDatabase.start(standbys, ThinService.SCHEMA, cleanup);
    int port = FreePort.any();
    AttachedProcess service =
        cleanup.add(ThinService.startProcess(port, database, PostgresServer.POOL));
    List<Long> proxies = List.of();
    if (standbys > 0) {
      List<String> backends = Collections.nCopies(HAPROXY_BACKENDS, "127.0.0.1:" + port);
      port = FreePort.any();
      proxies =
          List.of(
              ProxyProcesses.startHaproxy(
                  port, backends, database.server().folder().path(), cleanup));
    }
    InetSocketAddress address = BaselineHttpPeer.addressOf(port);
    return new PurchaseTarget(
        system,
        new PostgresDeployment(database, service),
        address,
        new HttpPurchaseProtocol(address, ThinService.PUBLIC_KEY),
        Integer.MAX_VALUE,
        proxies);
  }

  @Override
  public List<PurchaseStep> stepsUpToPayment() {
    return service != null ? PurchaseStep.TWO_REQUESTS : PostgresPurchaseProtocol.STEPS;
  }

  @Override
  public List<Purchase> prepare(int purchases, PurchaseWorkload workload)
      throws IOException, OnSaleException, InterruptedException {
    String table =
        service == null && workload == PurchaseWorkload.RANDOM
            ? ShopDatabase.SEATS
            : ShopDatabase.RANKED_SEATS;
    return supply.take(purchases, workload, event -> database.addEvent(table, event));
  }

  @Override
  public void finishPurchases() throws IOException {
    database.vacuum();
    database.verify(supply.purchases());
  }

  /** Names the service's JVM rather than its shell, so that its JIT compilers are found. */
  @Override
  public List<Long> processes() {
    return Stream.concat(
            database.server().servers().stream().map(AttachedProcess::pid),
            Stream.ofNullable(service)
                .flatMap(shell -> ProcessHandle.of(shell.pid()).stream())
                .flatMap(ProcessHandle::children)
                .map(ProcessHandle::pid))
        .toList();
  }
}
