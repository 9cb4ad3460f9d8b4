package io.seatkeeper.testbed.load;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The options of an on-sale load run.
 *
 * @param urls the nodes of one cluster, {@code http://host:port} each, or what stands in front of
 *     them
 * @param event the event's key
 * @param secretKey a test workspace's secret key
 * @param fans how many
 * @param seconds when to stop although something is left
 * @param paceSeconds how long selling out should take; 0 for as fast as possible
 * @param connections the most connections the fans share; {@link #ONE_EACH} for one of their own
 * @param seed of every fan's choices
 * @param history the file for what the fans asked and saw; null for none
 * @param favour how much fans who choose favour good places, and so collide: 1 not at all
 * @param withOrders whether fans order and pay with a test card, instead of just booking
 */
public record OnSaleOptions(
    List<URI> urls,
    String event,
    String secretKey,
    int fans,
    long seconds,
    long paceSeconds,
    int connections,
    long seed,
    @Nullable Path history,
    double favour,
    boolean withOrders) {
  /** Each buyer has a connection, as browsers do. */
  public static final int ONE_EACH = 0;

  public static final double USUAL_FAVOUR = 2;

  public OnSaleOptions {
    urls = List.copyOf(urls);
    if (withOrders && history != null) {
      throw new IllegalArgumentException("a history cannot record orders");
    }
  }

  public OnSaleOptions(
      List<URI> urls,
      String event,
      String secretKey,
      int fans,
      long seconds,
      long paceSeconds,
      int connections,
      long seed,
      @Nullable Path history) {
    this(
        urls,
        event,
        secretKey,
        fans,
        seconds,
        paceSeconds,
        connections,
        seed,
        history,
        USUAL_FAVOUR,
        false);
  }

  public OnSaleOptions(
      URI url,
      String event,
      String secretKey,
      int fans,
      long seconds,
      long paceSeconds,
      int connections,
      long seed,
      @Nullable Path history) {
    this(List.of(url), event, secretKey, fans, seconds, paceSeconds, connections, seed, history);
  }

  /**
   * This run for several events: buyers and connections are shared out, each event begins with
   * another node, has another seed and writes its history to a file of its own, whose name ends
   * with the event's key.
   */
  public List<OnSaleOptions> splitByEvent(List<String> events) {
    return splitByEvent(events, _ -> urls);
  }

  List<OnSaleOptions> splitByEvent(List<String> events, Function<String, List<URI>> urlsByEvent) {
    if (events.size() == 1) {
      String event = events.getFirst();
      return List.of(copyWith(event, urlsByEvent.apply(event), fans, connections, seed, history));
    }
    List<OnSaleOptions> runs = new ArrayList<>();
    for (int number = 0; number < events.size(); number++) {
      String name = events.get(number);
      List<URI> rotatedUrls = new ArrayList<>(urlsByEvent.apply(name));
      Collections.rotate(rotatedUrls, -number);
      runs.add(
          copyWith(
              name,
              rotatedUrls,
              evenShare(fans, number, events.size()),
              connections == ONE_EACH ? ONE_EACH : evenShare(connections, number, events.size()),
              // Fans are seeded by their number from here: runs are further apart than they reach.
              seed + number * 1_000_000_007L,
              history == null ? null : history.resolveSibling(history.getFileName() + "." + name)));
    }
    return runs;
  }

  /** This run, with shared connections where there cannot be one for each buyer. */
  OnSaleOptions withMaxConnections(int maxConnections) {
    return connections != ONE_EACH || fans <= maxConnections
        ? this
        : copyWith(event, urls, fans, maxConnections, seed, history);
  }

  private OnSaleOptions copyWith(
      String name,
      List<URI> nodes,
      int someFans,
      int someConnections,
      long ownSeed,
      @Nullable Path file) {
    return new OnSaleOptions(
        nodes,
        name,
        secretKey,
        someFans,
        seconds,
        paceSeconds,
        someConnections,
        ownSeed,
        file,
        favour,
        withOrders);
  }

  /** One part of a whole that is shared out as evenly as it goes; at least 1. */
  private static int evenShare(int total, int part, int parts) {
    return Math.max(1, total / parts + (part < total % parts ? 1 : 0));
  }
}
