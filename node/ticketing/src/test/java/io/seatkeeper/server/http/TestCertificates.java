package io.seatkeeper.server.http;

import io.seatkeeper.replication.tls.TlsFiles;
import io.seatkeeper.testsupport.TestKeyStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A certificate for localhost that all of a test's nodes share, and the CA that signed it. */
public final class TestCertificates {
  /** Of the file keys.p12, which is in the same folder as the others. */
  public static final String PASSWORD = TestKeyStore.PASSWORD;

  private TestCertificates() {}

  /** Makes the files in a folder, with the JDK's keytool. */
  public static TlsFiles in(Path folder) throws IOException {
    return in(folder, "localhost");
  }

  /** The same for another host name. */
  public static TlsFiles in(Path folder, String host) throws IOException {
    Files.createDirectories(folder);
    TestKeyStore store = new TestKeyStore(folder.resolve("keys.p12"));
    store.addAuthority("ca");
    store.addHost("node", host);
    TlsFiles files =
        new TlsFiles(
            folder.resolve("node.pem"), folder.resolve("node.key"), folder.resolve("ca.pem"));
    Files.writeString(files.certificate(), store.certificate("node"));
    Files.writeString(files.key(), store.key("node"));
    Files.writeString(files.authorities(), store.certificate(TestKeyStore.AUTHORITY));
    return files;
  }
}
