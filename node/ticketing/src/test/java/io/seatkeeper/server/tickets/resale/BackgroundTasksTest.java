package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.watch.EventWatcher;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Each test lets the tasks come to rest first, so that only its last step can wake them. */
@Isolated
@Tag("integration")
class BackgroundTasksTest {
  @Started private static ResaleNode node;

  private static final Queue<String> VISITS = new ConcurrentLinkedQueue<>();

  @BeforeAll
  static void start() {
    AppenderBase<ILoggingEvent> appender =
        new AppenderBase<>() {
          @Override
          protected void append(ILoggingEvent line) {
            // Other tests' nodes share the logger.
            if (line.getFormattedMessage().contains(" resting-")) {
              VISITS.add(line.getFormattedMessage());
            }
          }
        };
    appender.start();
    logger().addAppender(appender);
    logger().setAdditive(false);
    logger().setLevel(Level.TRACE);
  }

  @AfterAll
  static void stopTracing() {
    logger().setLevel(null);
    logger().setAdditive(true);
    logger().detachAndStopAllAppenders();
  }

  private static Logger logger() {
    return (Logger) LoggerFactory.getLogger(EventWatcher.class);
  }

  /** Fails if any task polls an event. */
  private static void awaitRest() {
    Until.holds(
        "no task visits an event",
        () -> {
          VISITS.clear();
          node.server().advance(Duration.ofSeconds(61));
          node.server().advance(Duration.ofSeconds(61));
          return VISITS.isEmpty();
        });
  }

  private static TestResale open(String name) {
    return node.open("resting-" + name, 2);
  }

  private static void put(TestResale resale, String path, String field, Object value) {
    succeeded(node.server().put(resale.shop().path(path), JsonObject.of(field, value).encode()));
  }

  private static String inHours(int hours) {
    return node.server()
        .time()
        .instant()
        .plus(Duration.ofHours(hours))
        .truncatedTo(ChronoUnit.SECONDS)
        .toString();
  }

  private static void awaitEvent(TestResale resale, String what, Predicate<EventView> condition) {
    node.await(
        what,
        () ->
            node.server()
                .shard()
                .read(view ->
                    condition.test(
                        Objects.requireNonNull(view.eventByKey(resale.shop().event())))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"scan", "dispute", "settings", "date", "deadline"})
  void shouldWithdrawARestingReturn(String cause) {
    TestResale resale = open(cause);
    put(resale, "/show", "startsAt", inHours(24));
    Opened seller = resale.sell(cause + "@example.org", "A-1");
    succeeded(resale.offerReturn(seller));
    awaitRest();

    switch (cause) {
      case "scan" -> node.scan(resale, seller);
      case "dispute" -> node.dispute(resale.shop().event(), seller);
      case "settings" -> put(resale, "/resale", "waitingList", true);
      case "date" -> put(resale, "/show", "startsAt", inHours(1));
      default -> node.server().advance(Duration.ofHours(22));
    }

    awaitEvent(resale, "it is withdrawn", event -> event.returnOffers().isEmpty());
    assertThat(VISITS).isNotEmpty();
  }

  @Test
  void shouldRestWhileOnlyStaffCanRefundASeller() {
    TestResale resale = open("due");
    Opened seller = resale.sell("due@example.org", "A-1");
    succeeded(resale.offerReturn(seller));
    resale.sell("next@example.org", "A-1");
    awaitRest();

    node.server().advance(Duration.ofHours(1));

    node.await(
        "the refund is retried",
        () -> VISITS.contains("Task resale-refunds visits event resting-due"));
  }

  @Test
  void shouldRefundTheSellerOfARestingReturn() {
    TestResale resale = open("refunded");
    Opened seller = resale.shop().buy("A-1");
    succeeded(resale.offerReturn(seller));
    awaitRest();

    resale.sell("next@example.org", "A-1");

    node.await(
        "the card is refunded", () -> resale.shop().getAsShop(seller).number("refunded") > 0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldCloseAReopenedSaleAgain(boolean cancelled) {
    TestResale resale = open("reopened-" + cancelled);
    resale.shop().buy("A-1");
    if (cancelled) {
      put(resale, "/calling-off", "returnMoney", false);
    } else {
      put(resale, "/show", "saleEndsAt", inHours(1));
      awaitRest();
      node.server().advance(Duration.ofHours(1));
    }
    awaitEvent(resale, "it is closed", event -> event.sale().state() == SaleState.CLOSED);
    awaitRest();

    Shard shard = node.server().shard();
    int number = shard.read(view -> WorkspaceScope.any().eventNumber(view, resale.shop().event()));
    shard.submit(Request.unkeyed(new SetSaleState(number, SaleState.ON_SALE))).join();

    awaitEvent(resale, "it is closed again", event -> event.sale().state() == SaleState.CLOSED);
  }

  @Test
  void shouldRemindWhenTheTimeHasCome() {
    TestResale resale = open("reminded");
    resale.sell("early@example.org", "A-1");
    node.mail("early@example.org", "Your ticket");
    put(resale, "/show", "startsAt", inHours(48));
    put(resale, "/mails/reminder", "hours", 24);
    awaitRest();

    node.server().advance(Duration.ofHours(24));

    node.mail("early@example.org", "Reminder");
    awaitRest();
  }

  @Test
  void shouldRemindABuyerWhoChangesToADateThatWasReminded() {
    TestShop first = TestShop.open(node.server(), "resting-run.first");
    TestResale second = new TestResale(TestShop.open(node.server(), "resting-run.second"));
    Opened order = new TestResale(first).sell("changer@example.org", "Stalls-A-1");
    node.mail("changer@example.org", "Your ticket");
    put(second, "/show", "startsAt", inHours(48));
    put(second, "/mails/reminder", "hours", 24);
    awaitRest();
    node.server().advance(Duration.ofHours(24));
    awaitRest();

    succeeded(
        first.step(
            order,
            "corrections",
            """
            {"returned":[{"label":"Stalls-A-1"}],
             "taken":[{"label":"Stalls-A-1","event":"resting-run.second"}]}
            """));
    awaitRest();

    node.mail("changer@example.org", "Reminder");
  }

  @Test
  void shouldRestWhileAMessageWaitsForItsHourlyLimit() {
    TestResale resale = open("message");
    resale.sell("one@example.org", "A-1");
    resale.sell("two@example.org", "A-2");
    String path = resale.shop().path("/messages");
    succeeded(
        node.server()
            .post(
                path,
                JsonObject.of("subject", "Doors", "text", "At eight.", "perHour", 1).encode()));
    node.await("one is sent", () -> node.server().get(path).body().contains("\"sent\":1"));
    awaitRest();
    assertThat(node.server().get(path).body()).contains("\"sent\":1");

    node.server().advance(Duration.ofHours(1));

    node.await(
        "it is finished", () -> node.server().get(path).body().contains("\"state\":\"sent\""));
  }
}
