package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.FilePayload;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody draws a venue in the box office, in a real browser. */
@Tag("slow")
@Order(1)
class DrawingTableTest {
  private static final int NOT_FOUND = 404;
  private static final int OVERTAKEN = 412;
  private static final int FAULTY = 422;

  @Started private static Browser browser;
  @Started private static RunningServer server;
  private static int charts;

  @AutoClose private BoxOfficeClerk clerk;
  private String chart;

  @BeforeEach
  void enter() {
    chart = "theatre-" + ++charts;
    clerk = new BoxOfficeClerk(browser, Look.DARK, server);
    clerk.logIn();
    open();
  }

  private void open() {
    clerk.go("house/" + chart);
    clerk.find("#tool-choose").waitFor();
  }

  /** Clicks on the floor, so many pixels from its left upper corner. */
  private void clickFloor(int x, int y) {
    clerk.find("house-canvas canvas").click(new Locator.ClickOptions().setPosition(x, y));
  }

  private void dragFloor(int fromX, int fromY, int toX, int toY) {
    Locator canvas = clerk.find("house-canvas canvas");
    canvas.dragTo(
        canvas,
        new Locator.DragToOptions().setSourcePosition(fromX, fromY).setTargetPosition(toX, toY));
  }

  private void press(String... keys) {
    for (String key : keys) {
      clerk.page().keyboard().press(key);
    }
  }

  private void awaitSaved() {
    clerk.find("#keeping.saved").waitFor();
  }

  private JsonArray things() {
    return new JsonObject(server.get("/v1/charts/" + chart + "/drawing"))
        .getJsonArray("floors")
        .getJsonObject(0)
        .getJsonArray("things");
  }

  private List<String> types() {
    return things().stream().map(thing -> ((JsonObject) thing).getString("type")).toList();
  }

  @Test
  void shouldDrawATheatreAndPutItOnSale() {
    clerk.fill("#house-name", "Old Harbour");
    clerk.click("#tool-stage");
    clickFloor(300, 60);
    clickFloor(700, 60);
    clickFloor(650, 140);
    clickFloor(350, 140);
    clickFloor(300, 60);
    clerk.click("#tool-block");
    clickFloor(500, 200);
    clerk.fill("thing-panel #section", "Stalls");
    clerk.click("#tool-round");
    clickFloor(120, 200);
    clerk.checkLayout("drawing-table");
    awaitSaved();

    assertThat(types()).containsExactly("shape", "block", "table");
    clerk.click("#sell");
    clerk.awaitText("Old Harbour");
    clerk.page().waitForURL(url -> url.endsWith("#/new/house/" + chart));

    assertThat(server.get("/v1/charts")).contains("\"name\":\"Old Harbour\"", "\"seats\":208");
    clerk.assertContent(NOT_FOUND);
  }

  @Test
  void shouldKeepThePlaceThatWasMarkedAsTheBest() {
    clerk.click("#tool-round");
    clickFloor(120, 200);
    press("Escape");
    clerk.click("#mark-best");
    clickFloor(300, 300);
    clerk.checkLayout("drawing-table-best");
    clerk.click("#sell");
    clerk.page().waitForURL(url -> url.endsWith("#/new/house/" + chart));

    assertThat(server.get("/v1/charts/" + chart + "/drawing")).contains("\"focus\":{");
  }

  @Test
  void shouldUndoAndRedoEachStep() {
    clerk.click("#tool-round");
    clickFloor(300, 200);
    clerk.click("#duplicate");
    clerk.click("#duplicate");
    press("Control+z", "Control+z", "Control+z");
    assertThat(clerk.find("#undo").isDisabled()).isTrue();
    press("Control+y", "Control+Shift+z");
    awaitSaved();

    assertThat(types()).containsExactly("table", "table");
    assertThat(clerk.find("#redo").isEnabled()).isTrue();
  }

  @Test
  void shouldAlignAndDistributeElements() {
    for (int[] corner : List.of(new int[] {100, 150}, new int[] {250, 190}, new int[] {600, 120})) {
      clerk.click("#tool-booth");
      clickFloor(corner[0], corner[1]);
    }
    press("Control+a");
    clerk.click("#align-top");
    clerk.click("#distribute-across");
    awaitSaved();

    List<JsonObject> booths = things().stream().map(JsonObject.class::cast).toList();
    assertThat(booths).extracting(booth -> booth.getDouble("y")).containsOnly(y(booths, 0));
    assertThat(x(booths, 1) - x(booths, 0)).isCloseTo(x(booths, 2) - x(booths, 1), within(0.2));
  }

  private static double x(List<JsonObject> things, int at) {
    return things.get(at).getDouble("x");
  }

  private static double y(List<JsonObject> things, int at) {
    return things.get(at).getDouble("y");
  }

