package io.seatkeeper.replication.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileNotFoundException;
import org.junit.jupiter.api.Test;

class NativeTlsLibraryTest {
  private static final String NAME = "org_apache_ratis_thirdparty_netty_tcnative";
  private static final String EXTRACTED = "/tmp/lib" + NAME + "_linux_x86_648127364.so";
  private static final String MISSING =
      ": cannot open shared object file: No such file or directory";

  @Test
  void shouldNameTheDebianPackageOfAMissingLibgcc() {
    assertThat(NativeTlsLibrary.explainLoadFailure(failure("libgcc_s.so.1" + MISSING)))
        .isEqualTo(
            "'cluster.tls' needs the system library libgcc_s.so.1, which cannot be loaded: install"
                + " it (Debian: libgcc-s1).");
  }

  @Test
  void shouldNameAnyOtherMissingSystemLibrary() {
    assertThat(NativeTlsLibrary.explainLoadFailure(failure("libstdc++.so.6" + MISSING)))
        .contains("the system library libstdc++.so.6,")
        .endsWith("install it.");
  }

  @Test
  void shouldFindTheMissingLibraryInACause() {
    Throwable wrapped = new IllegalStateException(failure("libgcc_s.so.1" + MISSING));

    assertThat(NativeTlsLibrary.explainLoadFailure(wrapped)).contains("libgcc_s.so.1");
  }

  @Test
  void shouldNameTheTemporaryDirectoryWhenTheLibraryCannotBeMapped() {
    Throwable noexec = failure(EXTRACTED + ": failed to map segment from shared object");

    assertThat(NativeTlsLibrary.explainLoadFailure(noexec))
        .endsWith(System.getProperty("java.io.tmpdir") + " is writable and not mounted noexec.");
  }

  @Test
  void shouldGiveGeneralAdviceForAFailureWithoutAMessage() {
    assertThat(NativeTlsLibrary.explainLoadFailure(new UnsatisfiedLinkError()))
        .contains("use Linux with glibc");
  }

  /** Netty tries several names, and reports each attempt as a suppressed failure. */
  private static Throwable failure(String linkerMessage) {
    Throwable notBundled = new UnsatisfiedLinkError("could not load a native library: " + NAME);
    notBundled.initCause(new FileNotFoundException("META-INF/native/lib" + NAME + ".so"));
    Throwable notLinked = new UnsatisfiedLinkError(EXTRACTED + ": " + linkerMessage);
    notLinked.addSuppressed(new UnsatisfiedLinkError("no " + NAME + " in java.library.path: /lib"));
    Throwable failure =
        new IllegalArgumentException("Failed to load any of the given libraries: [" + NAME + "]");
    failure.addSuppressed(notBundled);
    failure.addSuppressed(notLinked);
    return failure;
  }
}
