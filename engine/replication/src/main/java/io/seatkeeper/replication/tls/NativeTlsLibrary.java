package io.seatkeeper.replication.tls;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.OpenSsl;

/**
 * The bundled BoringSSL, which TLS between nodes needs. There is no fallback to the JDK's TLS,
 * whose session resumption {@link TlsSessionLimiter} does not limit.
 */
final class NativeTlsLibrary {
  private static final Pattern SYSTEM_LIBRARY = Pattern.compile("(lib[\\w+.-]+\\.so\\.\\d+): ");

  private NativeTlsLibrary() {}

  /** Loads the library, or throws with advice for the operator. */
  static void require() throws TlsFileException {
    if (!OpenSsl.isAvailable()) {
      throw new TlsFileException(explainLoadFailure(OpenSsl.unavailabilityCause()));
    }
  }

  static String explainLoadFailure(Throwable failure) {
    Optional<String> missingLibrary =
        causeMessages(failure)
            .map(SYSTEM_LIBRARY::matcher)
            .filter(Matcher::find)
            .map(match -> match.group(1))
            .findFirst();
    return missingLibrary
        .map(library ->
            "'cluster.tls' needs the system library "
                + library
                + ", which cannot be loaded: install it"
                + (library.startsWith("libgcc_s") ? " (Debian: libgcc-s1)." : "."))
        .orElse(
            "'cluster.tls' needs a native library that cannot be loaded: use Linux with glibc, and"
                + " make sure that "
                + System.getProperty("java.io.tmpdir")
                + " is writable and not mounted noexec.");
  }

  private static Stream<String> causeMessages(Throwable failure) {
    return Stream.concat(
        Stream.of(String.valueOf(failure.getMessage())),
        Stream.concat(Stream.of(failure.getSuppressed()), Stream.ofNullable(failure.getCause()))
            .flatMap(NativeTlsLibrary::causeMessages));
  }
}
