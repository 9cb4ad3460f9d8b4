package io.seatkeeper.server.sales.waitingroom;

import java.util.List;
import java.util.stream.Stream;

/**
 * The organiser's additional settings for an event's queue, stored separately from its waiting
 * room.
 *
 * @param message for all who wait; empty for none
 * @param byMail whether people register by a link in a mail
 * @param smsUrl where links go that are to reach a phone; empty for nowhere
 * @param byCode whether people register with a code
 * @param codes how many codes were made
 */
@io.avaje.jsonb.Json
record QueueSupplementalSettings(
    String message, boolean byMail, String smsUrl, boolean byCode, int codes) {

  static final QueueSupplementalSettings NONE =
      new QueueSupplementalSettings("", false, "", false, 0);

  /** Returns the enabled methods; empty if no registration is needed. */
  List<String> registrationMethods() {
    return Stream.of(byMail ? "mail" : "", smsUrl.isEmpty() ? "" : "phone", byCode ? "code" : "")
        .filter(way -> !way.isEmpty())
        .toList();
  }
}
