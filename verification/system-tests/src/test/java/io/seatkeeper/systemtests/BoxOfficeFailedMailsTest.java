package io.seatkeeper.systemtests;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.server.http.FaultyMailProxy;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Chromium;
import io.seatkeeper.testsupport.Until;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The owner sees an email that the mail server rejected, and resends it. */
@Tag("slow")
class BoxOfficeFailedMailsTest {
  private static final String ADDRESS = "ada@example.org";

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldListAFailedEmailAndResendIt(boolean phone) throws IOException {
    try (TestMailServer smtp = TestMailServer.open();
        FaultyMailProxy server = new FaultyMailProxy(smtp);
        Chromium chromium = new Chromium();
        RunningServer node = new RunningServer(folder.resolve("house"), Mode.TEST);
        BoxOfficeClerk owner =
            new BoxOfficeClerk(chromium.launch(), phone ? Look.PHONE : Look.LIGHT, node)) {
      server.reject(ADDRESS, "550 5.1.1 No such user here");
      node.put(
          "/v1/connections/address", "{'address':'https://tickets.example','certificate':false}");
      node.put(
          "/v1/connections/mail",
          "{'host':'127.0.0.1','port':"
              + server.port()
              + ",'security':'none','from':'tickets@example.org'}");
      SmallShow show = new SmallShow(node, "gala");
      show.putOnSale();
      show.setPrices(4500);
      String order = show.buy("S-A-1");
      node.put(
          "/v1/events/gala/orders/" + order + "/buyer", "{'name':'Ada','mail':'" + ADDRESS + "'}");
      Until.holds("it has failed", () -> node.get("/v1/mails/failures").contains(order));

      owner.logIn().go("event/gala").awaitText("1 email to a buyer was not delivered");
      owner.go("connections");
      owner.awaitText("No such user here");
      owner.find("#failed-mails").scrollIntoViewIfNeeded();
      owner.checkLayout("office-failed-mails" + (phone ? "-phone" : ""));
      server.reject("nobody", "");
      owner.click(phone ? ".resend" : "#resend-all");

      Until.holds("it has arrived", () -> smtp.emails().size() == 1);
      owner.page().waitForCondition(() -> owner.find("#failed-mails").count() == 0);

      server.reject(ADDRESS, "550 5.1.1 No such user here");
      node.post("/v1/staff", "{'name':'Ada','mail':'" + ADDRESS + "'}");
      owner.page().reload();
      owner.awaitText("Staff account (cannot be resent)");
      owner.find("#failed-mails").scrollIntoViewIfNeeded();
      owner.checkLayout("office-failed-staff-mail" + (phone ? "-phone" : ""));
      owner.assertContent();
    }
  }
}
