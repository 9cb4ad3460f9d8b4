package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.TestSeed;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whoever watched a venue while thousands of its places changed sees what a newcomer sees, pixel by
 * pixel.
 *
 * <p>{@code -Dseatkeeper.seed=N} repeats a storm.
 */
@Tag("slow")
class MapStormTest {
  private static final GeneratedVenue VENUE = new GeneratedVenue(100, 150, 40, 20, 900);
  private static final int CHANGES = 10_000;

  private static final String PAGE =
      """
      <!doctype html>
      <body style="margin:0"><script type="module" src="/page/seatkeeper-map.js"></script>
      <seatkeeper-map event="storm" selectable style="height:100vh"></seatkeeper-map>
      """;

  /** Shows the venue as much nearer as told, with its left side at the edge. */
  private static final String LOOK =
      """
      nearer => {
        const map = document.querySelector('seatkeeper-map');
        map.camera.set(map.camera.whole());
        map.camera.zoomAt(0, map.camera.height / 4, nearer);
        map.wake();
      }
      """;

  private static final String SHARPNESS =
      "() => document.querySelector('seatkeeper-map').pace.factor";

  /** Draws as sharply as somebody else's map does, which may have had a slow machine. */
  private static final String SHARPEN =
      """
      factor => {
        const map = document.querySelector('seatkeeper-map');
        map.pace.factor = factor;
        map.setResolution();
      }
      """;

  /** What the map knows, in a text. */
  private static final String KNOWN =
      """
      () => {
        const { layers, chart } = document.querySelector('seatkeeper-map');
        return layers.states.join('') + JSON.stringify([...chart.crowds.keys()].map(area => layers.crowdOf(area)));
      }
      """;

  /** All that is seen, one picture over the other, once nothing moves any more. */
  private static final String PICTURES =
      """
      async () => {
        const map = document.querySelector('seatkeeper-map');
        while (map.frame) {
          await new Promise(requestAnimationFrame);
        }
        return [...map.shadowRoot.querySelectorAll('canvas')]
            .filter(canvas => canvas.style.visibility !== 'hidden').map(canvas => canvas.toDataURL());
      }
      """;

  @Started private static Browser browser;
  @Started private static RunningServer server;

  @BeforeAll
  static void start() {
    server.putOnSale("storm", "A storm", VENUE.drawing(), "'objectsPerToken':1000");
  }

  /** Somebody who looks at the map and nothing else, so much nearer than the whole venue. */
  private record Watcher(PageVisitor visitor, Look look, double nearer) implements AutoCloseable {
    static Watcher of(Look look, double nearer) {
      Watcher watcher = new Watcher(new PageVisitor(browser, look), look, nearer);
      Route.FulfillOptions page =
          new Route.FulfillOptions().setContentType("text/html").setBody(PAGE);
      watcher.page().route("**/bare", route -> route.fulfill(page));
      watcher.page().navigate(server.url("/bare"));
      watcher.page().waitForFunction("() => document.querySelector('seatkeeper-map')?.ready");
      watcher.look(nearer);
      return watcher;
    }

    Page page() {
      return visitor.page();
    }

    void look(double nearer) {
      page().evaluate(LOOK, nearer);
    }

    @Override
    public void close() {
      visitor.close();
    }
  }

  private static List<String> seats() {
    List<String> seats = new ArrayList<>(VENUE.seatLabels());
    for (int thing = 1; thing <= VENUE.booths(); thing++) {
      seats.add("B" + thing);
      seats.add("T" + (2 * thing - 1));
    }
    return seats;
  }

  @Test
  void shouldMatchAFreshMapAfterABurstOfChanges() {
    long seed = TestSeed.first();
    System.out.println("[map] storm: -Dseatkeeper.seed=" + seed);
    SeatStorm storm = new SeatStorm(server, "storm", seats(), List.of("GA1", "GA2"), seed);
    List<Watcher> watchers =
        List.of(
            Watcher.of(Look.LIGHT, 1),
            Watcher.of(Look.PHONE, 1),
            Watcher.of(Look.PHONE.with(2), 3),
            Watcher.of(Look.DARK, 9));
    Watcher restless = watchers.get(2);
    while (storm.changes() < CHANGES) {
      storm.blow();
      // Who moves about misses nothing either.
      restless.look(restless.nearer() * (1 + storm.changes() % 3));
    }
    restless.look(restless.nearer());
    for (Watcher watcher : watchers) {
      try (watcher;
          Watcher newcomer = Watcher.of(watcher.look(), watcher.nearer())) {
        newcomer.page().evaluate(SHARPEN, watcher.page().evaluate(SHARPNESS));
        newcomer.look(newcomer.nearer());
        Object known = newcomer.page().evaluate(KNOWN);
        watcher.page().waitForFunction("known => (" + KNOWN + ")() === known", known);

        Object pictures = newcomer.page().evaluate(PICTURES);
        assertThat(pictures.equals(watcher.page().evaluate(PICTURES)))
            .as("%s, %s times nearer, shows the same", watcher.look(), watcher.nearer())
            .isTrue();
      }
    }
  }
}
