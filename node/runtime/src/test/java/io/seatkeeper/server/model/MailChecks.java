package io.seatkeeper.server.model;

import static io.seatkeeper.server.model.Run.objects;

import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.model.Books.Kind;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.regex.Pattern;

/** Every affected buyer was told, with the right amount. */
final class MailChecks {
  private static final Pattern COMES_BACK = Pattern.compile("We’ll refund €([\\d,.]+)\\. ");
  private static final Pattern CAME_BACK = Pattern.compile("€([\\d,.]+) has already been refunded");

  /** The checks poll, and would spend most of their time on decoding the same mails. */
  private static final Map<Object, Mail> PARSED = Collections.synchronizedMap(new WeakHashMap<>());

  private MailChecks() {}

  /** A mail as its buyer reads it. */
  record Mail(String subject, String text) {
    boolean isCancellation() {
      return subject.matches(
          "(Order cancelled|Event cancelled|Reservation (expired|ended)|Your tickets were"
              + " resold).*");
    }
  }

  /** Mails arrive at least once. A second copy has the same Message-ID, and replaces the first. */
  static List<Mail> received(Run run, Order order) {
    Map<String, Mail> byId = new LinkedHashMap<>();
    for (TestMailServer.Received letter : run.node.post.emailsTo(order.mail)) {
      byId.put(
          letter.header("Message-ID"),
          PARSED.computeIfAbsent(
              letter.message(), _ -> new Mail(letter.subject(), letter.text("text/plain"))));
    }
    return byId.values().stream()
        .filter(mail -> !mail.subject.startsWith(Audience.SUBJECT))
        .toList();
  }

  static void all(Run run) {
    for (Order order : run.ledger.orders) {
      if (order.mail.isEmpty()) {
        continue;
      }
      if (run.trial != null && !order.event.workspace.isLive()) {
        Fault.requireEqual(
            "a test workspace sends no mail through the live mail server",
            received(run, order).size(),
            run.trial.mails().getOrDefault(order, 0));
      } else {
        check(order, received(run, order));
        Fault.require(
            "no mail waits",
            objects(run.read(order, "/buyer"), "mails").stream()
                .noneMatch(mail -> mail.getString("state").equals("waiting")),
            order.reference);
      }
    }
  }

  private static void check(Order order, List<Mail> mails) {
    long refunded = order.books.refunded() - order.books.chargedBack();
    long back = refunded + order.due();
    // What a bank takes or sends back can overtake a promise, which the mails then still contain.
    boolean overtaken = order.books.has(each -> each.is(Kind.CHARGEBACK, Kind.REVERSAL));
    long named = sum(mails, COMES_BACK) + sum(mails, CAME_BACK);
    String detail =
        "%s, %d back, %d refunded: %s".formatted(order.reference, back, refunded, mails);
    switch (order.stage) {
      case OPEN, AUTHORISED -> Fault.require("no mail before a booking", mails.isEmpty(), detail);
      case RESERVED -> {
        String last = mails.isEmpty() ? "" : mails.getLast().text();
        Fault.require(
            "a buyer who pays later is told how much, and where",
            last.contains("€" + BigDecimal.valueOf(order.outstanding(), 2))
                && last.contains(order.way.equals("transfer") ? Organiser.IBAN : "box office"),
            detail);
      }
      case BOOKED -> {
        Fault.require(
            "a buyer gets the tickets",
            mails.stream().anyMatch(mail -> mail.subject().contains("tickets")),
            detail);
        Fault.require(
            "a buyer is told of each refund",
            refunded <= named && (overtaken || named <= back),
            detail);
      }
      case ENDED -> {
        List<Mail> cancellations = mails.stream().filter(Mail::isCancellation).toList();
        boolean affected = back > 0 || !order.way.isEmpty() || !mails.isEmpty();
        Fault.require(
            "a buyer is told that the order ended", affected != cancellations.isEmpty(), detail);
        Fault.require(
            "a cancellation promises no money that was refunded before",
            overtaken || sum(cancellations, COMES_BACK) <= back - order.refundedBeforeEnd,
            detail);
        Fault.require(
            "the mails name all money that goes back, once",
            (overtaken || named <= back) && named >= back - order.books.overdrawingRefunds(),
            detail);
      }
    }
  }

  private static long sum(List<Mail> mails, Pattern amount) {
    return mails.stream()
        .flatMap(mail -> amount.matcher(mail.text()).results())
        .mapToLong(match -> Long.parseLong(match.group(1).replaceAll("[,.]", "")))
        .sum();
  }
}
