package io.seatkeeper.replication.batch;

import io.seatkeeper.replication.CancellationCheck;
import io.seatkeeper.replication.CommandTrace;
import io.seatkeeper.replication.LapsedException;
import io.seatkeeper.replication.NodeConfig;
import io.seatkeeper.replication.OutcomeUnknownException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.ShardException;
import io.seatkeeper.replication.ShardOverloadedException;
import io.seatkeeper.replication.ShardUnavailableException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.thread.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Forwards commands to the shard's leader, and resends them to the next leader if it is lost: a
 * command with an idempotency key takes effect only once. One thread sends the queued commands in
 * one call, those that complete a purchase first. While calls are in flight, the next batch grows.
 */
public final class LeaderForwarder implements AutoCloseable {
  private static final int CALLS_AT_ONCE = 2;
  private static final long LONGEST_NAP_NANOS = Duration.ofMillis(20).toNanos();
  private static final long PAUSE_NANOS = Duration.ofMillis(10).toNanos();
  private static final long NOBODY_LEADS_MILLIS = 4_000;

  private final String shard;
  private final NodeConfig.Batching bounds;
  private final Supplier<@Nullable Leader> leaders;
  private final LongSupplier nanoTime;
  private final PriorityLanes<Ask> waiting = new PriorityLanes<>();
  private final Set<Call> calls = ConcurrentHashMap.newKeySet();
  private final AtomicInteger unanswered = new AtomicInteger();
  private final AtomicLong unansweredBytes = new AtomicLong();
  private final LongAdder refused = new LongAdder();
  private final AtomicBoolean idle = new AtomicBoolean();
  private final Thread thread;
  private long ledNanos;
  private volatile boolean running = true;
  private volatile long pausedUntilNanos;

  /** A shard's leader, and the transport to it. */
  public record Leader(String id, Carrier carryOut) {}

  @FunctionalInterface
  public interface Carrier {
    /**
     * Completes with a response for each command, in order, or exceptionally if the outcome is
     * unknown.
     *
     * @param contexts a context for the leader's {@link CommandTrace.Source} for each command
     */
    CompletableFuture<List<Answer>> carry(List<byte[]> commands, List<String> contexts);
  }

  /** The leader's response to one command: a reply or a failure. */
  public sealed interface Answer {}

  public record Replied(Reply reply) implements Answer {}

  public record NotReplied(ShardException why) implements Answer {}

  private static final class Ask {
    final byte[] command;
    final boolean repeatable;
    final boolean begins;
    final CancellationCheck wanted;
    final CommandTrace.Hop hop;
    final long enqueuedNanos;
    final CompletableFuture<Reply> caller = new CompletableFuture<>();
    volatile boolean uncertain;

    Ask(
        byte[] command,
        boolean repeatable,
        boolean uncertain,
        CancellationCheck wanted,
        CommandTrace.Hop hop,
        long enqueuedNanos) {
      this.command = command;
      this.repeatable = repeatable;
      this.begins = PriorityLanes.isBeginning(command);
      this.wanted = wanted;
      this.hop = hop;
      this.uncertain = uncertain;
      this.enqueuedNanos = enqueuedNanos;
    }
  }

  /** Commands under way to one leader. */
  private record Call(String leader, List<Ask> asks, AtomicBoolean settled) {}

  /**
   * Creates a forwarder.
   *
   * @param leaders supplies the current leader, or null
   */
  public LeaderForwarder(
      String shard,
      NodeConfig.Batching bounds,
      Supplier<@Nullable Leader> leaders,
      LongSupplier nanoTime) {
    this.shard = shard;
    this.bounds = bounds;
    this.leaders = leaders;
    this.nanoTime = nanoTime;
    this.pausedUntilNanos = nanoTime.getAsLong();
    this.thread = Thread.ofPlatform().name(shard + "-forwarder").daemon().unstarted(this::run);
  }

  public void start() {
    thread.start();
  }

