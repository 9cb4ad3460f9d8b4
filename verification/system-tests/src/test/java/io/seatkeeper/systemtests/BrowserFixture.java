package io.seatkeeper.systemtests;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Clock;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Chromium;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.io.TempDir;

/** A node with small shows, and browsers to visit their pages with. */
final class BrowserFixture implements AutoCloseable {
  private final Chromium chromium = new Chromium();
  private final Browser browser = chromium.launch();
  private final RunningServer server;
  private int events;

  BrowserFixture(Path folder) throws IOException {
    this.server = new RunningServer(folder, Mode.TEST);
  }

  static BrowserFixture start(@TempDir Path folder) throws IOException {
    return new BrowserFixture(folder);
  }

  /** Puts a show in the small hall on sale, where an adult pays 65 euros and a child 40. */
  Show show(String settings) {
    return show(SmallHall.drawing(), settings);
  }

  /** The same in a hall that is drawn a little differently. */
  Show show(byte[] drawing, String settings) {
    String event = "show" + ++events;
    server.putOnSale(event, "A small show", drawing, settings);
    return priced(event);
  }

  Show showWithPausedQueue() {
    Show show = show("'purchaseLimit':20").withWaitingRoom("");
    show.pauseQueue(true);
    return show;
  }

  /** The same show, not on sale yet. */
  Show draft() {
    String event = "show" + ++events;
    server.importDrawing(event, SmallHall.drawing());
    server.post(
        "/v1/events",
        "{'key':'%s','chart':'%s','name':'A small show','draft':true}".formatted(event, event));
    return priced(event);
  }

  /** Somebody in the box office, not logged in yet. */
  BoxOfficeClerk clerk(Look look) {
    return new BoxOfficeClerk(browser, look, server);
  }

  /** What the shop signs a buyer's pseudonym with. */
  String signatureOf(String buyer) {
    return new BuyerSignatures(WorkspaceKeys.hash(server.secretKey())).sign(buyer);
  }

  /** Advances the node's time, and that of a visitor from {@link Show#withAdjustableClock}. */
  void advance(Duration duration, PageVisitor visitor) {
    server.time().advance(duration);
    visitor.page().clock().fastForward(duration.toMillis());
  }

  /** The same up to an instant, unless it has passed. */
  void advanceTo(Instant instant, PageVisitor visitor) {
    Duration left = Duration.between(now(), instant);
    if (left.isPositive()) {
      advance(left, visitor);
    }
  }

  /** The node's time. */
  Instant now() {
    return server.time().instant();
  }

  /** Ends the node; its pages stay open. */
  void stop() {
    server.stop();
  }

  /** Starts the node again on what it has on disk. */
  void startAgain() throws IOException {
    server.startAgain();
  }

  private Show priced(String event) {
    Show show = new Show(event);
    show.put(
        "/prices",
        "{'currency':'EUR','feePerTicket':150,'feePerOrder':0,'ticketTypes':["
            + "{'key':'adult','name':'Adult'},{'key':'child','name':'Child'}],'prices':["
            + "{'category':'stalls','ticketType':'adult','amount':6500},"
            + "{'category':'stalls','ticketType':'child','amount':4000},"
            + "{'category':'floor','ticketType':'adult','amount':3000}]}");
    return show;
  }

  @Override
  public void close() {
    chromium.close();
    server.close();
  }

  /** One of the shows. */
  final class Show {
    private final String event;

    private Show(String event) {
      this.event = event;
    }

    String event() {
      return event;
    }

    /** Somebody on its page, where the map is live. */
    PageVisitor visit(Look look) {
      return new PageVisitor(browser, look).open(server.url("/e/" + event));
    }

    /** Somebody who reads a language, on no page yet. */
    PageVisitor reader(String language, Look look) {
      return PageVisitor.reading(language, browser, look);
    }

    /** Puts with the secret key below the event's path; single quotes stand for double ones. */
    String put(String path, String json) {
      return server.put("/v1/events/" + event + path, json);
    }

    /** Posts with the secret key below the event's path; single quotes stand for double ones. */
    String post(String path, String json) {
      return server.post("/v1/events/" + event + path, json);
    }

    /** Changes its settings; single quotes stand for double ones. */
    String change(String settings) {
      return server.patch("/v1/events/" + event, "{'settings':{" + settings + "}}");
    }

    /** Changes some of its objects; single quotes stand for double ones. */
    String updateObjects(String updates) {
      return server.updateObjects(event, updates);
    }

    /** Somebody whose browser is on no page yet. */
    PageVisitor newVisitor(Look look) {
      return new PageVisitor(browser, look);
    }

    /** The same with a clock that starts at the node's time, for {@link BrowserFixture#advance}. */
    PageVisitor withAdjustableClock(Look look) {
      PageVisitor visitor = newVisitor(look);
      visitor
          .page()
          .clock()
          .install(new Clock.InstallOptions().setTime(server.time().instant().toEpochMilli()));
      return visitor;
    }

    /** Has its buyers come in through a waiting room whose places are drawn at once. */
    Show withWaitingRoom(String more) {
      put(
          "/waiting-room",
          "{'on':true,'opensBeforeMillis':60000,'drawBeforeMillis':400" + more + "}");
      return this;
    }

    /** Stops the line, or has it move. */
    void pauseQueue(boolean paused) {
      put("/waiting-room/door", "{'paused':" + paused + "}");
    }

    /** Where its page is. */
    String url() {
      return server.url("/e/" + event);
    }

    /** A new guest's link, which skips the waiting room. */
    String guestUrl() {
      JsonObject guest = new JsonObject(post("/waiting-room/guests", "{}"));
      return url() + "#guest=" + guest.getString("holdToken");
    }

    /** The address of the page of a new order for some objects. */
    String orderUrl(String objects) {
      String token = new JsonObject(server.post("/v1/hold-tokens", "{}")).getString("holdToken");
      String named = "'holdToken':'" + token + "'";
      post("/holds", "{" + named + ",'objects':[" + objects + "]}");
      JsonObject order = new JsonObject(post("/orders", "{" + named + "}"));
      return server.url(order.getString("link"));
    }

    /** Reads with the secret key below the event's path. */
    String get(String path) {
      return server.get("/v1/events/" + event + path);
    }
  }
}
