package io.seatkeeper.server.state.commands;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CausalToken;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.CurrentApiKey;
import io.seatkeeper.server.metrics.MetricRegistry;
import io.seatkeeper.server.pipeline.RequestPipeline;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.scheduling.PeriodicTask;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.telemetry.CurrentTrace;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends commands to their shard, and turns replies into responses or problems. */
public final class CommandDispatcher {
  private static final String TOKEN_HEADER = RequestPipeline.SEATKEEPER_TOKEN.toString();

  /** Marks the response to a request that was repeated. */
  public static final String REPEATED_HEADER = "seatkeeper-repeated";

  private static final Duration CATCH_UP = Duration.ofSeconds(5);

  /** The time for which a request waits for a shard move before it is rejected. */
  private static final long MOVE_TIMEOUT_NANOS = Duration.ofSeconds(3).toNanos();

  private static final long RETRY_MILLIS = 20;

  private final TimeSource time;
  private final EventDirectory events;
  private final CommandMetrics metrics;
  private final FeatureVersionGuard featureVersionGuard = new FeatureVersionGuard();
  private final List<BeforeCommand> listeners = new CopyOnWriteArrayList<>();

  /** Runs before a command is sent by a caller that waits. */
  @FunctionalInterface
  public interface BeforeCommand {
    /** Returns null to allow the command, or its rejection. */
    @Nullable Rejected intercept(Shard shard, Command command) throws InterruptedException;

    /** Runs once this node has applied the command, and may fail the request. */
    default void verify(Command command) throws InterruptedException {}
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
   * @param targets the command's events; at least one
   * @param toRequest builds the command for the events' shard
   */
  public void submitAsync(
      Exchange exchange,
      List<EventMetadata> targets,
      Function<Shard, Request> toRequest,
      Function<Reply, ApiResponse> toResponse) {
    dispatch(new Submission(exchange, targets, toRequest, toResponse, time.nanos()));
  }

  /** Notes the shard of a write, so that a proxy learns whether this node leads it. */
  public static void noteShard(Exchange exchange, Shard shard) {
    exchange.progress().setShard(shard.name(), shard.isLedHere());
  }

  /** Adds a listener. It is not called for the seat commands of {@link #submitAsync}. */
  public void addListener(BeforeCommand listener) {
    listeners.add(listener);
  }

  /** A command that may have to be resubmitted to another shard. */
  private record Submission(
      Exchange exchange,
      List<EventMetadata> targets,
      Function<Shard, Request> toRequest,
      Function<Reply, ApiResponse> toResponse,
      long sentNanos) {
    Submission withTargets(List<EventMetadata> newTargets) {
      return new Submission(exchange, newTargets, toRequest, toResponse, sentNanos);
    }

    boolean mayWait(long nowNanos) {
      return nowNanos - sentNanos < MOVE_TIMEOUT_NANOS;
    }
  }

  private void dispatch(Submission submission) {
    Shard shard = submission.targets().getFirst().shard();
    String key = CurrentApiKey.nameOf(submission.exchange().credentialOrNull());
    Request request = submission.toRequest().apply(shard).withCaller(key);
    featureVersionGuard.requireSupport(shard, request.command());
    noteShard(submission.exchange(), shard);
    long sentNanos = time.nanos();
    var _ =
        shard
            .submit(
                request,
                submission.exchange().trace(),
                AbandonedHolds.cancellationCheck(submission.exchange(), shard, request),
                submission.exchange().loop())
            .whenComplete((reply, failure) -> {
              if (reply != null && isMoving(reply) && submission.mayWait(time.nanos())) {
                PeriodicTask.after(time, RETRY_MILLIS, () -> resubmitAfterMove(submission));
                return;
              }
              metrics.recordOutcome(shard, request, reply, failure, sentNanos);
              metrics.countSaleAttempt(submission.targets(), request.command(), reply);
              submission
                  .exchange()
                  .loop()
                  .post(() ->
                      respond(
                          submission.exchange(),
                          submission.targets(),
                          reply,
                          failure,
                          submission.toResponse()));
            });
  }

