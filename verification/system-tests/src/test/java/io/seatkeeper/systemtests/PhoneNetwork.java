package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.WaitUntilState;
import io.seatkeeper.testbed.faults.SlowLink;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Pattern;

/**
 * A phone's way to a node: 150 ms there and back, 1.6 Mbit/s down. It is a proxy, so it also delays
 * and counts what workers ask, headers, and TLS.
 */
final class PhoneNetwork implements AutoCloseable {
  private static final Duration ONE_WAY = Duration.ofMillis(75);
  private static final int DOWN_BYTES_A_SECOND = 200_000;
  private static final int UP_BYTES_A_SECOND = 94_000;
  private static final Pattern REQUEST =
      Pattern.compile("(?m)^([A-Z]+ /[^\\s?]*)\\S* HTTP/1\\.1\r\n");

  /** Notes in which frame a button can be seen first, in shadow roots too. */
  private static final String FIRST_BUTTON =
      """
      const shows = (root) => [...root.querySelectorAll('*')].some((element) =>
        (element.localName === 'button' && element.checkVisibility()) || (element.shadowRoot && shows(element.shadowRoot)));
      const look = () => {
        if (shows(document)) {
          window.firstButton = { millis: performance.now(), at: Date.now() };
        } else {
          requestAnimationFrame(look);
        }
      };
      look();
      """;

  private final String origin;
  private final SlowLink link;
  private final Queue<Sent> requests = new ConcurrentLinkedQueue<>();
  private final Queue<Sent> bytes = new ConcurrentLinkedQueue<>();

  /**
   * What it took until somebody could press a button.
   *
   * @param requests those that left the phone; 0 where they are encrypted
   * @param bytes all that the node had sent by then
   */
  record Visit(long millis, long requests, long bytes) {}

  private record Sent(long atMillis, long count) {
    Sent(long count) {
      this(System.currentTimeMillis(), count);
    }
  }

  PhoneNetwork(String scheme, int port) throws IOException {
    link = SlowLink.to(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), ONE_WAY);
    link.up().narrow(UP_BYTES_A_SECOND, sent -> requests.add(new Sent(requestsIn(sent).size())));
    link.down().narrow(DOWN_BYTES_A_SECOND, sent -> bytes.add(new Sent(sent.remaining())));
    origin = scheme + "://localhost:" + link.address().getPort();
  }

  /** The method and path of each request that begins in these bytes. */
  static List<String> requestsIn(ByteBuffer sent) {
    return REQUEST.matcher(ISO_8859_1.decode(sent)).results().map(line -> line.group(1)).toList();
  }

  /** Opens a page on new connections, and leaves it when it has all that it keeps. */
  Visit visit(BrowserContext person, String path) {
    link.drop();
    requests.clear();
    bytes.clear();
    try (Page page = person.newPage()) {
      page.onPageError(error -> System.out.println("[pages] " + path + ": " + error));
      page.onRequestFailed(
          request -> System.out.println("[pages] " + request.url() + ": " + request.failure()));
      page.addInitScript(FIRST_BUTTON);
      page.navigate(origin + path, new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
      Map<?, ?> first = (Map<?, ?>) page.waitForFunction("() => window.firstButton").jsonValue();
      long atMillis = number(first, "at");
      page.waitForFunction(
          "() => performance.getEntriesByType('resource')"
              + ".every(({ responseEnd }) => performance.now() - responseEnd > 1500)");
      return new Visit(number(first, "millis"), until(atMillis, requests), until(atMillis, bytes));
    }
  }

  private static long number(Map<?, ?> values, String name) {
    return values.get(name) instanceof Number number ? number.longValue() : 0;
  }

  private static long until(long atMillis, Queue<Sent> all) {
    return all.stream().filter(sent -> sent.atMillis() <= atMillis).mapToLong(Sent::count).sum();
  }

  @Override
  public void close() {
    link.close();
  }
}
