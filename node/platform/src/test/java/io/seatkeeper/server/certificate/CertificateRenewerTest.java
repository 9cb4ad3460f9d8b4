package io.seatkeeper.server.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.certificate.CertificateRenewer.CertificateRequest;
import io.seatkeeper.server.json.Json;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateRenewerTest {
  private final AdjustableTime time = new AdjustableTime();
  private final MemoryStore store = new MemoryStore();
  @AutoClose private FakeAuthority authority;
  private CertificateRenewer renewer;

  private static final class MemoryStore implements CertificateRenewer.Store {
    private StoredCertificate stored = StoredCertificate.NONE;
    private boolean broken;

    @Override
    public CertificateRequest certificateRequest() {
      return new CertificateRequest("tickets.example", 1);
    }

    @Override
    public StoredCertificate storedCertificate() {
      return stored;
    }

    @Override
    public void saveCertificate(StoredCertificate certificate) {
      if (broken) {
        throw new IllegalStateException("the log is unavailable");
      }
      stored = certificate;
    }

    @Override
    public boolean isLeader() {
      return true;
    }
  }

  @BeforeEach
  void start() throws IOException {
    authority = new FakeAuthority(time);
    changeLeader();
  }

  private void changeLeader() {
    AcmeSettings settings =
        new AcmeSettings(true, "", "127.0.0.1", 443, 80, authority.directory(), null);
    renewer = new CertificateRenewer(settings, store, time);
    renewer.setPortError("");
  }

  /** The number of orders so far. */
  private int lookAfter(Duration duration) throws InterruptedException {
    time.advance(duration);
    renewer.renewIfDue();
    return authority.orders.size();
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void shouldHonourRetryAfterAcrossLeaders(int status) throws InterruptedException {
    authority.orderStatus = status;
    authority.retryAfter = "86400";
    renewer.renewIfDue();
    changeLeader();

    assertThat(lookAfter(Duration.ofHours(23))).isEqualTo(1);
    assertThat(lookAfter(Duration.ofHours(1))).isEqualTo(2);
  }

  @Test
  void shouldBackOffToADay() throws InterruptedException {
    authority.orderStatus = 500;
    renewer.renewIfDue();
    assertThat(lookAfter(Duration.ofMinutes(5))).isEqualTo(1);
    assertThat(lookAfter(Duration.ofMinutes(10))).isEqualTo(2);

    for (int day = 0; day < 6; day++) {
      lookAfter(Duration.ofDays(1));
    }

    assertThat(lookAfter(Duration.ofHours(11))).isEqualTo(8);
    assertThat(lookAfter(Duration.ofHours(13))).isEqualTo(9);
  }

  @Test
  void shouldRetryAFailureThatAnEarlierReleaseStored() throws InterruptedException {
    store.stored =
        Json.lenientType(StoredCertificate.class)
            .fromJson(
                """
                {"accountKey":"","failure":{"wish":"tickets.example/1","cause":"name","detail":"","wallMillis":1}}
                """);

    renewer.renewIfDue();

    assertThat(store.stored.issued()).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({"90, 60", "6, 3"})
  void shouldRenewInTimeWhateverTheAuthoritySuggests(int lifeDays, int dueDays)
      throws InterruptedException {
    authority.life = Duration.ofDays(lifeDays);
    renewer.renewIfDue();

    assertThat(lookAfter(Duration.ofDays(dueDays).minusHours(1))).isEqualTo(1);
    assertThat(lookAfter(Duration.ofHours(2))).isEqualTo(2);
  }

  @Test
  void shouldReplaceACertificateEarlyWhenTheAuthorityAsks() throws InterruptedException {
    renewer.renewIfDue();
    assertThat(lookAfter(Duration.ZERO)).isEqualTo(1);

    authority.windowStart = time.instant();

    assertThat(lookAfter(Duration.ofHours(7))).isEqualTo(2);
    assertThat(authority.orders.getLast().getString("replaces")).isEqualTo("AQID.AQ");
  }

  @ParameterizedTest
  @CsvSource({"500, true", "409, false"})
  void shouldNameTheReplacedCertificateAgainUnlessItIsAlreadyReplaced(int status, boolean named)
      throws InterruptedException {
    renewer.renewIfDue();
    lookAfter(Duration.ZERO);
    authority.windowStart = time.instant();
    authority.orderStatus = status;
    lookAfter(Duration.ofHours(7));

    assertThat(lookAfter(Duration.ofHours(7))).isEqualTo(3);
    assertThat(authority.orders.getLast().containsKey("replaces")).isEqualTo(named);
  }

  @Test
  void shouldRenewEarlyAtMostOnceADay() throws InterruptedException {
    authority.windowStart = time.instant().minusSeconds(60);
    renewer.renewIfDue();

    assertThat(lookAfter(Duration.ZERO)).isEqualTo(2);
    assertThat(lookAfter(Duration.ofHours(23))).isEqualTo(2);
    assertThat(lookAfter(Duration.ofHours(1))).isEqualTo(3);
  }

  @Test
  void shouldPollRenewalInformationAtTheAuthoritysInterval() throws InterruptedException {
    authority.retryAfter = "3600";
    renewer.renewIfDue();
    renewer.renewIfDue();

    lookAfter(Duration.ofMinutes(50));
    assertThat(authority.polls).hasValue(1);
    lookAfter(Duration.ofMinutes(11));
    assertThat(authority.polls).hasValue(2);
  }

  @Test
  void shouldNotOrderAgainWhileACertificateCannotBeStored() throws InterruptedException {
    store.broken = true;
    assertThatIllegalStateException().isThrownBy(renewer::renewIfDue);
    assertThatIllegalStateException().isThrownBy(renewer::renewIfDue);
    store.broken = false;

    assertThat(lookAfter(Duration.ZERO)).isEqualTo(1);
    assertThat(store.stored.issued()).isNotNull();
  }
}