  /** Looks the events up again, and resubmits once they are no longer frozen. */
  private void resubmitAfterMove(Submission submission) {
    try {
      List<EventMetadata> targets = submission.targets().stream().map(events::reload).toList();
      if (EventDirectory.isFrozen(targets.getFirst()) && submission.mayWait(time.nanos())) {
        PeriodicTask.after(time, RETRY_MILLIS, () -> resubmitAfterMove(submission));
      } else {
        dispatch(submission.withTargets(targets));
      }
    } catch (RuntimeException e) {
      submission.exchange().loop().post(() -> submission.exchange().reject(e));
    }
  }

  private static boolean isMoving(Reply reply) {
    return reply.outcome() instanceof Rejected outcome && isMoving(outcome.rejection().number());
  }

  private static boolean isMoving(@Nullable Integer rejection) {
    return rejection != null
        && (rejection == Rejection.GROUP_FROZEN.number()
            || rejection == Rejection.GROUP_MOVED.number());
  }

  /** An operation that is rejected while its event moves between shards. */
  @FunctionalInterface
  public interface Attempt<T> {
    T run() throws InterruptedException;
  }

  /**
   * Runs an operation, and retries while a shard move rejects it. Not for event loops.
   *
   * @throws io.seatkeeper.server.problem.ProblemException if it is finally rejected
   */
  public <T> T retryWhileMoving(Attempt<T> attempt) throws InterruptedException {
    long beganNanos = time.nanos();
    while (true) {
      try {
        return attempt.run();
      } catch (ProblemException e) {
        if (!isMoving(e.problem().number())
            || e instanceof EventDirectory.DepartedException
            || time.nanos() - beganNanos > MOVE_TIMEOUT_NANOS) {
          throw e;
        }
        time.sleep(Duration.ofMillis(RETRY_MILLIS));
      }
    }
  }

  /**
   * Submits a command, and waits until this node has applied it. Not for event loops.
   *
   * @throws ProblemException if it is rejected, or gets no reply
   */
  public Reply submit(Shard shard, Request request) throws InterruptedException {
    return submit(shard, List.of(), request, CancellationCheck.ALWAYS);
  }

  /** The same for an event's shard. A rejection evicts the event if its cache entry is stale. */
  public Reply submit(EventMetadata event, Request request) throws InterruptedException {
    return submit(event.shard(), List.of(event), request, CancellationCheck.ALWAYS);
  }

  /** Submits within {@link #retryWhileMoving}, looking the event up for each attempt. */
  public Reply submit(EventMetadata event, Function<EventMetadata, Request> request)
      throws InterruptedException {
    return retryWhileMoving(() -> {
      EventMetadata current = events.find(WorkspaceScope.of(event), event.key());
      return submit(current, request.apply(current));
    });
  }

  /** The blocking form of {@link #submitAsync}. The reply may be a rejection. */
  public Reply submitSale(
      Exchange exchange,
      EventMetadata event,
      RequestKey key,
      Function<EventMetadata, Command> command)
      throws InterruptedException {
    Attempt<Reply> attempt =
        () -> {
          EventMetadata current = events.findForChange(WorkspaceScope.of(event), event.key(), key);
          Shard shard = current.shard();
          Request request = new Request(command.apply(current), key);
          noteShard(exchange, shard);
          return submit(
              shard,
              List.of(current),
              request,
              AbandonedHolds.cancellationCheck(exchange, shard, request));
        };
    Reply reply = null;
    try {
      reply = allowRejection(() -> retryWhileMoving(attempt));
      return reply;
    } finally {
      metrics.countSaleAttempt(event, reply);
    }
  }

  private Reply submit(
      Shard shard, List<EventMetadata> targets, Request request, CancellationCheck check)
      throws InterruptedException {
    Reply reply = submitForReply(shard, request, check);
    if (reply.outcome() instanceof Rejected rejection) {
      throw new RejectedException(handleRejection(rejection, targets), shard, reply);
    }
    awaitLocalApply(shard, reply);
    for (BeforeCommand listener : listeners) {
      listener.verify(request.command());
    }
    return reply;
  }