  /**
   * Forwards a command to the leader.
   *
   * @param repeatable whether it is idempotent
   * @param uncertain whether it may have been executed already
   * @param wanted checked before sending, unless the command may have been executed
   */
  public CompletableFuture<Reply> submit(
      byte[] command,
      boolean repeatable,
      boolean uncertain,
      CommandTrace trace,
      CancellationCheck wanted) {
    CommandTrace.Hop hop = trace.forwarded(shard);
    Ask ask = new Ask(command, repeatable, uncertain, wanted, hop, nanoTime.getAsLong());
    int commands = unanswered.incrementAndGet();
    long bytes = unansweredBytes.addAndGet(command.length);
    int most = ask.begins ? CommandQueue.open(bounds.queueCommands()) : bounds.queueCommands();
    if (commands > most || bytes > bounds.queueBytes()) {
      refused.increment();
      fail(
          ask,
          uncertain
              ? unknown()
              : new ShardOverloadedException(
                  "Too many requests are waiting. Retry in a second with the same idempotency key.",
                  1000));
      return ask.caller;
    }
    line(ask);
    wake();
    if (!running) {
      failAll();
    }
    return ask.caller;
  }

  public int unanswered() {
    return unanswered.get();
  }

  public long unansweredBytes() {
    return unansweredBytes.get();
  }

  /** Commands rejected because too many were waiting. */
  public long refused() {
    return refused.sum();
  }

  /** Called when the leader may have changed. */
  public void wake() {
    if (idle.compareAndSet(true, false)) {
      LockSupport.unpark(thread);
    }
  }

  private void run() {
    ledNanos = nanoTime.getAsLong();
    while (running) {
      long now = nanoTime.getAsLong();
      Leader leader = leaders.get();
      ledNanos = leader == null ? ledNanos : now;
      giveUpOnLate(now);
      giveUpOnOtherLeaders(leader);
      boolean may = leader != null && calls.size() < CALLS_AT_ONCE && now - pausedUntilNanos >= 0;
      List<Ask> asks = may ? takeBatch() : List.of();
      if (leader == null || asks.isEmpty()) {
        nap();
      } else {
        send(leader, asks);
      }
    }
    failAll();
  }

  private List<Ask> takeBatch() {
    List<Ask> taken = new ArrayList<>();
    long left = bounds.batchBytes();
    Ask next;
    while ((next = takeUpTo(taken.isEmpty() ? Long.MAX_VALUE : left)) != null) {
      if (next.uncertain || next.wanted.isWanted()) {
        left -= next.command.length;
        taken.add(next);
      } else {
        fail(next, new LapsedException());
      }
    }
    return taken;
  }

  private @Nullable Ask takeUpTo(long bytes) {
    return waiting.takeIf(head -> head.command.length <= bytes);
  }

  private void line(Ask ask) {
    waiting.add(ask, ask.begins);
  }

  private void send(Leader leader, List<Ask> asks) {
    Call call = new Call(leader.id(), asks, new AtomicBoolean());
    calls.add(call);
    List<byte[]> commands = new ArrayList<>(asks.size());
    List<String> contexts = new ArrayList<>(asks.size());
    for (Ask ask : asks) {
      ask.hop.left(leader.id());
      commands.add(ask.command);
      contexts.add(ask.hop.context());
    }
    var _ =
        leader
            .carryOut()
            .carry(commands, contexts)
            .whenComplete(
                (answers, failure) -> {
                  if (settle(call)) {
                    if (failure == null && answers.size() == asks.size()) {
                      finish(asks, answers);
                    } else {
                      leaderIsLost(asks, failure);
                    }
                    wake();
                  }
                });
  }

  private boolean settle(Call call) {
    calls.remove(call);
    return call.settled().compareAndSet(false, true);
  }

