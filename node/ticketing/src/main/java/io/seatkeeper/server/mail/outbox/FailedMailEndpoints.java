package io.seatkeeper.server.mail.outbox;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.server.mail.notifications.MailRequests.FailedMail;
import io.seatkeeper.server.mail.notifications.MailRequests.FailedMailList;
import io.seatkeeper.server.mail.notifications.MailRequests.MailRetry;
import io.seatkeeper.server.mail.notifications.MailRequests.WrittenTo;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.PersonalDataStore.StoredBuyer;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.personaldata.store.UndeliveredMails;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.CellRouting;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Endpoints that list and resend the emails that did not reach their recipients. */
public record FailedMailEndpoints(
    PersonalDataStore personalData, MailOutbox outbox, NotificationService notifications) {
  private static final String PATH = "/v1/mails/failures";
  private static final int MAX_LISTED = 1_000;

  /** Buyers per log entry. */
  private static final int BATCH = 100;

  public List<Route> routes() {
    return List.of(
        Route.get(PATH, WORKSPACE, SECRET)
            .routedTo(
                CellRouting.merging(
                    FailedMailList.class,
                    lists ->
                        newestFirst(
                            lists.stream().flatMap(list -> list.items().stream()),
                            lists.stream().mapToInt(FailedMailList::total).sum())))
            .allowing(BOX_OFFICE)
            .returning(200, FailedMailList.class)
            .handle(this::list),
        Route.post(PATH + "/retries", WORKSPACE, SECRET)
            .routedTo(
                CellRouting.merging(
                    WrittenTo.class,
                    parts -> new WrittenTo(parts.stream().mapToInt(WrittenTo::buyers).sum())))
            .allowing(BOX_OFFICE)
            .accepting(MailRetry.class)
            .returning(200, WrittenTo.class)
            .handle(this::retry));
  }

  private ApiResponse list(Exchange exchange) {
    List<FailedMail> failedMails = new ArrayList<>();
    String workspace = exchange.credential().workspace();
    for (StoredBuyer record : personalData.index().buyersWithFailedMails(workspace, MAX_LISTED)) {
      Buyer buyer = record.buyer();
      buyer
          .failedMails()
          .forEach(mail ->
              failedMails.add(new FailedMail(buyer.event(), buyer.order(), buyer.mail(), mail)));
    }
    List<UndeliveredMails.Failure> others = outbox.undelivered().all(workspace);
    // Outsiders can cause these, and must not push buyers off the list.
    for (UndeliveredMails.Failure failure :
        others.subList(0, Math.clamp((long) MAX_LISTED - failedMails.size(), 0, others.size()))) {
      QueuedEmail email = failure.queued();
      failedMails.add(
          new FailedMail(email == null ? "" : email.event(), "", failure.mail(), failure.result()));
    }

    int total =
        Math.max(
            failedMails.size(),
            (int) personalData.index().failedMailCount(workspace) + others.size());
    return ApiResponse.json(200, newestFirst(failedMails.stream(), total));
  }

  private static FailedMailList newestFirst(Stream<FailedMail> mails, int total) {
    return new FailedMailList(
        mails
            .sorted(
                Comparator.comparing((FailedMail entry) -> Instant.parse(entry.mail().at()))
                    .reversed())
            .limit(MAX_LISTED)
            .toList(),
        total);
  }

  private ApiResponse retry(Exchange exchange) throws InterruptedException {
    String order = exchange.body(MailRetry.class).order();
    notifications.requireMailServer();
    String workspace = exchange.credential().workspace();
    List<StoredBuyer> buyers =
        personalData.index().buyersWithFailedMails(workspace, Integer.MAX_VALUE).stream()
            .filter(storedBuyer -> order == null || storedBuyer.buyer().order().equals(order))
            .filter(storedBuyer -> !storedBuyer.buyer().failedMails().isEmpty())
            .toList();
    for (int first = 0; first < buyers.size(); first += BATCH) {
      requeue(workspace, buyers.subList(first, Math.min(buyers.size(), first + BATCH)));
    }
    int others = order == null ? outbox.undelivered().requeue(workspace) : 0;
    return ApiResponse.json(200, new WrittenTo(buyers.size() + others));
  }

  /** Reads the buyers again whenever one of them has changed meanwhile. */
  private void requeue(String workspace, List<StoredBuyer> batch) throws InterruptedException {
    List<StoredBuyer> current = batch;
    while (!outbox.requeueFailed(workspace, current)) {
      current =
          current.stream()
              .flatMap(storedBuyer ->
                  Stream.ofNullable(
                      personalData.buyer(
                          workspace, storedBuyer.group(), storedBuyer.buyer().order())))
              .toList();
    }
  }
}
