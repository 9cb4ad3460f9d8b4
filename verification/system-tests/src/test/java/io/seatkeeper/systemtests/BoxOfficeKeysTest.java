package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Route;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Started;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody looks after the workspace's keys from the box office, in a real browser. */
@Tag("slow")
class BoxOfficeKeysTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Started private static Browser browser;
  @Started private static RunningServer server;

  @AutoClose private BoxOfficeClerk clerk;

  @BeforeEach
  void enter() {
    clerk = new BoxOfficeClerk(browser, Look.DARK, server);
  }

  /** Adds a key past the box office; its text. */
  private static String add(String name) {
    return new JsonObject(server.post("/v1/keys", "{'name':'" + name + "'}")).getString("key");
  }

  private static List<String> names() {
    return new JsonObject(server.get("/v1/keys"))
        .getJsonArray("items").stream().map(key -> ((JsonObject) key).getString("name")).toList();
  }

  private static boolean opens(String key) {
    try (ApiClient client = new ApiClient(URI.create(server.url("")), key)) {
      return client.get("/v1/keys").contains("\"current\":true");
    } catch (AssertionError rejected) {
      assertThat(rejected).hasMessageContaining("answered 401");
      return false;
    }
  }

  @Test
  void shouldShowANewKeyOnce() {
    clerk.logIn().click("text=Settings");
    clerk.click("text=API keys");
    clerk.find("#key-secret").getByText("In use here").waitFor();
    clerk.fill("#name", "till");
    clerk.page().keyboard().press("Enter");
    String key = clerk.find("#new-key").inputValue();
    clerk.click("#copy");
    clerk.awaitText("Copied.");

    assertThat(opens(key)).isTrue();
    clerk.click("#done");
    clerk.find("#key-till").waitFor();
    assertThat(clerk.find("#new-key").count()).isZero();
    clerk.assertContent();
  }

  @Test
  void shouldReplaceALeakedKeyInTheRightOrder() {
    String leaked = add("shop");
    clerk.logIn().go("keys");
    clerk.click("[aria-label='Replace shop']");
    assertThat(clerk.find("#name").inputValue()).isEqualTo("shop-2");
    assertThat(clerk.find("#revoke-old").count())
        .as("ways to revoke before there is a new key")
        .isZero();
    clerk.click("#add");
    String fresh = clerk.find("#new-key").inputValue();
    assertThat(opens(leaked)).as("the old key works until it is revoked").isTrue();

    clerk.click("#revoke-old");
    clerk.click("#revoke");
    clerk.awaitText("The key shop has been revoked.");

    Until.holds("the leaked key is refused", TIMEOUT, () -> !opens(leaked));
    assertThat(opens(fresh)).isTrue();
    assertThat(clerk.find("#new-key").inputValue()).isEqualTo(fresh);
    clerk.assertContent();
  }

  @Test
  void shouldAskForAnotherKeyWhenItsOwnIsRevoked() {
    String own = add("counter");
    try (BoxOfficeClerk other = new BoxOfficeClerk(browser, Look.DARK, server.url(""), own)) {
      other.logIn().go("keys");
      other.click("[aria-label='Revoke counter']");
      other.find("#own").waitFor();
      other.click("#revoke");

      other
          .find("#why")
          .getByText("The key you logged in with, counter, has been revoked.")
          .waitFor();
      other.page().keyboard().type(server.secretKey());
      other.page().keyboard().press("Enter");
      other.find("#key-secret").getByText("In use here").waitFor();
      assertThat(names()).doesNotContain("counter");
      other.assertContent();
    }
  }

  @Test
  void shouldEndTheSessionOfOthersWhoseKeyIsRevoked() {
    String own = add("stand");
    try (BoxOfficeClerk other = new BoxOfficeClerk(browser, Look.DARK, server.url(""), own)) {
      other.logIn();
      clerk.logIn().go("keys");
      clerk.click("[aria-label='Revoke stand']");
      clerk.click("#revoke");
      clerk.awaitText("The key stand has been revoked.");

      other.find("#why").getByText("or its key was revoked").waitFor();
      other.assertContent(401);
    }
  }

  @Test
  void shouldAddOneKeyWhenItsResponseIsLost() {
    AtomicBoolean lost = new AtomicBoolean();
    clerk
        .page()
        .route(
            "**/v1/keys",
            route -> {
              if (route.request().method().equals("POST") && !lost.getAndSet(true)) {
                route.fetch();
                route.fulfill(new Route.FulfillOptions().setStatus(500));
              } else {
                route.resume();
              }
            });
    clerk.logIn().go("keys");
    clerk.fill("#name", "gate");
    clerk.click("#add");
    clerk.awaitText("The server responded with status 500.");

    clerk.click("#add");

    assertThat(opens(clerk.find("#new-key").inputValue())).isTrue();
    clerk.assertContent(500);
  }
}
