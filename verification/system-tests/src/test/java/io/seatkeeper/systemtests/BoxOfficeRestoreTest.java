package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.WaitForSelectorState;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.http.TestStaff;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Chromium;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner of a restored cluster decides its later sales and ends its quarantine. */
@Tag("slow")
class BoxOfficeRestoreTest {
  private static final String MAIL = "ada@example.org";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldDiscardOneSaleApplyTheOthersAndPromote(boolean phone) throws Exception {
    try (Chromium chromium = new Chromium();
        RunningServer server = new RunningServer(folder.resolve("house"), Mode.TEST);
        BoxOfficeClerk owner =
            new BoxOfficeClerk(chromium.launch(), phone ? Look.PHONE : Look.LIGHT, server)) {
      SmallShow show = new SmallShow(server, "gala");
      show.putOnSale();
      show.setPrices(4500);
      List<String> orders = new ArrayList<>();
      server.restoreToBefore(
          () -> List.of("S-A-1", "S-A-2", "S-A-3").forEach(seat -> orders.add(show.buy(seat))),
          folder.resolve("backups"));
      Collections.sort(orders);

      owner.logIn();
      owner.awaitText("is in quarantine");
      owner.checkLayout("office-restore-notice" + (phone ? "-phone" : ""));
      owner.click("#restore-notice a");
      owner.awaitText(orders.getLast());
      owner.checkLayout("office-restore" + (phone ? "-phone" : ""));
      owner.find(".discard").first().click();
      owner.click("#confirm");
      owner.awaitText("Sales discarded: 1.");
      owner.click("#apply-all");
      owner.awaitText("No sale awaits a decision.");
      owner.click("#promote");
      owner.click("#confirm");
      owner.awaitText("The quarantine has ended.");

      assertThat(server.get("/v1/events/gala/orders"))
          .contains(orders.subList(1, 3))
          .doesNotContain(orders.getFirst());
      assertThat(server.get("/v1/restore")).contains("\"quarantined\":false");
      owner.assertContent();
    }
  }

  @Test
  void shouldDecideEachLaterChangeOfAnEvent() throws Exception {
    try (Chromium chromium = new Chromium();
        RunningServer server = new RunningServer(folder.resolve("house"), Mode.TEST);
        BoxOfficeClerk owner = new BoxOfficeClerk(chromium.launch(), Look.PHONE, server)) {
      SmallShow show = new SmallShow(server, "gala");
      show.putOnSale();
      String details = "{'startsAt':'2099-05-%sT19:00:00Z','timeZone':'UTC','place':{'name':'%s'}}";
      server.put(show.path("/show"), details.formatted("01", "Old Hall"));
      server.restoreToBefore(
          () -> server.put(show.path("/show"), details.formatted("08", "New Hall")),
          folder.resolve("backups"));

      owner.logIn();
      owner.click("#restore-notice a");
      owner.awaitText("New date · A small show");
      owner.awaitText("Old Hall → New Hall");
      owner.checkLayout("office-restore-event-changes-phone");
      owner.find("#event-changes .apply").first().click();
      owner.awaitText("Apply “New date” to A small show");
      owner.click("#confirm");
      owner.awaitText("Changes decided: 1.");
      owner.click("#event-changes .discard");
      owner.click("#confirm");
      owner
          .find("#event-changes")
          .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.DETACHED));

      assertThat(server.get(show.path("/show"))).contains("2099-05-08", "Old Hall");
      assertThat(server.get(show.path("/sale"))).contains("\"on-sale\"");
      owner.assertContent();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReportTheLossesWithoutTheSealingKeys(boolean phone) throws Exception {
    String size = phone ? "-phone" : "";
    try (Chromium chromium = new Chromium();
        RunningServer server = new RunningServer(folder.resolve("house"), Mode.TEST);
        BoxOfficeClerk owner =
            new BoxOfficeClerk(chromium.launch(), phone ? Look.PHONE : Look.LIGHT, server)) {
      server.put("/v1/webhooks/shop", "{'url':'%s','paused':true}".formatted(server.url("/told")));
      String secret = joinWithSecondFactor(owner, server);
      String recoveryCode = owner.find("#recovery-codes li").first().innerText();
      owner.page().navigate("about:blank");
      server.loseSealingKeys();

      enterPassword(owner, server);
      owner.fill("#code", TestStaff.totp(secret, server.time().instant()));
      owner.page().keyboard().press("Enter");
      owner.awaitText("Your authenticator app does not work since the restore.");
      owner.checkLayout("lost-login" + size);
      owner.fill("#code", recoveryCode);
      owner.page().keyboard().press("Enter");
      owner.find("#keys-notice").waitFor();

      owner.go("staff").awaitText("Second factor lost");
      owner.checkLayout("lost-staff" + size);
      owner.go("account").awaitText("Turn it off, then set it up again.");
      owner.checkLayout("lost-account" + size);

      owner.go("webhooks").awaitText("The secret was lost");
      owner.checkLayout("lost-webhook" + size);
      owner.click(".rotate");
      owner.awaitText("the old one no longer works");
      owner.checkLayout("lost-webhook-replaced" + size);

      owner.go("keys").awaitText("Scanners from before the restore need new codes.");
      owner.find("#signing").scrollIntoViewIfNeeded();
      owner.checkLayout("lost-signing-key" + size);
      owner.click("#consider-ending");
      owner.find("dialog[open]").getByText("until a mail server is set up").waitFor();
      owner.checkLayout("ending-without-mail" + size);
      owner.assertContent(401, 403);
    }
  }

  /** Returns the secret of the authenticator app, and leaves the recovery codes on the page. */
  private static String joinWithSecondFactor(BoxOfficeClerk owner, RunningServer server) {
    server.awaitPersonalData();
    String invited =
        server.post("/v1/staff", "{'name':'Ada','mail':'%s','role':'owner'}".formatted(MAIL));
    String token = TestStaff.tokenIn(new JsonObject(invited).getString("url"));
    server.post(
        "/admin/password", "{'token':'%s','password':'%s'}".formatted(token, TestStaff.PASSWORD));
    enterPassword(owner, server);
    owner
        .find("#log-out")
        .waitFor(new Locator.WaitForOptions().setState(WaitForSelectorState.ATTACHED));
    owner.go("account").fill("#second-factor [name=password]", TestStaff.PASSWORD);
    owner.click("#begin-totp");
    String secret = owner.find("#totp-secret").innerText();
    owner.fill("#code", TestStaff.totp(secret, server.time().instant()));
    owner.click("#enable-totp");
    return secret;
  }

  private static void enterPassword(BoxOfficeClerk owner, RunningServer server) {
    owner.page().navigate(server.url("/admin"));
    owner.fill("#mail", MAIL);
    owner.fill("#password", TestStaff.PASSWORD);
    owner.page().keyboard().press("Enter");
  }
}
