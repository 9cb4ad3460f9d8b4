package io.seatkeeper.server.accounting.taxes;

import static org.assertj.core.api.Assertions.assertThat;

import io.avaje.jsonb.Jsonb;
import io.seatkeeper.server.accounting.taxes.TaxRequests.Taxes;
import io.seatkeeper.server.accounting.taxes.TaxedPriceComponent.Kind;
import io.seatkeeper.server.http.SharedVectors;
import io.seatkeeper.testsupport.TestSeed;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Sums that add up to the cent. A failure names its seed; {@code -Dseatkeeper.seed} repeats it. */
class TaxSumTest {
  private static final List<String> PERCENTS =
      List.of("0", "5.5", "7", "8.1", "8.875", "14.975", "19");

  private static TaxedPriceComponent charge(String percent, long unitAmount, int quantity) {
    return new TaxedPriceComponent(
        Kind.TICKET, null, TaxRate.of(percent, ""), unitAmount, quantity);
  }

  private static TaxedPriceComponent charge(TaxRates rates, JsonObject charge) {
    String type = charge.getString("of");
    TaxRate rate = type.equals("fee") ? rates.feeRate() : rates.ticketRate(type);
    return new TaxedPriceComponent(
        Kind.TICKET, null, rate, charge.getLong("each"), charge.getInteger("quantity"));
  }

  private List<TaxedPriceComponent> charges(SplittableRandom random) {
    List<TaxedPriceComponent> charges = new ArrayList<>();
    for (int count = 1 + random.nextInt(12); count > 0; count--) {
      String percent = PERCENTS.get(random.nextInt(PERCENTS.size()));
      charges.add(charge(percent, random.nextLong(200_000), 1 + random.nextInt(9)));
    }
    return charges;
  }

  @TestFactory
  Stream<DynamicTest> shouldComputeTaxAsPagesDo() throws IOException {
    return SharedVectors.test(
        "tax",
        vector -> {
          Taxes taxes =
              Jsonb.instance().type(Taxes.class).fromJson(vector.getJsonObject("taxes").encode());
          List<TaxedPriceComponent> charges =
              SharedVectors.objects(vector.getJsonArray("charges")).stream()
                  .map(charge -> charge(new TaxRates(taxes), charge))
                  .toList();

          assertThat(TaxSum.sumByRate(charges, taxes.included()))
              .map(sum -> JsonObject.of("percent", sum.rate().percent(), "tax", sum.tax()))
              .isEqualTo(SharedVectors.objects(vector.getJsonArray("sums")));
        });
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
          .allSatisfy(sum -> {
            double exact = sum.gross() * 100_000.0 / (100_000 + sum.rate().thousandths());
            double max = included ? 0.5001 : 0.5001 * 9 * 12;
            assertThat(Math.abs(sum.net() - exact)).isLessThan(max);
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
