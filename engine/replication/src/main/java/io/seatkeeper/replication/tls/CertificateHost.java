package io.seatkeeper.replication.tls;

import java.net.InetAddress;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a certificate names its node's host. Otherwise the other nodes reject it, and only
 * their logs would say so.
 */
final class CertificateHost {
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  private CertificateHost() {}

  /** Describes a mismatch between certificate and host; null for none. */
  static @Nullable String complaint(TlsContents contents, String host) throws TlsFileException {
    PemFile file = contents.certificate();
    return isNamed(file.certificates().getFirst(), host)
        ? null
        : file.name()
            + " would be rejected by other nodes: it does not name "
            + host
            + ", the host at which they reach this node.";
  }

  private static boolean isNamed(X509Certificate certificate, String host) {
    try {
      Collection<List<?>> all = certificate.getSubjectAlternativeNames();
      Collection<List<?>> names = all == null ? List.of() : all;
      // Java then looks at the subject, as the other nodes will.
      boolean old = !isLiteral(host) && names.stream().noneMatch(CertificateHost::isDns);
      return old || names.stream().anyMatch(name -> isNamed(name, host));
    } catch (CertificateParsingException _) {
      return false;
    }
  }

  private static boolean isDns(List<?> name) {
    return name.getFirst().equals(DNS_NAME);
  }

  private static boolean isLiteral(String host) {
    return isAddress(host, host);
  }

  private static boolean isNamed(List<?> name, String host) {
    String value = String.valueOf(name.getLast());
    return switch ((Integer) name.getFirst()) {
      case DNS_NAME -> pattern(value).matcher(host).matches();
      case IP_ADDRESS -> isAddress(value, host);
      default -> false;
    };
  }

  /** An asterisk stands for a part of a name between two dots. */
  private static Pattern pattern(String name) {
    String parts =
        Stream.of(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("[^.]*"));
    return Pattern.compile(parts, Pattern.CASE_INSENSITIVE);
  }

  /** IPv6 addresses can be written in several ways. */
  private static boolean isAddress(String address, String host) {
    try {
      return InetAddress.ofLiteral(address).equals(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