  /** Returns a submission's reply even if it is a rejection, once this node can read its cause. */
  public static Reply allowRejection(Attempt<Reply> submission) throws InterruptedException {
    try {
      return submission.run();
    } catch (RejectedException e) {
      if (!isMoving(e.reply)) {
        awaitLocalApply(e.shard, e.reply);
      }
      return e.reply;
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

  private Reply submitForReply(Shard shard, Request original, CancellationCheck check)
      throws InterruptedException {
    Request request =
        original.by().isEmpty() ? original.withCaller(CurrentApiKey.name()) : original;
    featureVersionGuard.requireSupport(shard, request.command());
    for (BeforeCommand listener : listeners) {
      Rejected rejection;
      try {
        rejection = listener.intercept(shard, request.command());
      } catch (RejectedException ofListener) {
        // It must not pass for the reply to this command.
        throw ofListener.problem().toException();
      }
      if (rejection != null) {
        return new Reply(
            shard.read(ShardView::index),
            shard.logMillis(),
            rejection,
            false,
            shard.status().token());
      }
    }
    long sentNanos = time.nanos();
    try {
      // The log's thread can wake this one itself.
      Reply reply = shard.submit(request, CurrentTrace.get(), check, Runnable::run).get();
      metrics.recordOutcome(shard, request, reply, null, sentNanos);
      return reply;
    } catch (ExecutionException e) {
      metrics.recordOutcome(shard, request, null, e, sentNanos);
      throw Problems.of(e).toException();
    }
  }

  /** Guarantees read-your-writes on this node. */
  private static void awaitLocalApply(Shard shard, Reply reply) throws InterruptedException {
    try {
      shard.await(reply.token(), CATCH_UP).get();
    } catch (ExecutionException _) {
      throw Problems.of(
              new OutcomeUnknownException(
                  "The request was executed, but the result is not visible on this node yet. Retry"
                      + " with the same idempotency key."))
          .toException();
    }
  }

  public static ApiResponse withCausalToken(ApiResponse response, CausalToken token) {
    return response.withHeader(TOKEN_HEADER, token.toString());
  }

  /** Adds the reply's causal token, and marks a replayed response. */
  public static ApiResponse withCausalToken(ApiResponse response, Reply reply) {
    ApiResponse stampedResponse = withCausalToken(response, reply.token());
    return reply.repeated() ? stampedResponse.withHeader(REPEATED_HEADER, "true") : stampedResponse;
  }

  private void respond(
      Exchange exchange,
      List<EventMetadata> targets,
      @Nullable Reply reply,
      @Nullable Throwable failure,
      Function<Reply, ApiResponse> toResponse) {
    if (reply == null) {
      exchange.reject(failure == null ? new IllegalStateException("no reply") : failure);
    } else if (reply.outcome() instanceof Rejected rejection) {
      exchange.reject(handleRejection(rejection, targets));
    } else {
      try {
        exchange.respond(withCausalToken(toResponse.apply(reply), reply));
      } catch (RuntimeException e) {
        exchange.reject(e);
      }
    }
  }

  private Problem handleRejection(Rejected outcome, List<EventMetadata> targets) {
    if (isMoving(outcome.rejection().number())) {
      targets.forEach(events::evict);
    }
    if (outcome.rejection() == Rejection.EVENT_UNKNOWN && !targets.isEmpty()) {
      targets.forEach(events::evict);
      for (EventMetadata event : targets) {
        if (outcome.subject().equals(Integer.toString(event.number()))) {
          return Problems.eventUnknown(event.key());
        }
      }
    }
    return Problem.of(outcome);
  }

  /** Runs an operation; returns false if it fails with one of the tolerated rejections. */
  public static boolean tryRun(Attempt<?> operation, Rejection... tolerated)
      throws InterruptedException {
    try {
      operation.run();
      return true;
    } catch (ProblemException rejected) {
      if (Stream.of(tolerated).noneMatch(rejected.problem()::is)) {
        throw rejected;
      }
      return false;
    }
  }
}
