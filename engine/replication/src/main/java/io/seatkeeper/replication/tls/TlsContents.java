package io.seatkeeper.replication.tls;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The raw contents of the TLS files, used to detect changes.
 *
 * @param authorities null for a server that asks nobody for a certificate
 */
record TlsContents(PemFile certificate, PemFile key, @Nullable PemFile authorities) {
  static TlsContents read(TlsFiles files) throws TlsFileException {
    TlsContents contents = read(files.certificate(), files.key());
    return new TlsContents(
        contents.certificate, contents.key, PemFile.read("The CA file", files.authorities()));
  }

  static TlsContents read(Path certificate, Path key) throws TlsFileException {
    return new TlsContents(
        PemFile.read("The certificate file", certificate),
        PemFile.read("The private key file", key),
        null);
  }
}
