package io.seatkeeper.server.tickets.resale;

import static io.seatkeeper.server.http.TestShop.succeeded;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.http.TestResale;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestShop.Opened;
import io.seatkeeper.server.tickets.TicketCode;
import io.seatkeeper.server.tickets.checkin.Scan;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.io.TempDir;

/** A node with adjustable time, and its mail server. */
public record ResaleNode(TestServer server, TestMailServer post) implements AutoCloseable {
  static ResaleNode start(@TempDir Path directory) {
    TestMailServer post = TestMailServer.open();
    return new ResaleNode(
        TestServer.start(
            TestServer.adjustableConfig(directory).withMail(post.settings("https://t.example"))),
        post);
  }

  public TestResale open(String event, int seats) {
    return TestResale.open(server, event, seats);
  }

  void await(String what, BooleanSupplier condition) {
    server.advanceUntil(what, Duration.ofMillis(250), condition);
  }

  /** Waits for an email whose subject begins with some words, and returns its text. */
  public String mail(String address, String subject) {
    await(address + " gets " + subject, () -> find(address, subject).isPresent());
    return find(address, subject).orElseThrow().text("text/plain");
  }

  private Optional<TestMailServer.Received> find(String address, String subject) {
    return post.emailsTo(address).stream()
        .filter(email -> email.subject().startsWith(subject))
        .findFirst();
  }

  /** The types of an event's changes, of the given families. */
  public List<String> changes(String event, String types) {
    return new JsonObject(
            succeeded(server.get("/v1/changes?limit=1000&types=" + types + "&event=" + event))
                .body())
        .getJsonArray("items").stream().map(item -> ((JsonObject) item).getString("type")).toList();
  }

  /** Checks in the first ticket of an order. */
  void scan(TestResale resale, Opened order) {
    scan(resale, order, resale.tickets(order).getFirst().getString("ticket"));
  }

  void scan(TestResale resale, Opened order, String ticket) {
    String event = resale.shop().event();
    String[] name = ticket.split("-", 2);
    Scan scan =
        new Scan(
            Integer.parseInt(name[0]),
            Integer.parseInt(name[1]),
            TicketCode.orderNumber(order.order()),
            server.time().millis() / 1000,
            Scan.Step.IN,
            false,
            false);
    succeeded(
        server.post(
            "/v1/door/scans",
            JsonObject.of(
                    "pass",
                    pass(event),
                    "event",
                    event,
                    "phone",
                    "4f1c09ab37de",
                    "from",
                    0,
                    "scans",
                    List.of(scan.toBase64()),
                    "heard",
                    List.of())
                .encode()));
  }

  /** The check-in list. */
  String doorList(String event) {
    return succeeded(
            server.post(
                "/v1/door/places", JsonObject.of("pass", pass(event), "event", event).encode()))
        .body();
  }

  private Object pass(String event) {
    return succeeded(
            server.post(
                "/v1/door-passes",
                JsonObject.of("events", List.of(event), "entrance", "Main").encode()))
        .json("pass");
  }

  @Override
  public void close() {
    server.close();
    post.close();
  }

  void dispute(String event, Opened order) {
    String dispute =
        JsonObject.of(
                "event",
                event,
                "order",
                order.order(),
                "payment",
                "charge",
                "state",
                "open",
                "reason",
                "fraudulent",
                "amount",
                6750,
                "currency",
                "EUR",
                "openedAt",
                "2026-11-01T10:00:00Z")
            .encode();
    String workspace = server.shard().read(view -> view.workspaces().getFirst().workspace());
    server
        .shard()
        .submit(
            Request.unkeyed(
                new StoreDocument(
                    workspace,
                    "dispute/dp_" + event,
                    0,
                    Bytes.copyOf(dispute.getBytes(StandardCharsets.UTF_8)))))
        .join();
  }
}
