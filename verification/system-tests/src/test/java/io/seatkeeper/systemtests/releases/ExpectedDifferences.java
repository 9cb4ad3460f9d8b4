package io.seatkeeper.systemtests.releases;

import io.seatkeeper.systemtests.releases.SavedInstallation.Manifest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The only ways in which a read may differ from what a release responded. Each rule gives its
 * reason, and says what the new value must be wherever that can be known.
 */
final class ExpectedDifferences {
  /** What has happened to the files since the release responded. */
  enum History {
    OPENED,
    RESTORED,
    /** Restored to an earlier point, after which the later sales were applied. */
    RECONCILED
  }

  /** An event's version, where a response about it or a list of events shows it. */
  private static final String VERSION =
      "(/v1/events/%s(/\\w+)?#(/event)?|/v1/[a-z-]*events#/items/\\d+)/version";

  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");

  private final List<Predicate<Difference>> rules = new ArrayList<>();

  private final Manifest manifest;
  private final long elapsedMillis;

  /** Create it after the reads, so that it knows how much time they can have taken. */
  ExpectedDifferences(OpenedInstallation installation, History history) {
    this.manifest = installation.manifest;
    this.elapsedMillis = installation.time.millis() - manifest.restorePoint().toEpochMilli();
    int version = manifest.version();
    allowTimeToPass();
    // Links have their key in the fragment since feature version 31.
    allow(".*/(link|url)", d -> withKeyInFragment(d).equals(now(d)));
    // Releases up to 19c300ae left retained fees, refunds due and offered tickets out of a run.
    allow(
        "/v1/(runs|events/[^/]+/run)#.*/(paid/\\d+/amount|booked)",
        d -> number(d.now()) > number(d.then()));
    if (history != History.OPENED) {
      allowRestore();
    }
    if (history == History.RECONCILED) {
      allowReconciliation();
    }
    if (version == Since.TICKETS) {
      allowChangesSinceVersion10(installation.lostDispute());
    }
    if (version >= Since.TICKETS && version <= Since.CONTINUOUS_BACKUP) {
      allowChangesSinceVersion14();
    }
    if (version <= Since.ARCHIVE) {
      allowChangesSinceVersion22();
    }
  }

  boolean contain(Difference difference) {
    return !difference.where().endsWith("#status")
        && rules.stream().anyMatch(rule -> rule.test(difference));
  }

  private void allowTimeToPass() {
    // Clocks, positions in the log, and a signature over the current time.
    allow(".*/(now|ageMillis)|/v1/door/places#/seconds|.*/objects#/token|/v1/changes.*#/cursor");
    allow(".*/line/batches#/(atMillis|signature)");
    allow(
        ".*/(remainingMillis|opensInMillis|endsInMillis)",
        d -> isElapsed(number(d.then()) - number(d.now())));
    // Only the time during which a log has a leader counts towards this deadline.
    allow(
        "/v1/deleted-events#/items/\\d+/until", d -> isElapsed(millis(d.now()) - millis(d.then())));
    // A pending webhook delivery is tried again.
    allow("/v1/webhooks#/items/0/deliveries/0/(attempts|triedAt|nextAt)");
    // These come from the test's own mail server and fake Stripe, not from stored data.
    allow("/v1/connections#/(mail/account/.*|cards/script)|/v1/payment-methods#/walletDomain/.*");
  }

  private void allowRestore() {
    // New tickets get a new key. IssuedDocuments checks that the release's key is still accepted.
    allow("/v1/ticket-key#/publicKey|/v1/door#/ticketKey");
    // Every webhook is told of the restore.
    allow("/v1/webhooks#/items/0/deliveries", d -> now(d).contains("workspace.restored"));
    // A restore closes and reopens the waiting list, to make its offers again.
    allow(
        "/v1/events/resale/audit.*#(/items)?",
        d -> gained(d) == 3 && keeps(d, items(d.then()).size()));
    allow(VERSION.formatted("resale"), d -> number(d.now()) == number(d.then()) + 3);
  }

  private void allowReconciliation() {
    // After the restore point, an event's history has the reconciliation instead of the checkouts.
    allow(
        "/v1/events/(gala|moved)/audit[^#]*#(/items)?|/v1/changes.*event=(gala|moved)#/items",
        d -> keeps(d, countBeforeRestorePoint(d)));
    allow(VERSION.formatted("(gala|moved)"));
  }

  private int countBeforeRestorePoint(Difference history) {
    return (int)
        items(history.then()).stream().takeWhile(item -> !isAfterRestorePoint(item)).count();
  }

  private boolean isAfterRestorePoint(Object item) {
    Matcher time = TIME.matcher(item.toString());
    return time.find() && Instant.parse(time.group()).isAfter(manifest.restorePoint());
  }

