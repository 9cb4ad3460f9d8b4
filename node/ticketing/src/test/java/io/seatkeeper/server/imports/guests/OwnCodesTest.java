package io.seatkeeper.server.imports.guests;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static io.seatkeeper.server.imports.guests.BroughtLists.faults;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.server.http.TestShop;
import io.seatkeeper.testsupport.Started;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.dhatim.fastexcel.Workbook;
import org.dhatim.fastexcel.Worksheet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The codes that members have already, brought in a spreadsheet. */
@Tag("integration")
class OwnCodesTest {
  private static final String LIST = "/code-lists/members";
  private static final AtomicInteger EVENTS = new AtomicInteger();

  @Started private static TestServer server;

  private TestShop shop;

  @BeforeEach
  void makeTheList() {
    shop = TestShop.open(server, "show-" + EVENTS.incrementAndGet());
    succeeded(put(LIST, "{'name':'Members','codes':0,'terms':{'percent':10}}"));
  }

  private Response put(String path, String json) {
    return server.put(shop.path(path), json.replace('\'', '"'));
  }

  private Response bring(String list) {
    return bring(list.replace('|', '\n').getBytes(UTF_8));
  }

  private Response bring(byte[] list) {
    return BroughtLists.send(shop, "PUT", LIST + "/codes", list);
  }

  /** Why a code is rejected; "valid" when it is not. */
  private String tried(String code) {
    Response prices = server.post(shop.path("/prices"), "{\"code\":\"" + code + "\"}");
    return prices.status() == 200 ? "valid" : prices.code();
  }

  private Response order(String seat, String code) {
    String body = "{\"holdToken\":\"%s\",\"code\":\"%s\"}".formatted(shop.holdToken(seat), code);
    return server.post(shop.path("/orders"), body, server.publicKey());
  }

  private String table() {
    return server.get(shop.path(LIST + "/codes.csv")).body();
  }

  @Test
  void shouldLimitEachCodeToTheUsesOnItsLine() {
    succeeded(bring("Code,Uses|M-1001,2|M-1002,"));

    assertThat(succeeded(order("Stalls-A-1", "m 1001")).number("saved")).isEqualTo(650);
    assertThat(succeeded(order("Stalls-A-2", "M1001")).json("code")).isEqualTo("M-1001");
    assertThat(order("Stalls-A-3", "M-1001").code()).isEqualTo("CODE_USED_UP");
    succeeded(order("Stalls-A-4", "M-1002"));
    assertThat(order("Stalls-A-5", "M-1002").code()).isEqualTo("CODE_USED_UP");
    assertThat(server.get(shop.path("/codes")).body())
        .contains("\"codes\":2,\"own\":true", "\"used\":2,\"orders\":3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Voucher code,Redeemed,Maximum usages|SPENT742,1,1|GROUP915,3,5",
        "Code,Uses left|SPENT742,0|GROUP915,2",
        "Code,Uses,Status|SPENT742,1,used|GROUP915,2,active"
      })
  void shouldAllowOnlyTheUsesThatAreLeft(String list) {
    succeeded(bring(list));

    assertThat(tried("SPENT742")).isNotEqualTo("valid");
    succeeded(order("Stalls-A-1", "GROUP915"));
    succeeded(order("Stalls-A-2", "GROUP915"));
    assertThat(order("Stalls-A-3", "GROUP915").code()).isEqualTo("CODE_USED_UP");
  }

  @Test
  void shouldReportTheDifferenceToThePreviousFile() {
    succeeded(bring("Code,Uses|M-1001,1|M-1002,1|M-1003,1"));

    assertThat(succeeded(bring("Code,Uses|M-1001,1|M-1002,2|M-1004,1|M-1005,1")).body())
        .contains("\"added\":2,\"changed\":1,\"removed\":1");
  }

  @Test
  void shouldCountTheDatesOfALine() {
    succeeded(
        bring(
            "Member no.;Valid from;Valid"
                + " until|1001;;31.12.2020|1002;1.1.2099;|1003;1.1.2020;1.1.2099"));

    assertThat(Stream.of("1001", "1002", "1003", "1004").map(this::tried))
        .containsExactly("CODE_ENDED", "CODE_NOT_YET", "valid", "CODE_UNKNOWN");
  }

