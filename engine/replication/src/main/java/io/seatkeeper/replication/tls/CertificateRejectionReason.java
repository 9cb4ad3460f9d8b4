package io.seatkeeper.replication.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import org.jspecify.annotations.Nullable;

/** Describes why a certificate was rejected. */
final class CertificateRejectionReason {
  private CertificateRejectionReason() {}

  /** A part of a sentence, after "because" or a colon. */
  static String describe(CertificateException rejection) {
    String last = "no reason is known";
    for (@Nullable Throwable cause = rejection; cause != null; cause = cause.getCause()) {
      switch (cause) {
        case CertificateExpiredException _ -> {
          return "it has expired";
        }
        case CertificateNotYetValidException _ -> {
          return "it is not valid yet";
        }
        case CertPathBuilderException _ -> {
          return "it is not signed by a CA in the CA file";
        }
        default -> last = cause.getMessage() == null ? last : cause.getMessage();
      }
    }
    return last;
  }
}
