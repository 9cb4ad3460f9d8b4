package io.seatkeeper.server.webhooks;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.state.documents.DocumentStore.Versioned;
import io.seatkeeper.server.webhooks.WebhookProgress.Parcel;
import io.seatkeeper.server.webhooks.WebhookStore.Hook;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.ChangeData;
import io.seatkeeper.server.webhooks.changefeed.ChangeBodies.WorkspaceChange;
import io.seatkeeper.server.webhooks.client.WebhookClient;
import io.seatkeeper.server.webhooks.client.WebhookSecret;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends a round of a webhook's deliveries; a large one from the least busy node (ADR 0066). */
final class WebhookSender {
  private static final String KIND = "webhooks";
  private static final JsonType<Batch> BATCH = Json.type(Batch.class);

  /** A worker starts no delivery after this time, in case its coordinator has given up on it. */
  private static final Duration LEASE = Duration.ofSeconds(5);

  /** Longer than a lease and its last delivery. */
  private static final Duration HANDOVER = Duration.ofSeconds(25);

  private final WebhookStore store;
  private final WorkerPool workers;
  private final ExecutorService threads;
  private final LongAdder failed;
  private final TimeSource time;

  @io.avaje.jsonb.Json
  record Batch(String workspace, Hook hook, List<Parcel> parcels) {}

  WebhookSender(
      WebhookStore store,
      WorkerPool workers,
      ExecutorService threads,
      LongAdder failed,
      TimeSource time) {
    this.store = store;
    this.workers = workers;
    this.threads = threads;
    this.failed = failed;
    this.time = time;
    workers.registerHandler(KIND, this::handleDelegatedBatch);
  }

  /** Returns the parcels with the result of this attempt; empty if that is unknown. */
  Optional<List<Parcel>> send(Versioned<Hook> hook, List<Parcel> parcels)
      throws InterruptedException {
    Batch batch = new Batch(hook.workspace(), hook.record(), parcels);
    Optional<WorkerPool.Worker> worker =
        parcels.size() > WebhookClient.MAX_IN_FLIGHT ? workers.leastBusy(KIND) : Optional.empty();
    try {
      List<Parcel> results = worker.isPresent() ? delegateToWorker(worker.get(), batch) : List.of();
      return Optional.of(postBatch(batch, results, _ -> true));
    } catch (PeerUnreachableException _) {
      time.sleep(HANDOVER);
      return Optional.empty();
    }
  }

  private static List<Parcel> delegateToWorker(WorkerPool.Worker worker, Batch batch)
      throws InterruptedException {
    try {
      List<Parcel> results = BATCH.fromJson(worker.call(BATCH.toJsonBytes(batch))).parcels;
      if (results.isEmpty()) {
        worker.suspend();
      }
      return results;
    } catch (PeerRejectedException _) {
      return List.of();
    }
  }

  /** Leaves failures to the coordinator, because the receiver may reject only this node. */
  private byte[] handleDelegatedBatch(byte[] request) throws InterruptedException {
    Batch batch = BATCH.fromJson(request);
    long endNanos = time.nanos() + LEASE.toNanos();
    List<Parcel> results =
        postBatch(batch, List.of(), last -> last.isDelivered() && time.nanos() - endNanos < 0)
            .stream()
            .filter(parcel -> parcel.isDelivered() || parcel.throttled())
            .toList();
    return BATCH.toJsonBytes(new Batch(batch.workspace, batch.hook, results));
  }

  /**
   * Sends several at once, but those of one order or place one after the other. Sends no more once
   * the receiver has throttled one.
   *
   * @param settledParcels the results that a worker has obtained
   * @param continues whether a lane goes on after a result
   */
  private List<Parcel> postBatch(
      Batch batch, List<Parcel> settledParcels, Predicate<Parcel> continues)
      throws InterruptedException {
    WebhookSecret secret = store.deriveSecret(batch.workspace, batch.hook);
    Map<String, Parcel> results = new ConcurrentHashMap<>();
    settledParcels.forEach(parcel -> results.put(parcel.change().id(), parcel));
    Map<Integer, List<Parcel>> lanes =
        batch.parcels.stream()
            .filter(parcel -> !results.containsKey(parcel.change().id()))
            .collect(Collectors.groupingBy(parcel -> laneOf(parcel.change())));
    AtomicReference<@Nullable Parcel> throttledParcel = new AtomicReference<>();
    settledParcels.stream().filter(Parcel::throttled).forEach(throttledParcel::set);
    List<Callable<Boolean>> work = new ArrayList<>();
    for (List<Parcel> lane : lanes.values()) {
      work.add(() -> {
        for (Parcel parcel : lane) {
          Parcel cause = throttledParcel.get();
          Parcel result =
              cause == null
                  ? store.attemptDelivery(batch.hook, secret, parcel)
                  : parcel.postponeAfter(cause);
          results.put(parcel.change().id(), result);
          failed.add(cause != null || result.isDelivered() ? 0 : 1);
          if (cause == null && result.throttled()) {
            throttledParcel.set(result);
          }
          if (!continues.test(result)) {
            break;
          }
        }
        return true;
      });
    }
    for (Future<Boolean> lane : threads.invokeAll(work)) {
      if (lane.state() != Future.State.SUCCESS) {
        throw new IllegalStateException("webhook delivery failed", lane.exceptionNow());
      }
    }
    return batch.parcels.stream()
        .flatMap(parcel -> Stream.ofNullable(results.get(parcel.change().id())))
        .toList();
  }

  private static int laneOf(WorkspaceChange change) {
    ChangeData data = change.data();
    String subject =
        data.place() != null
            ? data.place().label()
            : data.order() != null ? data.order() : data.event();
    return Math.floorMod(subject.hashCode(), WebhookClient.MAX_IN_FLIGHT);
  }
}
