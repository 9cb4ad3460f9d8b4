package io.seatkeeper.server.api.inventory.context;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.RequestPipeline;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.telemetry.CurrentTrace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends commands to their shard, and turns replies into responses or problems. */
public final class CommandDispatcher {
  private static final String TOKEN_HEADER = RequestPipeline.SEATKEEPER_TOKEN.toString();

  /** Marks the response to a request that was repeated. */
  public static final String REPEATED_HEADER = "seatkeeper-repeated";

  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** The time for which a request waits for a shard move before it is rejected. */
  private static final long PATIENCE_NANOS = Duration.ofSeconds(3).toNanos();

  private static final long PAUSE_MILLIS = 20;

  private final TimeSource time;
  private final EventDirectory events;
  private final CommandMetrics metrics;
  private final CommandVersionGuard commandVersionGuard = new CommandVersionGuard();
  private final List<BeforeCommand> listeners = new CopyOnWriteArrayList<>();

  /** Runs before a command is sent by a caller that waits. */
  @FunctionalInterface
  public interface BeforeCommand {
    /** Returns null to allow the command, or its rejection. */
    @Nullable Refused before(Shard shard, Command command) throws InterruptedException;
  }

  public CommandDispatcher(EventDirectory events, MetricRegistry metricRegistry, TimeSource time) {
    this.events = events;
    this.time = time;
    this.metrics = new CommandMetrics(metricRegistry, time);
  }

  /**
   * Submits a command, and responds on the exchange's event loop. If the events are moving, it
   * waits and retries on their new shard.
   *
   * @param about the command's events; at least one
   * @param asking builds the command for the events' shard
   */
  public void submitAsync(
      Exchange exchange,
      List<EventMetadata> about,
      Function<Shard, Request> asking,
      Function<Reply, ApiResponse> then) {
    dispatch(new Ask(exchange, about, asking, then, time.nanos()));
  }

  /** Notes the shard of a write, so that a proxy learns whether this node leads it. */
  public static void noteShard(Exchange exchange, Shard shard) {
    exchange.progress().sentTo(shard.name(), shard.isLedHere());
  }

  /** Adds a listener. It is not called for the seat commands of {@link #submitAsync}. */
  public void listen(BeforeCommand listener) {
    listeners.add(listener);
  }

  /** A command that may have to be resubmitted to another shard. */
  private record Ask(
      Exchange exchange,
      List<EventMetadata> about,
      Function<Shard, Request> asking,
      Function<Reply, ApiResponse> then,
      long sentNanos) {
    Ask at(List<EventMetadata> relocated) {
      return new Ask(exchange, relocated, asking, then, sentNanos);
    }

    boolean mayWait(long nowNanos) {
      return nowNanos - sentNanos < PATIENCE_NANOS;
    }
  }

  private void dispatch(Ask ask) {
    Shard shard = ask.about().getFirst().shard();
    String key = CurrentApiKey.nameOf(ask.exchange().credentialOrNull());
    Request request = commandVersionGuard.fitting(shard, ask.asking().apply(shard).by(key));
    noteShard(ask.exchange(), shard);
    long sentNanos = time.nanos();
    var _ =
        shard
            .submit(
                request,
                ask.exchange().trace(),
                AbandonedHolds.cancellationCheck(ask.exchange(), shard, request),
                ask.exchange().loop())
            .whenComplete(
                (reply, failure) -> {
                  if (reply != null && isMoving(reply) && ask.mayWait(time.nanos())) {
                    PeriodicTask.after(time, PAUSE_MILLIS, () -> submitWhereItIs(ask));
                    return;
                  }
                  metrics.count(shard, request, reply, failure, sentNanos);
                  metrics.countAttempt(ask.about(), request.command(), reply);
                  ask.exchange()
                      .loop()
                      .post(() -> finish(ask.exchange(), ask.about(), reply, failure, ask.then()));
                });
  }

  /** Looks the events up again, and resubmits once they are no longer frozen. */
  private void submitWhereItIs(Ask ask) {
    try {
      List<EventMetadata> about = ask.about().stream().map(events::findAgain).toList();
      if (EventDirectory.isFrozen(about.getFirst()) && ask.mayWait(time.nanos())) {
        PeriodicTask.after(time, PAUSE_MILLIS, () -> submitWhereItIs(ask));
      } else {
        dispatch(ask.at(about));
      }
    } catch (RuntimeException e) {
      ask.exchange().loop().post(() -> ask.exchange().refuse(e));
    }
  }

  private static boolean isMoving(Reply reply) {
    return reply.outcome() instanceof Refused refused && isMoving(refused.rejection().number());
  }

  private static boolean isMoving(@Nullable Integer rejection) {
    return rejection != null
        && (rejection == Rejection.GROUP_FROZEN.number()
            || rejection == Rejection.GROUP_MOVED.number());
  }

  /** An operation that is rejected while its event moves between shards. */
  @FunctionalInterface
  public interface Attempt<T> {
    T make() throws InterruptedException;
  }

  /**
   * Runs an operation, and retries while a shard move rejects it. Not for event loops.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is finally rejected
   */
  public <T> T whileMoving(Attempt<T> attempt) throws InterruptedException {
    long beganNanos = time.nanos();
    while (true) {
      try {
        return attempt.make();
      } catch (ProblemException refused) {
        if (!isMoving(refused.problem().number()) || time.nanos() - beganNanos > PATIENCE_NANOS) {
          throw refused;
        }
        time.sleep(Duration.ofMillis(PAUSE_MILLIS));
      }
    }
  }

