package io.seatkeeper.testbed.night;

import java.util.ArrayList;
import java.util.List;

/**
 * Models the requests from waiting visitors' pages, second by second. Visitors are counted, not
 * tracked individually: those who poll in one second poll again spread over later seconds, as on
 * the real page.
 */
final class QueueTrafficModel {

  /** Assumed, like the three below: a quarter also wait on a second device. */
  private static final double DEVICES = 1.25;

  private static final double HIDDEN_SHARE = 0.5;

  /** Of those who know their place, so many close the page in a minute. */
  private static final double GIVE_UP_A_MINUTE = 0.03;

  private static final double RELOADS_A_MINUTE = 0.05;
  private static final int SECONDS_AHEAD = 64;

  private final double[] visible = new double[SECONDS_AHEAD];
  private final double[] hidden = new double[SECONDS_AHEAD];
  private final List<Second> seconds = new ArrayList<>();
  private long came;
  private long joined;
  private long payments;
  private double open;
  private double gaveUp;

  /**
   * The requests of one second.
   *
   * @param pages each on a new connection, with its TLS handshake
   */
  record Second(double pages, double polls, double joins, double payments) {}

  /**
   * One more second has passed.
   *
   * @param drawn whether people know their places
   */
  void advanceSecond(long allCame, long allJoined, long allPayments, boolean drawn) {
    double fresh = (allCame - came) * DEVICES;
    double stay = drawn ? 1 - GIVE_UP_A_MINUTE / 60 : 1;
    gaveUp += open * (1 - stay) / DEVICES;
    open = open * stay + fresh;
    double reloads = open * RELOADS_A_MINUTE / 60;
    double near =
        drawn
            ? Math.min(open, QueuePollingInterval.NEAR * DEVICES)
                * 1000
                / QueuePollingInterval.OFTEN_MILLIS
            : 0;
    double looks =
        takeDuePolls(visible, fresh * (1 - HIDDEN_SHARE), 1, stay)
            + takeDuePolls(hidden, fresh * HIDDEN_SHARE, QueuePollingInterval.HIDDEN, stay);
    seconds.add(
        new Second(
            fresh + reloads,
            looks + reloads + near,
            (double) (allJoined - joined),
            (double) (allPayments - payments)));
    came = allCame;
    joined = allJoined;
    payments = allPayments;
  }

  /** Returns the polls due in this second, and reschedules them. */
  private double takeDuePolls(double[] due, double fresh, int slower, double stay) {
    for (int at = 0; at < due.length; at++) {
      due[at] *= stay;
    }
    int now = seconds.size() % SECONDS_AHEAD;
    double looking = due[now] + fresh;
    due[now] = 0;
    int spread = slower * QueuePollingInterval.SPREAD_MILLIS / 1000 + 1;
    for (int later = 0; later < spread; later++) {
      due[(now + slower * QueuePollingInterval.SELDOM_MILLIS / 1000 + later) % SECONDS_AHEAD] +=
          looking / spread;
    }
    return looking;
  }

  List<Second> seconds() {
    return List.copyOf(seconds);
  }

  long abandonedCount() {
    return Math.round(gaveUp);
  }
}
