package io.seatkeeper.server.upgrade;

/**
 * A node's own count of its responses since it started.
 *
 * @param startSeconds when its process started, by its wall clock; tells one process from the next
 * @param total requests
 * @param failed those of them that it failed on: answered with 500 and above
 */
public record RequestCounts(double startSeconds, long total, long failed) {
  /** Fewer failures are not significant. */
  private static final long MIN_FAILURES = 5;

  private static final double BASELINE_FACTOR = 2;
  private static final double TOLERATED_SHARE = 0.01;
  private static final String REQUESTS_METRIC = "seatkeeper_http_requests_seconds_count{";
  private static final String STATUS = "status=\"";
  private static final String START = "process_start_time_seconds ";

  /** Parses the response of {@code /metrics}. */
  public static RequestCounts parse(String metrics) {
    double start = 0;
    long responses = 0;
    long failures = 0;
    for (String line : metrics.lines().toList()) {
      if (line.startsWith(START)) {
        start = Double.parseDouble(line.substring(START.length()).strip());
      } else if (line.startsWith(REQUESTS_METRIC) && !line.contains("route=\"/health/")) {
        long count = Math.round(Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)));
        int status = line.indexOf(STATUS) + STATUS.length();
        responses += count;
        failures += line.charAt(status) == '5' ? count : 0;
      }
    }
    return new RequestCounts(start, responses, failures);
  }

  /** The increase since an earlier sample, or the full counts if the process has restarted. */
  public RequestCounts since(RequestCounts previous) {
    return startSeconds == previous.startSeconds
        ? new RequestCounts(startSeconds, total - previous.total, failed - previous.failed)
        : this;
  }

  public RequestCounts plus(RequestCounts other) {
    return new RequestCounts(startSeconds, total + other.total, failed + other.failed);
  }

  /** Returns 0 if there were no requests. */
  public double errorRate() {
    return total == 0 ? 0 : (double) failed / total;
  }

  /** Whether the error rate is significantly above both the node's baseline and its peers'. */
  boolean isWorseThan(RequestCounts before, RequestCounts others) {
    double baseline = Math.max(before.errorRate(), others.errorRate());
    return failed >= MIN_FAILURES && errorRate() > BASELINE_FACTOR * baseline + TOLERATED_SHARE;
  }
}