  @Test
  void shouldWorkByKeyboardAlone() {
    clerk.find("#tool-booth").focus();
    press("Enter", "Enter");
    awaitSaved();
    int before = things().getJsonObject(0).getInteger("x");
    press("Control+d", "Shift+ArrowRight", "ArrowLeft", "Escape", "Tab");
    clerk.awaitText("Booth Booth 1, capacity 1");
    press("Tab");
    clerk.awaitText("Booth Booth 2, capacity 1");
    awaitSaved();
    assertThat(things().getJsonObject(1).getInteger("x")).isEqualTo(before + 200 + 50 + 100 - 10);

    press("Delete", "Control+z", "Control+a", "Control+g", "Escape", "Tab");
    clerk.find("#group").getByText("Ungroup").waitFor();
    clerk.assertContent(NOT_FOUND);
  }

  @Test
  void shouldAddMoveAndRemoveTheCornersOfAnArea() {
    clerk.click("#tool-area");
    press("Enter");
    awaitSaved();
    List<Object> corners = corners();
    press("Enter", "Tab", "Shift+ArrowLeft");
    clerk.awaitText("Corner 1");
    awaitChange();
    assertThat(corners().getFirst()).isNotEqualTo(corners.getFirst());
    assertThat(corners().subList(1, 4)).isEqualTo(corners.subList(1, 4));

    clerk.click("#add-corner");
    press("ArrowUp");
    awaitChange();
    assertThat(corners()).hasSize(5).containsSequence(corners.subList(1, 4));
    press("Delete");
    awaitChange();
    assertThat(corners()).hasSize(4);
  }

  @Test
  void shouldPullACornerOutOfASide() {
    clerk.click("#tool-area");
    for (int[] corner : new int[][] {{300, 200}, {600, 200}, {600, 400}, {300, 400}, {300, 200}}) {
      clickFloor(corner[0], corner[1]);
    }
    dragFloor(450, 200, 450, 150);
    clerk.checkLayout("corners");
    awaitSaved();
    assertThat(corners()).hasSize(5);

    clickFloor(450, 150);
    clerk.click("#remove-corners");
    awaitChange();
    assertThat(corners()).hasSize(4);
  }

  @Test
  void shouldDragAStageAsARectangle() {
    clerk.click("#tool-stage");

    dragFloor(600, 200, 300, 100);

    awaitChange();
    assertThat(things().getJsonObject(0).getString("kind")).isEqualTo("stage");
    assertThat(corners()).hasSize(4);
  }

  @Test
  void shouldReportOverlappingSeatsAndStillUseTheChart() {
    for (int table = 0; table < 2; table++) {
      clerk.click("#tool-round");
      clickFloor(300, 200);
    }

    clerk.awaitText("8 seats in Table 2 overlap other seats.");
    clerk.click("#overlaps");
    clerk.find("thing-panel").getByText("Table 1").waitFor();
    clerk.click("#sell");

    clerk.page().waitForURL(url -> url.endsWith("#/new/house/" + chart));
  }

  private void awaitChange() {
    clerk.find("#keeping.changed").waitFor();
    awaitSaved();
  }

  private List<Object> corners() {
    return things().getJsonObject(0).getJsonArray("outline").stream().toList();
  }

  @Test
  void shouldPasteIntoAnotherVenueInAnotherTab() {
    clerk.click("#add-category");
    clerk.click("#tool-round");
    clickFloor(300, 200);
    clerk.find("category-panel .paint").last().click();
    press("Control+c");
    awaitSaved();

    chart = "other-" + chart;
    try (Page tab = clerk.page().context().newPage()) {
      tab.navigate(server.url("/admin#/house/" + chart));
      tab.locator("#tool-choose").waitFor();
      tab.keyboard().press("Control+v");
      tab.locator("thing-panel").getByText("Table 1").waitFor();
      tab.keyboard().press("Control+v");
      tab.locator("thing-panel").getByText("Table 2").waitFor();
      tab.locator("#keeping.saved").waitFor();
    }

    assertThat(types()).containsExactly("table", "table");
    assertThat(server.get("/v1/charts/" + chart + "/drawing"))
        .contains("\"name\":\"Standard\"", "\"name\":\"Category 2\"");
  }

  @Test
  void shouldKeepUnsavedChangesOverAReload() {
    clerk
        .page()
        .route("**/drawing", Route::abort, new com.microsoft.playwright.Page.RouteOptions());
    clerk.click("#tool-round");
    clickFloor(300, 200);
    clerk.find("#keeping.changed").waitFor();

    clerk.page().unroute("**/drawing");
    clerk.page().reload();
    clerk.find("#undo").waitFor();
    awaitSaved();

    assertThat(types()).containsExactly("table");
  }

  @Test
  void shouldExplainWhyNothingIsSaved() {
    clerk.page().route("**/drawing", Route::abort);
    clerk.click("#tool-round");
    clickFloor(300, 200);
    clerk.awaitText("Not saved: The server cannot be reached.");

    clerk.page().unroute("**/drawing");
    clerk.click("#duplicate");
    awaitSaved();
    assertThat(types()).containsExactly("table", "table");
  }

