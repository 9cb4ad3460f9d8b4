package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.systemtests.BrowserFixture.Show;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.TestSeed;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The page points out a seat that is left alone exactly where the node refuses to leave it. */
@Tag("slow")
final class LoneSeatAgreementTest {
  private static final int ROUNDS = 12;
  private static final int CHOICES = 6;

  /** Tries to hold some seats: what the page had said, and whether they are held. */
  private static final String TRY =
      """
      async labels => {
        const { shop, map, chart } = document.querySelector('seat-page');
        const { loneSeat } = await import('/page/lone-seats.js');
        labels.forEach(label => shop.toggle(chart.indexOf(label)));
        const lone = loneSeat(chart, shop.selected, object => map.isFree(object));
        await shop.hold();
        const held = shop.held.size > 0;
        if (held) {
          await shop.release();
        }
        shop.clear();
        return `${lone ? 'left alone' : 'fine'}, ${held ? 'held' : 'refused'}`;
      }\
      """;

  @Started private static BrowserFixture pages;

  private static List<String> some(Random random, List<String> seats, int percent) {
    return seats.stream().filter(_ -> random.nextInt(100) < percent).toList();
  }

  private static String named(List<String> seats) {
    return seats.stream().collect(Collectors.joining("','", "{'objects':['", "']"));
  }

  @Test
  void shouldAgreeAboutEveryChoice() {
    long seed = TestSeed.first();
    Random random = new Random(seed);
    Show show = pages.show("'purchaseLimit':0,'refuseLoneSeats':true");
    try (PageVisitor buyer = show.visit(Look.DARK)) {
      for (int round = 0; round < ROUNDS; round++) {
        List<String> taken = some(random, SmallHall.seats(), 20 + random.nextInt(50));
        List<String> free =
            SmallHall.seats().stream().filter(seat -> !taken.contains(seat)).toList();
        String order = ",'order':'round-" + round + "'}";
        show.post("/bookings", named(taken) + order);
        awaitFree(buyer, free);
        for (int choice = 0; choice < CHOICES; choice++) {
          int first = random.nextInt(free.size());
          List<String> chosen =
              free.subList(first, Math.min(free.size(), first + 1 + random.nextInt(4)));

          assertThat(buyer.page().evaluate(TRY, chosen))
              .as("seed %d: %s where %s are taken", seed, chosen, taken)
              .isIn("fine, held", "left alone, refused");
          awaitFree(buyer, free);
        }
        show.post("/releases", named(taken) + order);
      }
    }
  }

  private static void awaitFree(PageVisitor buyer, List<String> seats) {
    String free = String.join(",", seats);
    buyer.awaitMap(
        "[...map.chart.kind.keys()].filter(object => map.chart.kind[object] === 0"
            + " && map.isFree(object)).map(object => map.chart.labels[object]).join() === '"
            + free
            + "'");
  }
}
