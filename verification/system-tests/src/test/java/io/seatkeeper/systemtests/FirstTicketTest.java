package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Somebody new does what docs/start/first-ticket.md says, up to the paid ticket. */
@Timeout(240)
class FirstTicketTest {
  private static final Path PAGE = Repository.path("docs/start/first-ticket.md");
  private static final Path SHOP = Repository.path("examples/shop");
  private static final Pattern MONEY_LINE = Pattern.compile("`provider`, at line (\\d+) of");
  private static final String OPEN = "The shop is open: ";
  private static final String MAP = "document.querySelector('seatkeeper-map')";

  @TempDir private Path folder;

  @Test
  void shouldLeadToAPaidTicket() throws Exception {
    visit(FirstTicketTest::buy);
  }

  @Test
  void shouldSellASeatThatWasAddedAfterTheFirstOrder() throws Exception {
    visit(FirstTicketTest::buyOneMore);
  }

  /** What somebody does in the shop, at its address. */
  private interface Visit {
    void in(PageVisitor visitor, String shop);
  }

  /** Does all that the page says, and visits the shop that is there then. */
  private void visit(Visit visit) throws Exception {
    RequiredProgram.node().path();
    RequiredProgram.curl().path();
    List<String> commands = blocks("sh");

    try (Chromium chromium = new Chromium();
        Program node = serve(commands.getFirst())) {
      String url = node.awaitReady().substring(NodeProcess.READY.length());
      try (Program shop = type(commands.subList(1, commands.size()), url)) {
        shop.awaitOutput("the shop is open", said -> said.contains(OPEN));
        assertThat(shop.output()).contains("\"state\":\"captured\"");
        try (PageVisitor visitor = new PageVisitor(chromium.launch(), Look.LIGHT)) {
          visit.in(
              visitor,
              shop.output().substring(shop.output().indexOf(OPEN) + OPEN.length()).strip());
        }
      }
    }
  }

  @Test
  void shouldQuoteTheExampleShopVerbatim() throws Exception {
    String server = Files.readString(SHOP.resolve("server.mjs"), UTF_8);
    String page = Files.readString(SHOP.resolve("index.html"), UTF_8);

    assertThat(blocks("js")).isNotEmpty().allSatisfy(quote -> assertThat(server).contains(quote));
    assertThat(blocks("html")).isNotEmpty().allSatisfy(quote -> assertThat(page).contains(quote));
  }

  @Test
  void shouldNameTheLineAtWhichRealMoneyComesIn() throws Exception {
    Matcher named = MONEY_LINE.matcher(Files.readString(PAGE, UTF_8));

    assertThat(named.find()).isTrue();
    assertThat(Files.readAllLines(SHOP.resolve("server.mjs"), UTF_8))
        .element(Integer.parseInt(named.group(1)) - 1)
        .isEqualTo("const provider = {");
  }

  /**
   * Starts the node as the page says, but on a free port and with its files in the test's folder.
   */
  private Program serve(String command) throws IOException {
    List<String> words = new ArrayList<>(List.of(here(command).strip().split(" ")));
    assertThat(words.removeFirst()).isEqualTo("./seatkeeper");
    words.addAll(List.of("--port", "0"));
    return Program.start(folder.resolve("node"), words.toArray(String[]::new));
  }

  /** Types everything else into a shell, in the project's folder; the shop comes last and stays. */
  private Program type(List<String> commands, String url) throws IOException {
    String script = here(String.join("", commands)).replace("http://localhost:8080", url);
    return Program.run(
        List.of(
            "sh",
            "-euc",
            "cd \"$1\"; export PORT=0\n" + script,
            "sh",
            Repository.root().toString()),
        folder.resolve("shop"));
  }

  private String here(String commands) {
    return commands.replace("/tmp/first-ticket", folder.resolve("first-ticket").toString());
  }

  private static void buy(PageVisitor visitor, String shop) {
    Page page = visitor.page();
    page.navigate(shop);
    page.waitForFunction("() => " + MAP + ".ready === true");
    Map<?, ?> seat = (Map<?, ?>) page.evaluate("() => " + MAP + ".locate('Stalls-D-5')");
    page.mouse().click(number(seat.get("x")), number(seat.get("y")));
    visitor.awaitText("Stalls, row D, seat 5");
    visitor.click("#order");
    visitor.awaitText("Yours until");
    Accessibility.assertAccessible(page, "an order to be paid on the example shop's page");
    visitor.click("#pay");
    visitor.awaitText("See you there!");
    visitor.assertContent();

    visitor.click("#link");
    visitor.awaitText("Your order is paid and the seats are yours.");
  }

  private static void buyOneMore(PageVisitor visitor, String shop) {
    Page page = visitor.page();
    page.navigate(shop);
    order(visitor, "Stalls-D-5");
    page.reload();
    order(visitor, "Stalls-D-6");
    assertThat(page.textContent("#pay")).isEqualTo("Pay €153.00");
    visitor.click("#pay");
    visitor.awaitText("See you there!");
    assertThat(page.textContent("#bought")).contains("seat 5", "seat 6");
  }

  private static void order(PageVisitor visitor, String seat) {
    visitor.page().waitForFunction("() => " + MAP + ".ready === true");
    visitor.page().evaluate("seat => " + MAP + ".select(seat)", seat);
    visitor.awaitText("seat " + seat.substring(seat.length() - 1));
    visitor.click("#order");
    visitor.awaitText("Yours until");
  }

  private static double number(@Nullable Object coordinate) {
    return coordinate instanceof Number number ? number.doubleValue() : Double.NaN;
  }

  /** What stands in the page's blocks of a language, in order. */
  private static List<String> blocks(String language) throws IOException {
    return Pattern.compile("(?ms)^```" + language + "\\n(.*?)^```")
        .matcher(Files.readString(PAGE, UTF_8))
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
