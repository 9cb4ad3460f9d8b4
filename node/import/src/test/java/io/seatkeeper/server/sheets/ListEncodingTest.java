package io.seatkeeper.server.sheets;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists in the encodings that the manual promises to read. */
class ListEncodingTest {
  @ParameterizedTest
  @CsvSource({
    "UTF-8, Jürgen Weiß",
    "UTF-16, 佐藤 花子",
    "windows-1252, Jürgen Weiß",
    "windows-1252, Niccolò Cantù",
    "windows-1252, 45 €",
    "windows-1250, Jiří Dvořák",
    "windows-1251, Мария Смирнова",
    "windows-1253, Γιώργος Παπαδόπουλος",
    "windows-1254, Çağrı Yılmaz Şahin",
    "windows-1257, Mārtiņš Bērziņš",
    "x-MacRoman, Hélène Lefèvre",
    "windows-31j, 佐藤 花子",
    "GBK, 张秀英",
    "x-windows-949, 김민준",
    "Big5, 陳志明"
  })
  void shouldReadTheOnlyAccentsAtTheEndOfALongList(String encoding, String name)
      throws IOException {
    String list = "Name;Seat\n" + "Ann Smith;A-1\n".repeat(3_000) + name + ";A-2\n";

    assertThat(lastName(list.getBytes(Charset.forName(encoding)), "")).isEqualTo(name);
  }

  @Test
  void shouldTakeCp949ToMeanTheCodePageOfWindows() throws IOException {
    byte[] list = "Name;Seat\n똠방;A-1\n".getBytes(Charset.forName("x-windows-949"));

    assertThat(lastName(list, "cp949")).isEqualTo("똠방");
  }

  @Test
  void shouldNameTheLineThatIsNotInUtf8LikeTheRest() {
    ByteArrayOutputStream list = new ByteArrayOutputStream();
    list.writeBytes("Name;Seat\nJürgen Weiß;A-1\nKäthe Köhler;A-2\n".getBytes(UTF_8));
    list.writeBytes("Émile;A-3\n".getBytes(ISO_8859_1));

    assertThatExceptionOfType(TableFile.UnreadableException.class)
        .isThrownBy(() -> lastName(list.toByteArray(), ""))
        .withMessageContaining("different encoding")
        .satisfies(error -> assertThat(error.location()).isEqualTo("line 4"));
  }

  private static String lastName(byte[] list, String encoding) throws IOException {
    TableFile file = TableFile.read(list, encoding, _ -> RowInspector.NONE);
    return file.sheets().getFirst().lines().getLast().cells().getFirst();
  }
}