  /**
   * Submits a command, and waits until this node has applied it. Not for event loops.
   *
   * @throws ProblemException if it is rejected, or gets no reply
   */
  public Reply submit(Shard shard, Request request) throws InterruptedException {
    return submit(shard, List.of(), request);
  }

  /** The same for an event's shard. A rejection evicts the event if its cache entry is stale. */
  public Reply submit(EventMetadata event, Request request) throws InterruptedException {
    return submit(event.shard(), List.of(event), request);
  }

  /** Submits within {@link #whileMoving}, looking the event up for each attempt. */
  public Reply submit(EventMetadata event, Function<EventMetadata, Request> request)
      throws InterruptedException {
    return whileMoving(
        () -> {
          EventMetadata current = events.find(WorkspaceScope.of(event), event.key());
          return submit(current, request.apply(current));
        });
  }

  private Reply submit(Shard shard, List<EventMetadata> about, Request request)
      throws InterruptedException {
    Reply reply = replyOf(shard, request);
    if (reply.outcome() instanceof Refused refused) {
      throw new RejectedException(refusal(refused, about), shard, reply);
    }
    awaitHere(shard, reply);
    return reply;
  }

  /** Returns a submission's reply even if it is a rejection, once this node can read its cause. */
  public static Reply allowRejection(Attempt<Reply> submission) throws InterruptedException {
    try {
      return submission.make();
    } catch (RejectedException rejected) {
      if (!isMoving(rejected.reply)) {
        awaitHere(rejected.shard, rejected.reply);
      }
      return rejected.reply;
    }
  }

  private static final class RejectedException extends ProblemException {
    private final transient Shard shard;
    private final transient Reply reply;

    RejectedException(Problem problem, Shard shard, Reply reply) {
      super(problem);
      this.shard = shard;
      this.reply = reply;
    }
  }

  private Reply replyOf(Shard shard, Request wanted) throws InterruptedException {
    Request named = wanted.by().isEmpty() ? wanted.by(CurrentApiKey.name()) : wanted;
    Request request = commandVersionGuard.fitting(shard, named);
    for (BeforeCommand listener : listeners) {
      Refused refused;
      try {
        refused = listener.before(shard, request.command());
      } catch (RejectedException ofListener) {
        // It must not pass for the reply to this command.
        throw ofListener.problem().thrown();
      }
      if (refused != null) {
        return new Reply(
            shard.read(ShardView::index),
            shard.logMillis(),
            refused,
            false,
            shard.status().token());
      }
    }
    long sentNanos = time.nanos();
    try {
      Reply reply = shard.submit(request, CurrentTrace.get()).get();
      metrics.count(shard, request, reply, null, sentNanos);
      return reply;
    } catch (ExecutionException e) {
      metrics.count(shard, request, null, e, sentNanos);
      throw Problems.of(e).thrown();
    }
  }

  /**
   * Waits until this node has applied all that the shards' leaders have. Not for event loops.
   *
   * @throws ProblemException when a shard does not answer within the time
   */
  public static void catchUp(List<Shard> shards, Duration within) {
    try {
      shards.stream()
          .map(shard -> shard.awaitLatest(within))
          .toList()
          .forEach(CompletableFuture::join);
    } catch (CompletionException e) {
      throw Problems.of(e).thrown();
    }
  }

  /** Guarantees read-your-writes on this node. */
  private static void awaitHere(Shard shard, Reply reply) throws InterruptedException {
    try {
      shard.await(reply.token(), CATCH_UP).get();
    } catch (ExecutionException _) {
      throw Problems.of(
              new OutcomeUnknownException(
                  "The request was executed, but the result is not visible on this node yet. Retry"
                      + " with the same idempotency key."))
          .thrown();
    }
  }

  public static ApiResponse stamped(ApiResponse response, CausalToken token) {
    return response.with(TOKEN_HEADER, token.toString());
  }

  /** Adds the reply's causal token, and marks a replayed response. */
  public static ApiResponse stamped(ApiResponse response, Reply reply) {
    ApiResponse stamped = stamped(response, reply.token());
    return reply.repeated() ? stamped.with(REPEATED_HEADER, "true") : stamped;
  }

  private void finish(
      Exchange exchange,
      List<EventMetadata> about,
      @Nullable Reply reply,
      @Nullable Throwable failure,
      Function<Reply, ApiResponse> then) {
    if (reply == null) {
      exchange.refuse(failure == null ? new IllegalStateException("no reply") : failure);
    } else if (reply.outcome() instanceof Refused refused) {
      exchange.refuse(refusal(refused, about));
    } else {
      try {
        exchange.answer(stamped(then.apply(reply), reply));
      } catch (RuntimeException e) {
        exchange.refuse(e);
      }
    }
  }

  private Problem refusal(Refused refused, List<EventMetadata> about) {
    if (isMoving(refused.rejection().number())) {
      about.forEach(events::forget);
    }
    if (refused.rejection() == Rejection.EVENT_UNKNOWN && !about.isEmpty()) {
      about.forEach(events::forget);
      for (EventMetadata event : about) {
        if (refused.subject().equals(Integer.toString(event.number()))) {
          return Problems.eventUnknown(event.key());
        }
      }
    }
    return Problem.of(refused);
  }
}
