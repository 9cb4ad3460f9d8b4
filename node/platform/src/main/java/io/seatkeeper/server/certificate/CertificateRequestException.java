package io.seatkeeper.server.certificate;

import io.seatkeeper.server.json.ApiNames;
import java.time.Duration;
import org.shredzone.acme4j.Problem;

/** A failure to obtain a certificate, with its cause. */
public final class CertificateRequestException extends Exception {
  private final Cause kind;
  private final Duration retryAfter;

  public enum Cause {
    /** The node cannot open one of the two ports. */
    PORT(
        "This node cannot open the port. Stop the program that is using it, or allow ports below"
            + " 1024."),
    /** The name does not resolve. */
    NAME(
        "The name has no address in DNS. Point it to this machine's address and wait for the change"
            + " to propagate."),
    /** Nothing responds at the name's address. */
    UNREACHABLE(
        "The certificate authority cannot reach port 80 at this name. Open the port in the firewall"
            + " or router."),
    /** Another server responds there. */
    OTHER_SERVER("Another server responds at this name. Point the name to this machine's address."),
    /** The CA is unreachable, or rejects the order for reasons of its own. */
    AUTHORITY("The certificate authority is not issuing a certificate at the moment.");

    private final String advice;

    Cause(String advice) {
      this.advice = advice;
    }

    public String apiName() {
      return ApiNames.of(this);
    }
  }

  CertificateRequestException(Cause kind, String detail) {
    this(kind, detail, Duration.ZERO);
  }

  private CertificateRequestException(Cause kind, String detail, Duration retryAfter) {
    super(detail);
    this.kind = kind;
    this.retryAfter = retryAfter;
  }

  CertificateRequestException withRetryAfter(Duration delay) {
    return new CertificateRequestException(kind, String.valueOf(getMessage()), delay);
  }

  Duration retryAfter() {
    return retryAfter;
  }

  /** Classifies an ACME error (RFC 8555, section 6.7). */
  static CertificateRequestException of(Problem problem) {
    String detail = problem.getDetail().orElseGet(problem::toString);
    String type = problem.getType().toString();
    return new CertificateRequestException(
        switch (type.substring(type.lastIndexOf(':') + 1)) {
          case "dns" -> Cause.NAME;
          // Pebble reports an unresolvable name as a connection error.
          case "connection" ->
              detail.contains("could not resolve") ? Cause.NAME : Cause.UNREACHABLE;
          case "unauthorized", "incorrectResponse" -> Cause.OTHER_SERVER;
          default -> Cause.AUTHORITY;
        },
        detail);
  }

  Cause kind() {
    return kind;
  }

  String advice() {
    return kind.advice + " (" + getMessage() + ")";
  }
}
