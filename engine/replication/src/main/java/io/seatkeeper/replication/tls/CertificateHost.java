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
  static @Nullable String describeMismatch(TlsContents contents, String host)
      throws TlsFileException {
    PemFile file = contents.certificate();
    return matchesHost(file.certificates().getFirst(), host)
        ? null
        : file.name()
            + " would be rejected by other nodes: it does not name "
            + host
            + ", the host at which they reach this node.";
  }

  private static boolean matchesHost(X509Certificate certificate, String host) {
    try {
      Collection<List<?>> altNames = certificate.getSubjectAlternativeNames();
      Collection<List<?>> names = altNames == null ? List.of() : altNames;
      // Java then looks at the subject, as the other nodes will.
      boolean old = !isIpLiteral(host) && names.stream().noneMatch(CertificateHost::isDns);
      return old || names.stream().anyMatch(name -> matchesHost(name, host));
    } catch (CertificateParsingException _) {
      return false;
    }
  }

  private static boolean isDns(List<?> name) {
    return name.getFirst().equals(DNS_NAME);
  }

  private static boolean isIpLiteral(String host) {
    return isSameAddress(host, host);
  }

  private static boolean matchesHost(List<?> name, String host) {
    String value = String.valueOf(name.getLast());
    return switch ((Integer) name.getFirst()) {
      case DNS_NAME -> wildcardPattern(value).matcher(host).matches();
      case IP_ADDRESS -> isSameAddress(value, host);
      default -> false;
    };
  }

  /** An asterisk stands for a part of a name between two dots. */
  private static Pattern wildcardPattern(String name) {
    String parts =
        Stream.of(name.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("[^.]*"));
    return Pattern.compile(parts, Pattern.CASE_INSENSITIVE);
  }

  /** IPv6 addresses can be written in several ways. */
  private static boolean isSameAddress(String address, String host) {
    try {
      return InetAddress.ofLiteral(address).equals(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
