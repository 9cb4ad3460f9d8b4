package io.seatkeeper.server.ticketing.receipt;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.ticketing.receipt.TaxedPriceComponent.Kind;
import io.seatkeeper.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

/** Sums that add up to the cent. A failure names its seed; {@code -Dseatkeeper.seed} repeats it. */
class TaxSumTest {
  private static final List<String> PERCENTS =
      List.of("0", "5.5", "7", "8.1", "8.875", "14.975", "19");

  private static TaxedPriceComponent charge(String percent, long each, int quantity) {
    return new TaxedPriceComponent(Kind.TICKET, null, TaxRate.of(percent, ""), each, quantity);
  }

  private List<TaxedPriceComponent> charges(SplittableRandom random) {
    List<TaxedPriceComponent> charges = new ArrayList<>();
    for (int count = 1 + random.nextInt(12); count > 0; count--) {
      String percent = PERCENTS.get(random.nextInt(PERCENTS.size()));
      charges.add(charge(percent, random.nextLong(200_000), 1 + random.nextInt(9)));
    }
    return charges;
  }

  @Test
  void shouldReckonTheTaxOnceForEachRate() {
    // A ticket alone has 0.065 of tax: three of them have 0.196, and not three times 0.07.
    List<TaxSum> sums = TaxSum.sumByRate(List.of(charge("7", 100, 3)), true);

    assertThat(sums).containsExactly(new TaxSum(TaxRate.of("7", ""), 280, 300));
    assertThat(sums.getFirst().tax()).isEqualTo(20);
  }

  @RepeatedTest(200)
  void shouldAddUpToWhatIsPaid(RepetitionInfo repetition) {
    long seed = TestSeed.of(repetition);
    SplittableRandom random = new SplittableRandom(seed);
    List<TaxedPriceComponent> charges = charges(random);

    for (boolean included : new boolean[] {true, false}) {
      List<TaxSum> sums = TaxSum.sumByRate(charges, included);

      long paid = charges.stream().mapToLong(TaxedPriceComponent::amount).sum();
      assertThat(sums.stream().mapToLong(sum -> sum.net() + sum.tax()).sum())
          .as("seed %d", seed)
          .isEqualTo(paid);
      assertThat(sums)
          .as("seed %d", seed)
          .allSatisfy(
              sum -> {
                double exact = sum.gross() * 100_000.0 / (100_000 + sum.rate().thousandths());
                double most = included ? 0.5001 : 0.5001 * 9 * 12;
                assertThat(Math.abs(sum.net() - exact)).isLessThan(most);
              });
    }
  }

  @RepeatedTest(200)
  void shouldGetBackTheNetPriceThatWasTyped(RepetitionInfo repetition) {
    long seed = TestSeed.of(repetition);
    SplittableRandom random = new SplittableRandom(seed);
    TaxRate rate = TaxRate.of(PERCENTS.get(random.nextInt(PERCENTS.size())), "");
    long net = random.nextLong(10_000_000);
    long gross = net + Math.round(net * rate.thousandths() / 100_000.0);

    assertThat(rate.net(gross)).as("seed %d", seed).isEqualTo(net);
  }

  @Test
  void shouldWriteARateInItsShortestForm() {
    assertThat(TaxRate.of("7.000", "").percent()).isEqualTo("7");
    assertThat(TaxRate.of("20", "").percent()).isEqualTo("20");
    assertThat(TaxRate.of("8.875", "").percent()).isEqualTo("8.875");
  }
}