  @Test
  void shouldEndWithItsListDespiteALinesOwnDate() {
    succeeded(bring("Code,Until|M-1001,2099-01-01"));
    succeeded(
        put(
            LIST,
            "{'name':'Members','codes':0,'terms':{'percent':10,'until':'2020-01-01T00:00:00Z'}}"));

    assertThat(tried("M-1001")).isEqualTo("CODE_ENDED");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          2031-03-02 ; 2031-03-02T23:00:00Z
          2031-03-02 00:00:00 ; 2031-03-02T23:00:00Z
          47909 ; 2031-03-02T23:00:00Z
          2.3.31 ; 2031-03-02T23:00:00Z
          31/07/2031 ; 2031-07-31T22:00:00Z
          7/31/2031 6:30 PM ; 2031-07-31T16:30:00Z
          2-Mar-31 ; 2031-03-02T23:00:00Z
          March 2nd 2031 ; 2031-03-02T23:00:00Z
          2. März 2031 18:00 ; 2031-03-02T17:00:00Z
          2 de agosto de 2031 ; 2031-08-02T22:00:00Z
          2031-03-02T10:00:00+02:00 ; 2031-03-02T08:00:00Z
          """)
  void shouldReadADateInTheVenuesTimeZone(String written, String until) {
    succeeded(put("/show", "{'startsAt':'2031-09-05T19:30:00+02:00','timeZone':'Europe/Berlin'}"));

    succeeded(bring("Code,Until|M-1001," + written));

    assertThat(table()).contains(until);
  }

  @Test
  void shouldLearnFromOtherLinesWhetherTheDayComesFirst() {
    succeeded(bring("Code,Until|M-1001,1/2/2031|M-1002,25/2/2031"));

    assertThat(table()).contains("2031-02-02T00:00:00Z");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          Code,Until|M-1001,1/2/2031 ; line 2: 1/2/2031 could have either the day or the month first
          Code,Until|M-1001,31.2.2031 ; line 2: 31.2.2031 is not a date
          Code,Uses|M-1001,twice ; line 2: In column Uses, enter a whole number
          Code|M-1-23|M-12-3 ; line 3: Line 2 has M-1-23, which is the same when case
          Code,Uses|M-1001,1|M-1001,2 ; line 3: Line 2 also has M-1001
          Code|M-1001|17 ; line 3: A code must have 4 to 64 characters
          Code|1.23457E+11 ; line 2: The spreadsheet has shortened this number
          Code|M-1001|Summer ; line 3: The event already has this code, as SUMMER
          M-1001,2|M-1002,3 ; line 1: No header row identifies the column with the codes
          """)
  void shouldImportNothingOfAListWithAFault(String list, String fault) {
    succeeded(put("/codes/SUMMER", "{'percent':5}"));
    succeeded(bring("Code|OLD-1"));

    assertThat(faults(bring(list))).singleElement().asString().startsWith(fault);
    assertThat(tried("OLD-1")).isEqualTo("valid");
    assertThat(tried("M-1001")).isEqualTo("CODE_UNKNOWN");
  }

  @Test
  void shouldReportOmissions() {
    Response brought =
        succeeded(
            bring(
                "Our members|Code,Name,Town|M-1001,A member,Here|M-1001,,Here|,No"
                    + " code,Here|Total,2,"));

    assertThat(brought.list("notes"))
        .containsExactly(
            "Skipped because they have no code: line 5, line 6.",
            "These codes are duplicates and count only once: M-1001 (line 4).",
            "These columns were not read: Town.");
  }

  @Test
  void shouldTakeOneColumnWithoutAKnownHeader() {
    assertThat(succeeded(bring("Clubpass|1001|1002")).number("codes")).isEqualTo(2);
    assertThat(tried("Clubpass")).isEqualTo("CODE_UNKNOWN");
  }

  @Test
  void shouldReadTheZerosAndDatesThatAWorkbookShows() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (Workbook book = new Workbook(bytes, "test", "1.0")) {
      Worksheet sheet = book.newWorksheet("Members");
      sheet.value(0, 0, "Mitgliedsnummer");
      sheet.value(0, 1, "Gültig bis");
      sheet.value(1, 0, 17);
      sheet.style(1, 0).format("00000").set();
      sheet.value(1, 1, LocalDate.of(2099, 2, 1));
      sheet.style(1, 1).format("d/m/yyyy").set();
    }

