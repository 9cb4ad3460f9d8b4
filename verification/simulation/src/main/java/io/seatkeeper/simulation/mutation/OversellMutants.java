package io.seatkeeper.simulation.mutation;

import io.seatkeeper.simulation.mutation.EngineMutant.Edit;
import java.util.List;

/** Mutants that sell what must not be sold. */
final class OversellMutants {
  private OversellMutants() {}

  static List<EngineMutant> all() {
    return List.of(
        new EngineMutant(
            "double-sale",
            "Whoever asks for a held or booked seat gets it; the one who had it is not told.",
            2,
            List.of(
                new Edit(
                    "engine/SelectionCheck.java",
                    "return event.objects().status(object) == EventView.FREE\n        ? null",
                    "return event.objects().status(object) <= EventView.BOOKED\n        ? null"),
                new Edit(
                    "state/EventOwnership.java",
                    "changeOwner(object, EventView.FREE, 0, EventView.HELD, token);",
                    "changeOwner(object, event.objects().status(object),"
                        + " event.objects().owner(object), EventView.HELD, token);"))),
        new EngineMutant(
            "area-off-by-one",
            "An area takes one person more than its capacity.",
            2,
            List.of(
                new Edit(
                    "state/AreaState.java",
                    "return capacities[place] - held[place] - booked[place];",
                    "return capacities[place] - held[place] - booked[place] + 1;"))),
        new EngineMutant(
            "best-takes-blocked",
            "Best available skips the check whether a seat is blocked or off sale.",
            2,
            List.of(
                new Edit(
                    "state/EventInventoryTable.java",
                    "seat && (word & STATE_MASK) == OPEN",
                    "seat && (word & STATUS_MASK) == OPEN"))),
        new EngineMutant(
            "best-at-random",
            "Best available throws dice between choices that are equally good.",
            3,
            List.of(
                new Edit(
                    "bestavailable/BestAvailable.java",
                    "(cost == cleanCost && start < cleanStart)",
                    "(cost == cleanCost && Math.random() < 0.5)"))),
        new EngineMutant(
            "limit-counts-bookings",
            "The purchase limit counts what a buyer has booked, and not what they hold.",
            3,
            List.of(
                new Edit(
                    "engine/LeaseCheck.java",
                    "int max = event.settings().purchaseLimit();",
                    """
                    int max = event.settings().purchaseLimit();
                    int heldPeople = 0;
                    for (int object = 0; object < event.objects().size(); object++) {
                      long holder = event.tokenOf(object);
                      if (holder != 0 && tokens.buyer(tokens.slotOf(holder)).equals(buyer)) {
                        heldPeople += event.quantityFor(object);
                      }
                    }\
                    """),
                new Edit(
                    "engine/LeaseCheck.java",
                    "event.quantityOf(buyer)",
                    "event.quantityOf(buyer) - heldPeople"))),
        new EngineMutant(
            "half-done",
            "A booking takes its first seat before it finds that it cannot have the second.",
            2,
            List.of(
                new Edit(
                    "engine/BookingHandler.java",
                    """
                    if (rejected != null) {
                              return rejected;
                            }
                          }
                        }
                        return null;
                      }

                      private @Nullable Rejected checkFree(\
                    """,
                    """
                    if (rejected != null) {
                              if (at == 0 && position > 0) {
                                Selection first =
                                    Selection.withQuantities(
                                        selection.event(),
                                        new int[] {selection.object(0)},
                                        new int[] {selection.quantity(0)});
                                apply(
                                    new BookObjects(
                                        command.token(),
                                        command.order(),
                                        command.buyer(),
                                        java.util.List.of(first),
                                        command.access()));
                              }
                              return rejected;
                            }
                          }
                        }
                        return null;
                      }

                      private @Nullable Rejected checkFree(\
                    """))),
        new EngineMutant(
            "foreign-release",
            "Whoever names any token releases what another token holds.",
            12,
            List.of(
                new Edit(
                    "engine/ReleaseHandler.java",
                    ": event.tokenOf(object) == command.token();",
                    ": event.tokenOf(object) != 0;"),
                new Edit(
                    "engine/ReleaseHandler.java",
                    "event, object, quantity, tokens.slotOf(command.token()), Reason.RELEASED);",
                    """
                    event,
                    object,
                    quantity,
                    tokens.slotOf(
                        event.objects().isArea(object) ? command.token() : event.tokenOf(object)),
                    Reason.RELEASED);\
                    """))),
        new EngineMutant(
            "lost-payment",
            "Money for an order that has ended is acknowledged and not written down.",
            3,
            List.of(
                new Edit(
                    "engine/OrderHandler.java",
                    "private Outcome paymentRecorded(OrderView next) {",
                    "private Outcome paymentRecorded(OrderView next) { if"
                        + " (!next.state().isBooked()) return new PaymentRecorded(next.reference(),"
                        + " next.state());"))));
  }
}
