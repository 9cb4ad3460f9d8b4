package io.seatkeeper.server.payment.unmatched;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.payment.unmatched.UnmatchedPaymentBodies.StoredUnmatchedPayment;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** Stores unmatched payments until staff dismiss them. Not for event loops. */
public record UnmatchedPaymentStore(
    DocumentStore<StoredUnmatchedPayment> documents, TimeSource time) {
  /** Named after a digest of the payment's reference, which may have any characters. */
  public static final DocumentKind<StoredUnmatchedPayment> KIND =
      new DocumentKind<>(
          "unmatched/",
          StoredUnmatchedPayment.class,
          StoredUnmatchedPayment.NONE,
          new DocumentOwner.Workspace(),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.KEEP_LATEST,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  /** Another installation on the same account must not fill the catalogue with all its sales. */
  private static final int MAX_UNKNOWN = 500;

  /** Stripe may report a payment again for 30 days, which must not list a dismissed one again. */
  private static final Duration DISMISSED_RETENTION = Duration.ofDays(60);

  /** Stores a payment, unless it is stored already or its order is one of too many unknown ones. */
  void add(String workspace, StoredUnmatchedPayment payment) throws InterruptedException {
    String name = nameOf(payment.payment());
    if (documents.get(workspace, name).revision() == 0
        && (payment.purged() || listOpen(workspace).size() < MAX_UNKNOWN)) {
      documents.store(workspace, name, 0, payment);
    }
  }

  List<Versioned<StoredUnmatchedPayment>> listOpen(String workspace) {
    return documents.list(workspace).values().stream()
        .filter(document -> !document.record().dismissed())
        .toList();
  }

  void dismiss(String workspace, String payment) throws InterruptedException {
    if (documents.get(workspace, nameOf(payment)).revision() == 0) {
      throw Problem.of(
              ProblemCode.PAYMENT_UNKNOWN,
              "No unmatched payment has this reference. Take it from GET /v1/unmatched-payments.")
          .toException();
    }
    documents.replace(workspace, nameOf(payment), StoredUnmatchedPayment::asDismissed);
    long oldestMillis = time.millis() - DISMISSED_RETENTION.toMillis();
    for (Versioned<StoredUnmatchedPayment> document : documents.list(workspace).values()) {
      if (document.record().dismissed() && document.storedWallMillis() < oldestMillis) {
        documents.delete(workspace, document.name());
      }
    }
  }

  private static String nameOf(String payment) {
    return HexFormat.of().formatHex(WorkspaceKeys.sha256().digest(payment.getBytes(UTF_8)));
  }
}
