package io.seatkeeper.server.payment.refundretries;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess;
import io.seatkeeper.server.payment.processing.PaymentOrderAccess.OrderContext;
import io.seatkeeper.server.payment.processing.PaymentProcessor;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the refunds that staff ask for, and stores the request if the provider does not respond.
 * The order alone cannot tell such a refund from one that staff have put off, which must wait.
 */
public final class RequestedRefunds {
  /** Named after the order's placement group and reference. */
  public static final DocumentKind<RefundRequest> KIND =
      new DocumentKind<>(
          "refundretry/",
          RefundRequest.class,
          new RefundRequest("", "", 0),
          DocumentOwner.Group.IN_NAME,
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.ESSENTIAL);

  private static final Logger LOG = LoggerFactory.getLogger(RequestedRefunds.class);

  private final PaymentProcessor payments;
  private final PaymentOrderAccess orders;
  private final DocumentStore<RefundRequest> documents;

  /**
   * A refund to retry.
   *
   * @param total the order's refunds, made and due, when staff asked
   */
  @Json
  public record RefundRequest(String event, String order, long total) {
    /** After another change, staff may have chosen to refund later or in another way. */
    public boolean covers(OrderView current) {
      return totalOf(current) == total;
    }
  }

  public RequestedRefunds(
      PaymentProcessor payments,
      PaymentOrderAccess orders,
      DocumentStore<RefundRequest> documents) {
    this.payments = payments;
    this.orders = orders;
    this.documents = documents;
  }

  /** The refunds made and due, whose sum stays the same while they are carried out. */
  public static long totalOf(OrderView order) {
    return order.refunded() + order.refundDue();
  }

  /**
   * Refunds what is due on an order. Not for event loops.
   *
   * @throws ProblemException if there is nothing to refund, or the provider does not make the
   *     refund now
   */
  public void refund(OrderName name) throws InterruptedException {
    try {
      payments.refund(name);
    } catch (ProblemException e) {
      if (e.problem().code().equals(ProblemCode.PROVIDER_SILENT.name()) && tryStore(name)) {
        throw Problem.of(
                ProblemCode.PROVIDER_SILENT,
                "The provider has not confirmed the refund, which is retried automatically. Do not"
                    + " refund by other means. If you retry too, it is still refunded only once.")
            .toException();
      }
      throw e;
    }
  }

  private boolean tryStore(OrderName name) throws InterruptedException {
    try {
      OrderContext context = orders.find(name);
      if (context != null) {
        OrderView order = context.order();
        documents.store(
            order.workspace(),
            order.group() + "." + order.reference(),
            DocumentCommand.ANY_REVISION,
            new RefundRequest(name.event(), name.reference(), totalOf(order)));
      }
      return context != null;
    } catch (ProblemException | ShardException e) {
      LOG.warn("Could not schedule a retry; the refund of {} stays due: {}", name, e.getMessage());
      return false;
    }
  }

  /** The stored requests of an event. Reads no file. */
  public List<Versioned<RefundRequest>> listFor(String workspace, String event) {
    return documents.list().stream()
        .filter(request ->
            request.workspace().equals(workspace) && request.record().event().equals(event))
        .toList();
  }

  /**
   * Removes a request.
   *
   * @throws ProblemException if staff have asked again meanwhile
   */
  public void remove(Versioned<RefundRequest> request) throws InterruptedException {
    documents.delete(request.workspace(), request.name(), request.revision());
  }
}
