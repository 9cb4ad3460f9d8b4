package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.model.Books.Method;
import io.seatkeeper.server.model.Books.Movement;
import io.seatkeeper.server.model.Ledger.Stage;
import io.vertx.core.json.JsonObject;
import java.util.List;

/** Money that changes hands at a till, and what the tills say about it. */
final class Tills {
  private static final String TILL = "POST /v1/tills/{till}/";

  private Tills() {}

  /** A till that the run has opened. */
  record Till(Workspace workspace, String id, long change) {}

  static void pay(Run run) {
    run.order(Tills::canPay)
        .ifPresent(order -> {
          boolean sale = !order.is(Stage.BOOKED) && order.deposits() == 0;
          Method method = send(run, order, "payments", new JsonObject());
          if (order.free) {
            order.authorise("");
            return;
          }
          order.payInFull(order.outstanding(), "", method, false);
          if (sale) {
            SettlementChecks.sameDay(run, order, method.till());
          }
        });
  }

  /** An open sale becomes a reservation for the rest. */
  static void payPart(Run run) {
    run.order(order -> canPay(order) && order.outstanding() > 1)
        .ifPresent(order -> {
          long amount = run.random.nextLong(1, order.outstanding());
          Method method = send(run, order, "payments", JsonObject.of("amount", amount));
          if (order.is(Stage.OPEN)) {
            order.reserve("counter");
          }
          order.payPart(amount, "", method);
        });
  }

  private static boolean canPay(Order order) {
    return order.is(Stage.OPEN, Stage.RESERVED) || order.owed() > 0;
  }

  static void refund(Run run) {
    run.order(order -> order.due() > 0)
        .ifPresent(order -> {
          Method method = send(run, order, "refunds", new JsonObject());
          order.refund(_ -> true, _ -> method);
        });
  }

  private static Method send(Run run, Order order, String step, JsonObject body) {
    String key = run.seller(order.event);
    Till till =
        run.ledger.openTills.computeIfAbsent(
            order.event.workspace, workspace -> open(run, workspace, key));
    String way = run.pick(List.of("cash", "cash", "terminal"));
    body.put("event", order.event.key).put("order", order.reference).put("way", way);
    run.change(key, TILL + step, body, till.id);
    return new Method(way, till.id);
  }

  private static Till open(Run run, Workspace workspace, String key) {
    long change = 5000L * run.random.nextInt(3);
    JsonObject opening = JsonObject.of("name", "Till", "currency", "EUR", "change", change);
    String id = run.change(key, "POST /v1/tills", opening).getString("till");
    run.ledger.tills.add(new Till(workspace, id, change));
    return run.ledger.tills.getLast();
  }

  static void close(Run run) {
    for (Workspace workspace : run.node.workspaces) {
      Till till = run.ledger.openTills.remove(workspace);
      if (till != null) {
        JsonObject counted = JsonObject.of("counted", 0);
        check(run, till, run.change(workspace.owner(), TILL + "closing", counted, till.id));
      }
    }
  }

  static void checkOpen(Run run, Workspace workspace) {
    Till till = run.ledger.openTills.get(workspace);
    if (till != null) {
      JsonObject page = run.read(workspace.reader(), "/v1/open-tills");
      check(run, till, find(objects(page, "items"), till));
    }
  }

  /** The list has every till that the run has opened in the workspace, closed ones too. */
  static void checkAll(Run run, Workspace workspace, List<JsonObject> shown) {
    run.ledger.tills.stream()
        .filter(till -> till.workspace.equals(workspace))
        .forEach(till -> check(run, till, find(shown, till)));
  }

  private static JsonObject find(List<JsonObject> shown, Till till) {
    return shown.stream()
        .filter(item -> item.getString("till").equals(till.id))
        .findFirst()
        .orElseThrow(() -> new Fault("a till is listed", till.id));
  }

  private static void check(Run run, Till till, JsonObject shown) {
    Figures expected = new Figures().add("expected", till.change);
    for (Order order : run.ledger.orders) {
      for (Movement movement : order.books.movements()) {
        if (movement.method.till().equals(till.id)) {
          String way = movement.method.name();
          expected
              .add(way + (movement.isPayment() ? "" : "Returned"), movement.amount)
              .add("expected", way.equals("cash") ? movement.net() : 0);
        }
      }
    }
    Fault.requireEqual(
        "a till has what was paid and refunded at it",
        new Figures()
            .addFields(shown, "expected")
            .addFields(
                shown.getJsonObject("sums"),
                "cash",
                "terminal",
                "cashReturned",
                "terminalReturned"),
        expected);
  }
}