  private void finish(List<Ask> asks, List<Answer> answers) {
    for (int position = 0; position < asks.size(); position++) {
      Ask ask = asks.get(position);
      switch (answers.get(position)) {
        case Replied replied -> {
          answered(ask, true);
          ask.caller.complete(replied.reply());
        }
        case NotReplied refused -> refused(ask, refused.why());
      }
    }
  }

  private void refused(Ask ask, ShardException why) {
    if (why instanceof ShardUnavailableException) {
      pause();
      line(ask);
    } else if (why instanceof OutcomeUnknownException && ask.repeatable) {
      ask.uncertain = true;
      pause();
      line(ask);
    } else {
      fail(ask, why instanceof ShardOverloadedException && ask.uncertain ? unknown() : why);
    }
  }

  private void leaderIsLost(List<Ask> asks, @Nullable Throwable failure) {
    pause();
    Throwable cause =
        failure instanceof java.util.concurrent.CompletionException ? failure.getCause() : failure;
    boolean certain =
        cause instanceof PeerUnreachableException silent ? !silent.wasSent() : cause != null;
    for (Ask ask : asks) {
      ask.uncertain |= !certain;
      if (ask.uncertain && !ask.repeatable) {
        fail(ask, unknown());
      } else {
        line(ask);
      }
    }
  }

  private void giveUpOnOtherLeaders(@Nullable Leader leader) {
    if (leader == null) {
      return;
    }
    for (Call call : calls) {
      if (!call.leader().equals(leader.id()) && settle(call)) {
        leaderIsLost(call.asks(), null);
      }
    }
  }

  private void giveUpOnLate(long now) {
    Ask late;
    while ((late = waiting.takeIf(head -> isLate(head, now))) != null) {
      fail(late, late.uncertain ? unknown() : nobodyLeads());
    }
  }

  /**
   * Commands wait out an election, which takes a second or two. After a longer time without a
   * leader they are rejected at once, because they use capacity that other shards' requests need.
   */
  private boolean isLate(Ask ask, long now) {
    if (ask.uncertain) {
      return now - ask.enqueuedNanos > Duration.ofMillis(bounds.answerMillis()).toNanos();
    }
    long patience = Math.min(bounds.answerMillis(), NOBODY_LEADS_MILLIS);
    long leaderless = Math.max(now - ask.enqueuedNanos, now - ledNanos);
    return leaderless > Duration.ofMillis(patience).toNanos();
  }

  private void fail(Ask ask, ShardException why) {
    answered(ask, false);
    ask.caller.completeExceptionally(why);
  }

  private void answered(Ask ask, boolean replied) {
    ask.hop.ended(replied);
    unanswered.decrementAndGet();
    unansweredBytes.addAndGet(-ask.command.length);
  }

  private void pause() {
    pausedUntilNanos = nanoTime.getAsLong() + PAUSE_NANOS;
  }

  private void nap() {
    idle.set(true);
    if (running) {
      LockSupport.parkNanos(
          this, waiting.isEmpty() && calls.isEmpty() ? 5 * LONGEST_NAP_NANOS : LONGEST_NAP_NANOS);
    }
    idle.set(false);
  }

  private void failAll() {
    for (Call call : calls) {
      if (settle(call)) {
        call.asks().forEach(ask -> fail(ask, unknown()));
      }
    }
    Ask left;
    while ((left = waiting.takeIf(_ -> true)) != null) {
      fail(left, left.uncertain ? unknown() : nobodyLeads());
    }
  }

  private static ShardUnavailableException nobodyLeads() {
    return new ShardUnavailableException(
        "The shard has no leader; nothing was executed. Retry in a second with the same idempotency"
            + " key.");
  }

  private static OutcomeUnknownException unknown() {
    return new OutcomeUnknownException(
        "The shard's leader was lost before it responded: the request may or may not have been"
            + " executed. Retry with the same idempotency key.");
  }

  /** Fails all pending commands and stops the thread. */
  @Override
  public void close() {
    running = false;
    LockSupport.unpark(thread);
    Threads.join(thread);
    failAll();
  }
}
