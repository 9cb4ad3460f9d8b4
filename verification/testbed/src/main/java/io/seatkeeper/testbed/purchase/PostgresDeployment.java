package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.cluster.AttachedProcess;
import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.comparison.PostgresServer;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.stream.LongStream;

/** PostgreSQL with the tables of a shop. */
final class PostgresDeployment implements Deployment {
  private final PostgresServer server;
  private long nextPair;

  private PostgresDeployment(PostgresServer server) {
    this.server = server;
  }

  static PurchaseTarget start(PurchaseSystem system, int standbys, ShutdownCleanup cleanup)
      throws IOException, InterruptedException {
    PostgresServer server =
        cleanup.add(PostgresServer.start(standbys, PostgresPurchaseProtocol.SCHEMA));
    return new PurchaseTarget(
        system,
        new PostgresDeployment(server),
        server.address(),
        new PostgresPurchaseProtocol(),
        PostgresServer.POOL,
        List.of());
  }

  @Override
  public List<PurchaseStep> stepsUpToPayment() {
    return PurchaseStep.UP_TO_PAYMENT.stream().filter(step -> step != PurchaseStep.TOKEN).toList();
  }

  @Override
  public List<Purchase> prepare(int purchases) throws IOException {
    long first = nextPair;
    nextPair += purchases;
    try (SocketChannel channel = SocketChannel.open(server.address())) {
      PostgresPurchaseProtocol protocol = new PostgresPurchaseProtocol();
      protocol.handshake(channel);
      protocol.addSeats(channel, first, nextPair);
    }
    return LongStream.range(first, nextPair).mapToObj(pair -> new Purchase(pair, pair)).toList();
  }

  @Override
  public List<Long> processes() {
    return server.servers().stream().map(AttachedProcess::pid).toList();
  }
}
