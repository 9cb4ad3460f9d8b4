package io.seatkeeper.server.state.watch;

import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import java.util.List;

/**
 * The data that a task depends on, besides the events' own state.
 *
 * @param documents kinds that belong to an event's key or to a placement group
 * @param records kinds whose keys name a placement group
 * @param orders whether the task needs {@link EventVisit#changedOrders}
 */
public record Triggers(
    List<DocumentKind<?>> documents, List<PersonalDataKind<?>> records, boolean orders) {
  public static Triggers of(DocumentKind<?>... documents) {
    return new Triggers(List.of(documents), List.of(), false);
  }

  /** Only for tasks on the leader of the personal data log. */
  public Triggers withRecords(PersonalDataKind<?>... kinds) {
    return new Triggers(documents, List.of(kinds), orders);
  }

  public Triggers withOrders() {
    return new Triggers(documents, records, true);
  }
}
