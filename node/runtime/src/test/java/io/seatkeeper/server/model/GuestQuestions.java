package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.EVENT;

import java.util.List;

/** Guest lists in words that the import does not know. */
final class GuestQuestions {
  private static final String PLAIN = "POST " + EVENT + "/guest-imports";
  private static final String ROUTE = PLAIN + "?ask=true";
  private static final String ANSWER = "&columns=name,seat,status:tak=yes%%7Cnie=no";

  private GuestQuestions() {}

  static void answer(Run run) {
    send(run, ROUTE + ANSWER, "");
  }

  /** The list is asked about unless its cell remembers an answer, and is never booked whole. */
  static void relyOnEarlierAnswer(Run run) {
    send(run, ROUTE, "LIST_FAULTY");
  }

  private static void send(Run run, String route, String rejections) {
    run.eventOnSale()
        .ifPresent(event -> {
          List<Ticket> seats = run.ledger.free(event, 2);
          String list =
              "Name,Seat,Potwierdzony\n%s,%s,tak\n%s,%s,nie\n"
                  .formatted(
                      run.unique("Guest"),
                      seats.getFirst().label(),
                      run.unique("Guest"),
                      seats.getLast().label());
          Fault.requireEqual(
              "a call without options asks, whatever was answered before",
              run.changeUnless("LIST_FAULTY", event.workspace.owner(), PLAIN, list, event.key)
                  .isPresent(),
              false);
          run.changeUnless(rejections, event.workspace.owner(), route, list, event.key)
              .ifPresent(imported -> {
                run.history.removeLast();
                Fault.requireEqual(
                    "only the confirmed guest is booked", imported.getInteger("people"), 1);
                Sales.recordGuest(run, event, seats.getFirst().label());
              });
        });
  }
}
