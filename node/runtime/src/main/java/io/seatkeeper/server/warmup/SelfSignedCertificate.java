package io.seatkeeper.server.warmup;

import io.seatkeeper.replication.tls.TlsFiles;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** A throwaway certificate that is its own CA, for a cluster that runs in one process. */
public final class SelfSignedCertificate {
  /** The {@code notAfter} value for a certificate without an expiry date (RFC 5280). */
  private static final Instant NO_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

  private SelfSignedCertificate() {}

  /** Writes a new key, and a certificate for that IP address, into a folder. */
  public static TlsFiles write(Path folder, String ipAddress) throws IOException {
    try {
      KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
      Path certificate =
          writePem(folder.resolve("node.pem"), "CERTIFICATE", issue(keys, ipAddress));
      Path key =
          writePem(folder.resolve("node.key"), "PRIVATE KEY", keys.getPrivate().getEncoded());
      return new TlsFiles(certificate, key, certificate);
    } catch (GeneralSecurityException | OperatorCreationException e) {
      throw new IOException("Cannot create a certificate: " + e.getMessage(), e);
    }
  }

  private static byte[] issue(KeyPair keys, String ipAddress)
      throws IOException, OperatorCreationException {
    X500Name name = new X500Name("CN=" + ipAddress);
    return new JcaX509v3CertificateBuilder(
            name,
            BigInteger.ONE,
            Date.from(Instant.EPOCH),
            Date.from(NO_EXPIRY),
            name,
            keys.getPublic())
        .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
        .addExtension(
            Extension.subjectAlternativeName,
            false,
            new GeneralNames(new GeneralName(GeneralName.iPAddress, ipAddress)))
        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
        .getEncoded();
  }

  private static Path writePem(Path file, String label, byte[] der) throws IOException {
    String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
    return Files.writeString(
        file, "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n");
  }
}