    succeeded(bring(bytes.toByteArray()));

    assertThat(tried("00017")).isEqualTo("valid");
    assertThat(table()).contains("2099-02-02T00:00:00Z");
  }

  @Test
  void shouldKeepNamesOutOfStorageThatCannotBeErased() {
    succeeded(bring("Code,First name,Last name|M-1001,Some,Member"));

    assertThat(table()).contains("Some Member");
    assertThat(
            server
                .shard()
                .<List<String>>read(view ->
                    view.workspaces().stream()
                        .flatMap(
                            workspace -> view.documents(workspace.workspace(), "codes/").stream())
                        .map(document -> new String(document.bytes().toArray(), UTF_8))
                        .toList()))
        .anyMatch(document -> document.contains("M-1001"))
        .noneMatch(document -> document.contains("Some"));
  }

  @Test
  void shouldHaveOnlyTheCodesAndNamesOfTheLastFile() {
    succeeded(bring("Code,Name|M-1001,First member|M-1002,Second member"));
    succeeded(order("Stalls-A-1", "M-1002"));

    succeeded(bring("Code|M-1002"));

    assertThat(tried("M-1001")).isEqualTo("CODE_UNKNOWN");
    assertThat(order("Stalls-A-2", "M-1002").code()).isEqualTo("CODE_USED_UP");
    assertThat(table()).doesNotContain("member");
  }

  @Test
  void shouldCountAUseThoughTheNextFileSpellsTheCodeOtherwise() {
    succeeded(bring("Code|M-1002"));
    succeeded(order("Stalls-A-1", "M-1002"));

    succeeded(bring("Code|m1002"));

    assertThat(order("Stalls-A-2", "M-1002").code()).isEqualTo("CODE_USED_UP");
  }

  @Test
  void shouldImportItsOwnExport() {
    succeeded(bring("Code,Name,Uses,Tickets,Until|M-1001,A member,3,2,2031-03-02|M-1002,,,,"));
    String before = table();

    succeeded(bring(before.getBytes(UTF_8)));

    assertThat(table()).isEqualTo(before).contains("A member,3,2,,2031-03-03T00:00:00Z");
  }

  @Test
  void shouldBeRestoredWithAnUndeletedEvent() {
    succeeded(bring("Code,Name|M-1001,A member"));
    succeeded(server.delete(shop.path("")));

    succeeded(
        server.put(shop.path("").replace("/events/", "/deleted-events/"), "{\"deleted\":false}"));

    assertThat(tried("M-1001")).isEqualTo("valid");
    assertThat(table()).contains("A member");
  }

  @Test
  void shouldAcceptEventAndListKeysOfMaxLength() {
    shop = TestShop.open(server, "e".repeat(64));
    String list = "/code-lists/" + "L".repeat(64);
    succeeded(put(list, "{'name':'Members','codes':0,'terms':{'percent':10}}"));

    succeeded(BroughtLists.send(shop, "PUT", list + "/codes", "Code\nM-1001".getBytes(UTF_8)));

    assertThat(tried("M-1001")).isEqualTo("valid");
  }

  @Test
  void shouldOnlyValidateInCheckMode() {
    Response checked =
        BroughtLists.send(
            shop, "PUT", "/code-lists/next/codes?check=true", "Code\nM-1001".getBytes(UTF_8));

    assertThat(succeeded(checked).number("codes")).isEqualTo(1);
    assertThat(tried("M-1001")).isEqualTo("CODE_UNKNOWN");
  }

  @Test
  void shouldRejectASingleCodeThatAMemberHas() {
    succeeded(bring("Code|M-1001"));

    assertThat(put("/codes/m1001", "{'percent':5}").body())
        .contains("The list Members already contains this code");
  }

  @Test
  void shouldAcceptFiftyThousandCodes() {
    String lines =
        IntStream.range(0, 50_000)
            .mapToObj(at -> "M-" + (1_000_000 + at) + ",Member " + at)
            .collect(Collectors.joining("|", "Code,Name|", ""));

    assertThat(succeeded(bring(lines)).number("names")).isEqualTo(50_000);
    assertThat(tried("m1049999")).isEqualTo("valid");
    assertThat(bring(lines + "|ONE-MORE,").code()).isEqualTo("BODY_TOO_LARGE");
  }
}
