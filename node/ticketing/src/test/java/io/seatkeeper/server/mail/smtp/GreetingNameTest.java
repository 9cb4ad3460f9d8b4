package io.seatkeeper.server.mail.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GreetingNameTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "Ada",
        "zoë müller",
        "Müller-Lüdenscheidt",
        "Dr. med. Eva O’Neill",
        "Prof. Dr.-Ing. Jürgen von der Heide",
        "St. John",
        "J. R. R. Tolkien",
        "Martin Luther King, Jr.",
        "María del Carmen García López de la Torre",
        "maria jose garcia",
        "King Charles III.",
        "Example Ltd.",
        "Example & Co. KG",
        "Example S.p.A.",
        "Verein der Freunde und Förderer e.V.",
        "Example A/S",
        "c/o Weber",
        "1. FC Example 1904",
        "Class 7b (Ms Weber)",
        "Νίκος Παπαδόπουλος",
        "Анна Каренина",
        "محمد بن عبد الله",
        "\u0639\u0644\u06cc\u200c\u0631\u0636\u0627",
        "יעל כהן",
        "王小明",
        "株式会社山田製作所",
        "김민준",
        "สมชาย วงศ์สวัสดิ์",
        "आरव शर्मा"
      })
  void shouldRepeatNamesOfPeopleAndFirms(String name) {
    assertThat(GreetingName.sanitise(name)).isEqualTo(name);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "your account is locked: https://elsewhere.example/login",
        "elsewhere.example",
        "Ada elsewhere.example",
        "ELSEWHERE.EXAMPLE",
        "Elsewhere．example",
        "elsewhere。example",
        "x.example",
        "www.elsewhere",
        "elsewhere.example/login",
        "//elsewhere",
        "ada@elsewhere",
        "10.0.0.1",
        "münchen.example",
        "Call 0900 123456",
        "your account is locked",
        "You have won a prize",
        "Your Account Is Locked. Call Us",
        "YOUR ACCOUNT IS LOCKED CALL US NOW",
        "You won!",
        "You won 500 €",
        "您的账户已被锁定请立即拨打我们的电话",
        "<b>Ada</b>",
        "Ada\nYou won"
      })
  void shouldNotRepeatLinksAndMessages(String name) {
    assertThat(GreetingName.sanitise(name)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"J.Smith, J. Smith", "Dr.Weber, Dr. Weber", "J.R.R.Tolkien, J.R.R. Tolkien"})
  void shouldLeaveNothingThatMailProgramsTakeForALink(String typed, String greeted) {
    assertThat(GreetingName.sanitise(typed)).isEqualTo(greeted);
  }

  @Test
  void shouldYieldNoNameForBlankInput() {
    assertThat(GreetingName.sanitise(" ")).isEmpty();
  }
}
