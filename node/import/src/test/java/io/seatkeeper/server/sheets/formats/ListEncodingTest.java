package io.seatkeeper.server.sheets.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          windows-1252; PRÉVOST Julie|LEMAÎTRE Eve|GÉRARD Paul|MÉNARD Jean|LEFÈVRE Marc
          windows-1252; GÉRARD Paul
          windows-1252; MÜLLER, Hans|SCHÄFER, Eva|KÖHLER, Kai|KRÜGER, Ute|JÄGER, Peter|BÖHM, Anna
          windows-1252; GARCÍA LÓPEZ|MARTÍNEZ ANA|MUÑOZ PÉREZ|SÁNCHEZ LUIS
          windows-1252; O’Brien|O’Connor|O’Neill|D’Arcy|O’Sullivan|O’Reilly|D’Angelo|O’Hara
          windows-1252; „Bühne“ – Süd|Fauteuil d’orchestre…|45 €
          windows-1250; DVOŘÁK Jiří|ČERNÝ Tomáš|NOVÁKOVÁ Věra
          windows-1251; ИВАНОВ Иван|ПЕТРОВА Анна
          windows-1253; ΠΑΠΑΔΟΠΟΥΛΟΣ Γιώργος|ΝΙΚΟΛΑΟΥ Μαρία
          windows-31j; 佐藤|鈴木
          """)
  void shouldReadCapitalsAndPunctuationWithoutAsking(String encoding, String names)
      throws IOException {
    assertThat(guesses(names, encoding)).containsOnlyKeys(Charset.forName(encoding));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          GBK; 谢伟|毛强|王平
          GBK; 陆萍|钱英|李强
          GBK; 叶平|石英|郑伟|王伟
          x-windows-949; 정찬호|최현철
          Big5; 陳大文
          windows-1252; O’Brien
          windows-1252; MÜLLER, Hans
          windows-1254; YILMAZ Ayşe|ŞAHİN Çağrı
          windows-1257; BĒRZIŅŠ Jānis
          """)
  void shouldProposeTheRightReadingOfAVeryShortList(String encoding, String names)
      throws IOException {
    Charset proposal = guesses(names, encoding).keySet().iterator().next();

    assertThat(new String(names.getBytes(Charset.forName(encoding)), proposal)).isEqualTo(names);
  }

  @Test
  void shouldOfferTheWesternReadingAndShowWhereTheReadingsDiffer() throws IOException {
    Map<Charset, String> choices = guesses("Novák|Horváth|Kovács|Szűcs", "windows-1250");

    assertThat(choices.values()).doesNotHaveDuplicates();
    assertThat(choices.get(Charset.forName("windows-1250"))).contains("Szűcs");
    assertThat(choices.get(Charset.forName("windows-1252"))).contains("Szûcs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          windows-1250; Grażyna Bąk|Przemysław Bąk
          windows-1250; GÓRSKI Tobiasz|RÓŻYCKI Konstantyn
          windows-1250; Rina Hađa
          windows-1254; Tuğba Arslan
          x-MacRoman; BERGSTRÖM Hanna
          windows-1252; Cantù|Michèle Noël|Novotný
          windows-1252; Macrì|VIP·A
          windows-1252; Cantù|Michèle Noël|Novotný Tomáš
          windows-1252; Macrì|Forlì|Šimek
          windows-1252; 25,00\u00A0€|Row\u00A0A
          windows-1252; Ann\u00A0Smith|Smith\u00A0Jr
          windows-1252; Tõnu|Štšerbakov|Väli|Nadežda
          IBM850; N°
          IBM850; N°3
          IBM850; 1\u00A0200|50¢
          IBM850; Éléonore|Pénélope
          x-MacRoman; Ângelo Brito
          x-MacRoman; VIP®|Smith\u00A0
          windows-1250; FÖLDSZINT|ELSŐ EMELET
          IBM850; Mosè Papaleo|Cherubino Franzè
          Big5; 盧曉博|於靖琪|程楷瑞|鄒健雄|崔嘉懿
          """)
  void shouldOfferTheRightReadingOfNamesThatAlsoFitAnotherEncoding(String encoding, String names)
      throws IOException {
    byte[] saved = names.getBytes(Charset.forName(encoding));

    assertThat(guesses(names, encoding).keySet())
        .map(choice -> new String(saved, choice))
        .contains(names);
  }

  @Test
  void shouldAskAboutATextThatOnlyRepeatsOneLetter() throws IOException {
    assertThat(guesses("é".repeat(199), "windows-1252"))
        .hasSizeGreaterThan(1)
        .containsKey(Charset.forName("windows-1252"));
  }

  @Test
  void shouldTakeCp949ToMeanTheCodePageOfWindows() throws IOException {
    byte[] list = "Name;Seat\n똠방;A-1\n".getBytes(Charset.forName("x-windows-949"));

    assertThat(lastName(list, "cp949")).isEqualTo("똠방");
  }

  @ParameterizedTest
  @CsvSource({"Jürgen Weiß, Käthe Köhler, Émile", "Håkan Ek, Pär Hägg, Jörg"})
  void shouldNameTheLineThatIsNotInUtf8LikeTheRest(String first, String second, String stray) {
    ByteArrayOutputStream list = new ByteArrayOutputStream();
    list.writeBytes(("Name;Seat\n" + first + ";A-1\n" + second + ";A-2\n").getBytes(UTF_8));
    list.writeBytes((stray + ";A-3\n").getBytes(ISO_8859_1));

    assertThatExceptionOfType(TableFile.UnreadableException.class)
        .isThrownBy(() -> lastName(list.toByteArray(), ""))
        .withMessageContaining("different encoding")
        .satisfies(error -> assertThat(error.location()).isEqualTo("line 4"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Jürgen Müller-Lü", "Мария Смирнова"})
  void shouldRejectUtf8InWhichANameIsCutWithinALetter(String name) {
    byte[] whole = name.getBytes(UTF_8);
    ByteArrayOutputStream list = new ByteArrayOutputStream();
    list.writeBytes("Name;Seat\n".getBytes(UTF_8));
    list.write(whole, 0, whole.length - 1);
    list.writeBytes(";A-1\n".getBytes(UTF_8));

    assertThatExceptionOfType(TableFile.UnreadableException.class)
        .isThrownBy(() -> lastName(list.toByteArray(), ""))
        .satisfies(error -> assertThat(error.location()).isEqualTo("line 2"));
  }

  @Test
  void shouldSayHowToSaveAShortListThatLooksLikeDamagedUtf8() {
    assertThatExceptionOfType(TableFile.UnreadableException.class)
        .isThrownBy(() -> guesses("孔立軒", "Big5"))
        .withMessageContaining("save the list as \"CSV UTF-8\"");
  }

  private static Map<Charset, String> guesses(String names, String encoding) throws IOException {
    String list = "Name;Seat\n" + names.replace("|", ";A-1\n") + ";A-1\n";
    return TableFile.read(list.getBytes(Charset.forName(encoding)), "", _ -> RowInspector.NONE)
        .guessed();
  }

  private static String lastName(byte[] list, String encoding) throws IOException {
    TableFile file = TableFile.read(list, encoding, _ -> RowInspector.NONE);
    return file.sheets().getFirst().lines().getLast().cells().getFirst();
  }
}