  @Test
  void shouldRejectASaveOverAConcurrentChange() {
    clerk.click("#tool-round");
    clickFloor(300, 200);
    awaitSaved();
    saveElsewhere("Theirs");

    clerk.click("#duplicate");
    clerk.find("#take-theirs").waitFor();
    clerk.fill("#other-name", "Mine " + chart);
    clerk.click("#keep-mine");
    clerk.page().waitForURL(url -> url.endsWith("#/house/mine-" + chart));
    assertThat(server.get("/v1/charts/" + chart + "/drawing")).contains("Theirs");
    chart = "mine-" + chart;
    assertThat(types()).containsExactly("table", "table");
    clerk.assertContent(NOT_FOUND, OVERTAKEN);
  }

  @Test
  void shouldContinueFromAnotherUsersSavedVersion() {
    clerk.click("#tool-round");
    clickFloor(300, 200);
    awaitSaved();
    saveElsewhere("Theirs");

    clerk.click("#duplicate");
    clerk.click("#take-theirs");
    awaitSaved();
    assertThat(clerk.find("#house-name").inputValue()).isEqualTo("Theirs");
    clerk.fill("#house-name", "Ours");
    press("Enter");
    clerk.find("#keeping.changed").waitFor();
    awaitSaved();

    assertThat(server.get("/v1/charts/" + chart + "/drawing")).contains("Ours");
  }

  /** Somebody else at another table, who has seen what was saved last. */
  private void saveElsewhere(String name) {
    try (BoxOfficeClerk other = new BoxOfficeClerk(browser, Look.LIGHT, server)) {
      other.logIn();
      other.go("house/" + chart);
      other.fill("#house-name", name);
      other.page().keyboard().press("Enter");
      other.find("#keeping.changed").waitFor();
      other.find("#keeping.saved").waitFor();
    }
  }

  @Test
  void shouldLeadToEachFault() {
    clerk.awaitText("Nothing here can be sold yet");
    clerk.click("#tool-round");
    clickFloor(300, 200);
    clerk.click("#duplicate");
    clerk.fill("thing-panel #name", "Table 1");
    press("Enter");
    clerk.find("fault-list button").getByText("8 names in Table 1 are duplicates").click();
    clerk.find("seat-panel").getByText("8 seats").waitFor();

    clerk.click("#sell");
    clerk.find("fault-list button").getByText("already used").first().waitFor();
    clerk.assertContent(NOT_FOUND, FAULTY);
  }

  @Test
  void shouldWarnThatManuallyChangedSeatsWillBeRegenerated() {
    clerk.click("#tool-block");
    clickFloor(400, 100);
    clerk.find("plan-panel").waitFor();
    press("Enter", "Tab");
    clerk.fill("#seat-name", "1a");
    clerk.find("#wheelchair").check();
    clerk.click("#close");
    clerk.awaitText("Some of these seats were edited individually.");
    awaitSaved();

    JsonObject seat =
        things()
            .getJsonObject(0)
            .getJsonArray("rows")
            .getJsonObject(0)
            .getJsonArray("seats")
            .getJsonObject(0);
    assertThat(seat.getString("name")).isEqualTo("1a");
    assertThat(seat.getBoolean("wheelchair")).isTrue();
    clerk.click("#plan-anew");
    clerk.find("plan-panel").waitFor();
  }

  @Test
  void shouldExportAndReimportTheChart() throws IOException {
    clerk.click("#tool-long");
    clickFloor(400, 100);
    Download download = clerk.page().waitForDownload(() -> clerk.click("#take-away"));
    byte[] drawing;
    try (InputStream file = download.createReadStream()) {
      drawing = file.readAllBytes();
    }
    clerk.click("#remove");
    clerk
        .find("#bring-back")
        .setInputFiles(new FilePayload("hall.json", "application/json", drawing));
    clerk.click("#fit");
    press("Tab");
    awaitSaved();
    assertThat(types()).containsExactly("table");

    clerk
        .find("#bring-back")
        .setInputFiles(new FilePayload("list.csv", "text/csv", "Row;Seat\nA;1\n".getBytes(UTF_8)));
    clerk.awaitText("list.csv cannot be read.");
  }

  @Test
  void shouldCorrectAnImportedVenue() {
    server.importDrawing(chart, SmallHall.drawing());
    clerk.page().reload();
    clerk.find("category-panel").getByText("capacity").first().waitFor();
    assertThat(clerk.find("fault-list li").count()).isZero();
    clerk.checkLayout("drawing-table-imported");

    clerk.find("house-canvas canvas").focus();
    press("Tab", "ArrowLeft");
    clerk.find("#keeping.changed").waitFor();
    awaitSaved();
    clerk.click("#sell");
    clerk.page().waitForURL(url -> url.endsWith("#/new/house/" + chart));
    assertThat(server.get("/v1/charts/" + chart)).contains("\"version\":2", "\"seats\":80");
    clerk.assertContent(NOT_FOUND);
  }
}
