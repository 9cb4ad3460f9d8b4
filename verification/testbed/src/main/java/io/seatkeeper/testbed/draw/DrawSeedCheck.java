package io.seatkeeper.testbed.draw;

import io.seatkeeper.core.waitingroom.DrawSeedChain;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Recomputes the milestones of a seed's hash chain on all cores. */
final class DrawSeedCheck {
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(2);

  private DrawSeedCheck() {}

  /**
   * The result of the check.
   *
   * @param wrong the parts that do not lead to their milestones, from 0
   * @param seconds the CPU time of all parts
   */
  record Result(SortedSet<Integer> wrong, double seconds) {}

  private record Part(int number, boolean right, long nanos) {}

  static Result check(byte[] line, long steps, byte[] milestones, Consumer<String> progress)
      throws InterruptedException {
    SortedSet<Integer> wrong = new TreeSet<>();
    long nanos = 0;
    long toldNanos = System.nanoTime();
    ExecutorService cores =
        Executors.newFixedThreadPool(
            Runtime.getRuntime().availableProcessors(),
            Thread.ofPlatform().name("seed-", 0).daemon().factory());
    try {
      CompletionService<Part> parts = new ExecutorCompletionService<>(cores);
      for (int number = 0; number < DrawSeedChain.MILESTONES; number++) {
        int part = number;
        parts.submit(() -> check(line, steps, milestones, part));
      }
      for (int milestone = 1; milestone <= DrawSeedChain.MILESTONES; milestone++) {
        Part part = parts.take().get();
        nanos += part.nanos();
        if (!part.right()) {
          wrong.add(part.number());
        }
        if (System.nanoTime() - toldNanos > REPORT_NANOS) {
          toldNanos = System.nanoTime();
          progress.accept(
              milestone + " of " + DrawSeedChain.MILESTONES + " parts of the seed checked ...");
        }
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("hashing does not fail", e);
    } finally {
      cores.shutdownNow();
    }
    return new Result(wrong, nanos / 1e9);
  }

  private static Part check(byte[] line, long steps, byte[] milestones, int number) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long startNanos = threads.getCurrentThreadCpuTime();
    boolean right = DrawSeedChain.isSegmentValid(line, steps, milestones, number);
    return new Part(number, right, threads.getCurrentThreadCpuTime() - startNanos);
  }
}
