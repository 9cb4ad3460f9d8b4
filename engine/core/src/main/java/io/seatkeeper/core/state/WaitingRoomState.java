package io.seatkeeper.core.state;

import io.seatkeeper.core.command.AdmissionPolicy;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.waitingroom.AdmittedVisitor;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDraw;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.Object2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The engine's state of an event's waiting room. It stores nothing per waiting visitor: only a
 * Merkle root for each batch of joins, and the admitted visitors.
 */
public final class WaitingRoomState {
  private final StateHash hash;
  private final long salt;
  private final WaitingRoomView view = new WaitingRoomReader(this);
  private final List<JoinBatch> batches = new ArrayList<>();
  private final LongArrayList peopleBefore = new LongArrayList();
  private final List<AdmittedVisitor> entries = new ArrayList<>();
  private final Object2ObjectHashMap<Bytes, AdmittedVisitor> byQueueEntry =
      new Object2ObjectHashMap<>();
  private final Long2ObjectHashMap<AdmittedVisitor> byToken = new Long2ObjectHashMap<>();
  private WaitingRoomSettings settings = WaitingRoomSettings.NONE;
  private AdmissionPolicy policy = AdmissionPolicy.ADAPTIVE;
  private List<QueueDraw> draws = WaitingRoomSnapshot.NONE.draws();
  private long called;
  private long admitted;
  private long people;
  private int guests;

  /** Whether the state equals that of an event without a waiting room. */
  private boolean unused = true;

  WaitingRoomState(StateHash hash, long salt) {
    this.hash = hash;
    this.salt = salt;
  }

  public WaitingRoomView view() {
    return view;
  }

  boolean isUnused() {
    return unused;
  }

  public WaitingRoomSettings settings() {
    return settings;
  }

  public AdmissionPolicy policy() {
    return policy;
  }

  public List<QueueDraw> draws() {
    return draws;
  }

  /** The latest draw. */
  public QueueDraw latestDraw() {
    return draws.getLast();
  }

  public long calledCount() {
    return called;
  }

  public long admissionLimit() {
    return admitted;
  }

  public long joinedCount() {
    return people;
  }

  public List<JoinBatch> batches() {
    return batches;
  }

  public long joinedBefore(int batch) {
    return peopleBefore.getLong(batch);
  }

  public List<AdmittedVisitor> admissions() {
    return entries;
  }

  public int guests() {
    return guests;
  }

  /** Null if the queue entry was not admitted. */
  public @Nullable AdmittedVisitor admissionOf(Bytes slip) {
    return byQueueEntry.get(slip);
  }

  /** Null if the hold token was not admitted. */
  public @Nullable AdmittedVisitor admissionOf(long token) {
    return byToken.get(token);
  }

  void setSettings(WaitingRoomSettings newPlan) {
    changeAndRehash(() -> settings = newPlan);
  }

  public void setPolicy(AdmissionPolicy newRule) {
    changeAndRehash(() -> policy = newRule);
  }

  /** Replaces a draw, or adds one after the last. */
  void setDraw(int number, QueueDraw draw) {
    List<QueueDraw> newDraws = new ArrayList<>(draws);
    if (number == newDraws.size()) {
      newDraws.add(draw);
    } else {
      newDraws.set(number, draw);
    }
    changeAndRehash(() -> draws = List.copyOf(newDraws));
  }

  public void advanceAdmission(long newCalled, long newAdmitted) {
    changeAndRehash(() -> {
      called = newCalled;
      admitted = newAdmitted;
    });
  }

  public void add(JoinBatch batch) {
    hash.add(WaitingRoomHashTerms.batch(salt, batches.size(), batch));
    appendAndMarkUsed(batches, batch);
    peopleBefore.addLong(people);
    people += batch.people();
  }

  public void add(AdmittedVisitor entry) {
    hash.add(WaitingRoomHashTerms.entry(salt, entries.size(), entry));
    appendAndMarkUsed(entries, entry);
    indexAdmission(entry);
    guests += entry.isGuest() ? 1 : 0;
  }

  /** Shifts every admission deadline. */
  void delayDeadlines(long millis) {
    for (int i = 0; i < entries.size(); i++) {
      setDeadline(i, entries.get(i).deadlineLogMillis() + millis);
    }
  }

  public void setDeadline(int entry, long deadlineLogMillis) {
    AdmittedVisitor before = entries.get(entry);
    AdmittedVisitor after = before.withDeadline(deadlineLogMillis);
    hash.replace(
        WaitingRoomHashTerms.entry(salt, entry, before),
        WaitingRoomHashTerms.entry(salt, entry, after));
    entries.set(entry, after);
    indexAdmission(after);
  }

  WaitingRoomSnapshot snapshot() {
    return new WaitingRoomSnapshot(settings, policy, draws, called, admitted, batches, entries);
  }

  void restore(WaitingRoomSnapshot image) {
    setSettings(image.plan());
    setPolicy(image.rule());
    changeAndRehash(() -> draws = image.draws());
    advanceAdmission(image.called(), image.admitted());
    image.batches().forEach(this::add);
    image.entries().forEach(this::add);
  }

  long sumHashTerms() {
    long sum = ownHashTerm();
    for (int i = 0; i < batches.size(); i++) {
      sum += WaitingRoomHashTerms.batch(salt, i, batches.get(i));
    }
    for (int i = 0; i < entries.size(); i++) {
      sum += WaitingRoomHashTerms.entry(salt, i, entries.get(i));
    }
    return sum;
  }

  private void indexAdmission(AdmittedVisitor entry) {
    if (!entry.isGuest()) {
      byQueueEntry.put(entry.queueEntry(), entry);
    }
    byToken.put(entry.token(), entry);
  }

  /** The first batch or admission makes even a disabled room used, which adds its hash term. */
  private <T> void appendAndMarkUsed(List<T> list, T element) {
    if (unused) {
      changeAndRehash(() -> list.add(element));
    } else {
      list.add(element);
    }
  }

  private void changeAndRehash(Runnable change) {
    long before = ownHashTerm();
    change.run();
    unused =
        settings.equals(WaitingRoomSettings.NONE)
            && policy.equals(AdmissionPolicy.ADAPTIVE)
            && draws.equals(WaitingRoomSnapshot.NONE.draws())
            && called == 0
            && admitted == 0
            && batches.isEmpty()
            && entries.isEmpty();
    hash.replace(before, ownHashTerm());
  }

  private long ownHashTerm() {
    return unused ? 0 : WaitingRoomHashTerms.room(salt, view);
  }
}
