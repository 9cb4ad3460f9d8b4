package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.load.OnSaleException;
import java.io.IOException;
import java.util.List;

/** Running servers that sell seats. */
sealed interface Deployment permits PostgresDeployment, SeatkeeperDeployment {
  /** The requests of a purchase, up to and including its payment. */
  List<PurchaseStep> stepsUpToPayment();

  /** Puts seats on sale for that many new purchases. */
  List<Purchase> prepare(int purchases, PurchaseWorkload workload)
      throws IOException, OnSaleException, InterruptedException;

  /**
   * Completes the work that follows the prepared purchases, which must all be paid.
   *
   * @throws IOException if the result does not match the purchases
   */
  void finishPurchases() throws IOException, InterruptedException;

  List<Long> processes();
}
