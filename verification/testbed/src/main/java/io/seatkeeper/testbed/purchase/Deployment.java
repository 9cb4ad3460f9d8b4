package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.List;

/** Running servers that sell seats. */
sealed interface Deployment permits PostgresDeployment, SeatkeeperDeployment {
  /** The requests of a purchase, up to and including its payment. */
  List<PurchaseStep> stepsUpToPayment();

  /** Puts seats on sale for that many new purchases. */
  List<Purchase> prepare(int purchases) throws IOException, OnSaleException, InterruptedException;

  List<Long> processes();
}
