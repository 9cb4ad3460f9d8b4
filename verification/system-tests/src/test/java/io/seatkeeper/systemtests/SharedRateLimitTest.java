package io.seatkeeper.systemtests;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.TestProvider;
import io.seatkeeper.server.payment.pacing.SharedLimit;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Nodes and cells divide a provider's rate limit by what each of them needs. */
@Timeout(180)
@Tag("integration")
class SharedRateLimitTest {
  private static final String CALL = "create";
  private static final double RUSH = 2;

  private final Limit eu = new Limit();
  private final Limit us = new Limit();
  @AutoClose private TwoCells cells;

  private static final class Limit implements SharedLimit {
    private volatile double demand = RUSH;
    private volatile double share;

    @Override
    public int paymentsPerSecond() {
      return 25;
    }

    @Override
    public int ownReadsPerSecond() {
      return 8;
    }

    @Override
    public Map<String, Double> measureDemand() {
      return Map.of(CALL, demand);
    }

    @Override
    public void assign(Map<String, Double> shares, double evenShare) {
      share = shares.getOrDefault(CALL, evenShare);
    }

    void awaitShare(double expected) {
      Until.holds("the share is " + expected, () -> Math.abs(share - expected) < 0.02);
    }

    PaymentSettings settings() {
      PaymentProvider plain = new TestProvider();
      Object limited =
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {PaymentProvider.class},
              (_, method, arguments) ->
                  method.getName().equals("rateLimit") ? this : method.invoke(plain, arguments));
      return PaymentSettings.with(new Providers((PaymentProvider) limited, null));
    }
  }

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    Iterator<Limit> limits = List.of(eu, us).iterator();
    cells = new TwoCells(folder, 1, null, _ -> limits.next().settings());
  }

  @Test
  void shouldGiveEachBusyNodeAnEqualShareUntilOneIsLost() throws IOException {
    Limit second = new Limit();
    try (TestServer _ = cells.eu.joinedBy(cells.join("eu2", "europe", ""), second.settings())) {
      List.of(eu, second, us).forEach(limit -> limit.awaitShare(1 / 3.0));
    }

    eu.awaitShare(0.5);
  }

  @Test
  void shouldUseTheShareOfAnIdleCellOnlyWhileItCanBeReached() {
    us.demand = 0;
    eu.awaitShare(0.99);

    cells.cut();

    eu.awaitShare(0.5);
  }
}