  private void allowChangesSinceVersion10(String lostDispute) {
    // Links use mail.pages instead of the address of the request.
    allow(
        ".*/url|.*/codes\\.csv#/\\d+",
        d ->
            now(d)
                .equals(
                    withKeyInFragment(d)
                        .replaceFirst("http://127.0.0.1:\\d+", SavedInstallation.PAGES)));
    // Receipts spell out the row and the seat.
    allow(
        ".*/receipt\\.pdf#/\\d+",
        d -> now(d).equals(then(d).replaceFirst("([A-C])-(\\d+),", "Row $1, seat $2,")));
    // The check-in list has an entry for each standing ticket, instead of one with a quantity.
    allow(
        "/v1/door/places#/parts/\\d+/(orders|objects|people|ticketTypes)",
        d ->
            gained(d) == 1
                && (d.where().endsWith("people")
                    ? sum(d.then()) == sum(d.now())
                    : Set.copyOf(items(d.then())).equals(Set.copyOf(items(d.now())))));
    // A lost dispute is recorded as a refund, with a correcting receipt.
    String lost = "/v1/events/cards/orders/" + lostDispute;
    allow(lost + "(#/(changedAt|refunded|refunds|total)|/receipt#/receipts)");
    // A ticket that is shown again may carry the time of the order's last change.
    allow(lost + "/tickets#/tickets/0/(code|picture)");
    allow("/v1/events/cards/orders#/items/\\d+/(changedAt|refunded|refunds|total)");
    allow("/v1/events/cards/orders\\.csv#/\\d+", d -> then(d).startsWith(lostDispute));
    allow("/v1/events/cards/audit[^#]*#(/items)?", d -> keeps(d, items(d.then()).size()));
    allow(
        "/v1/(events/cards/)?receipts\\.csv#", d -> gained(d) == 1 && now(d).contains(lostDispute));
    allow(VERSION.formatted("cards"), d -> number(d.now()) > number(d.then()));
    // This response had a wrong encoding.
    allow("/v1/people/copy#.*/name", d -> now(d).equals(then(d).replace('\uFFFD', 'ä')));
  }

  private void allowChangesSinceVersion14() {
    // Tickets show their price and buyer, and call an area "General admission".
    allow(
        ".*/tickets\\.pdf#/\\d+",
        d ->
            then(d).matches("Adult|Child")
                && now(d).matches(then(d) + "( · €[\\d.]+)?( · [\\w ]+ Käuferin)?"));
    allow(".*/tickets\\.pdf#/\\d+", d -> (then(d) + now(d)).equals("AreaGeneral admission"));
    // A reservation that was collected at a till counts as paid there, not by bank transfer.
    allow(
        ".*/receipts\\.csv#/\\d+",
        d -> now(d).equals(then(d).replaceFirst(",transfer$", ",terminal")));
    // An event's feed includes the orders that began with another date.
    allow(
        "/v1/changes.*event=run\\.second#/items",
        d -> gained(d) > 0 && now(d).contains("run.first"));
    // The buyer of a reservation is kept until after the event, like one who has paid.
    String reservation = Order.of(manifest.held().getJsonObject("awaitedOrder")).path("buyer");
    allow(
        reservation + "#/keptUntil",
        d -> now(d).endsWith("T18:30:00Z") && now(d).compareTo(then(d)) > 0);
  }

  private void allowChangesSinceVersion22() {
    // The export has more columns at its end.
    allow(".*/orders\\.csv#/\\d+", d -> now(d).startsWith(then(d) + ","));
    // A transferred ticket is listed under its recipient, whom a search finds.
    allow(
        ".*/resale/attendees\\.csv#/\\d+",
        d ->
            then(d).contains(",A-1,")
                && now(d)
                    .equals(
                        then(d)
                            .replaceFirst("^[^,]*,[^,]*", ",friend@example.org")
                            .replace(",en,", ",,")));
    allow("/v1/people/search#/items", d -> gained(d) == 1 && now(d).contains("\"recipient\":true"));
    // Buyers are told of changes, reservations and transfers from the last day.
    allow(".*/mails", d -> gained(d) == 1 && items(d.now()).containsAll(items(d.then())));
    // The hash that tells a scanner whether a part has changed covers more fields.
    allow("/v1/door/places#/parts/\\d+/version");
  }

  private void allow(String where) {
    allow(where, difference -> difference.now() != null);
  }

  private void allow(String where, Predicate<Difference> how) {
    Pattern pattern = Pattern.compile(where);
    rules.add(difference -> pattern.matcher(difference.where()).matches() && how.test(difference));
  }

  /** Whether a countdown can be off by so much. A restore also turns one back. */
  private boolean isElapsed(long millis) {
    return Math.abs(millis) <= elapsedMillis;
  }

  private static long millis(@Nullable Object time) {
    return Instant.parse(String.valueOf(time)).toEpochMilli();
  }

  /** Whether an array still begins with so many of its old items. */
  private static boolean keeps(Difference array, int count) {
    return items(array.now()).size() >= count
        && Difference.between("", firstItems(array.then(), count), firstItems(array.now(), count))
            .isEmpty();
  }

  private static JsonObject firstItems(@Nullable Object array, int count) {
    return JsonObject.of("items", new JsonArray(items(array).subList(0, count)));
  }

  private static long sum(@Nullable Object array) {
    return items(array).stream().mapToLong(ExpectedDifferences::number).sum();
  }

  private static long number(@Nullable Object value) {
    return value instanceof Number number ? number.longValue() : 0;
  }

  /** How many items an array has gained. */
  private static int gained(Difference difference) {
    return items(difference.now()).size() - items(difference.then()).size();
  }

  private static List<Object> items(@Nullable Object value) {
    return value instanceof JsonArray array ? array.stream().toList() : List.of();
  }

  private static String then(Difference difference) {
    return String.valueOf(difference.then());
  }

  private static String withKeyInFragment(Difference link) {
    return then(link).replace("?key=", "#key=");
  }

  private static String now(Difference difference) {
    return String.valueOf(difference.now());
  }
}
