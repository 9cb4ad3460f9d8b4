package io.seatkeeper.server.workspace.staff;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PasswordPolicyTest {
  private static final List<String> NAMES =
      List.of("Ada Exampleton", "ada@kulturhalle.example", "Kulturhalle Nordstadt");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "123456789012",
        "passwordpassword",
        "aaaaaaaaaaaaaaaa",
        "qwertyuiopasdfgh",
        "P@ssw0rd12345678",
        "abcdefghijklmnop",
        "1q2w3e4r5t6y7u8i",
        "ｐａｓｓｗｏｒｄ１２３４",
        "Seatkeeper2027!",
        "ada@kulturhalle.example",
        "Exampleton Nordstadt 2027!",
        "Kulturh4ll3-2027",
        "notelpmaxe1234",
        "                "
      })
  void shouldRejectCommonAndDerivedPasswords(String password) {
    assertThat(PasswordPolicy.isGuessable(password, NAMES)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a first long password",
        "a second long password",
        "x7Kq9vTz2mWp",
        "Nordstadt hat neun grüne Brücken",
        "雨の日に青い傘を三本買いました"
      })
  void shouldAcceptPassphrasesAndRandomPasswords(String password) {
    assertThat(PasswordPolicy.isGuessable(password, NAMES)).isFalse();
  }
}
