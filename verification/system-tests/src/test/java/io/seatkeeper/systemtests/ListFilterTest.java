package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.ReducedMotion;
import io.seatkeeper.systemtests.PageVisitor.Look;
import io.seatkeeper.testsupport.Accessibility;
import io.seatkeeper.testsupport.Started;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Somebody who chooses from the list of seats, and wants only some of them. */
@Tag("slow")
class ListFilterTest {
  private static final Look SMALL =
      new Look(390, 664, 1, ColorScheme.LIGHT, ReducedMotion.NO_PREFERENCE);

  @Started private static BrowserFixture pages;

  private PageVisitor buyer;

  @BeforeEach
  void visit() {
    buyer = pages.show("'purchaseLimit':20").visit(Look.DARK);
  }

  @AfterEach
  void leave() {
    buyer.assertContent();
    buyer.close();
  }

  private void openList() {
    buyer.click("#list");
    buyer.find("seatkeeper-list .here").waitFor();
  }

  /** The names of the sections and areas in the list. */
  private List<String> listed() {
    return buyer.find("seatkeeper-list .item .name").allInnerTexts();
  }

  private String told(String id) {
    return buyer.find("seatkeeper-list #" + id).innerText();
  }

  @Test
  void shouldListOnlyPlacesWithinTheBuyersPriceLimit() {
    openList();
    assertThat(listed()).containsExactly("Floor", "Section S");

    buyer.find("#most").selectOption("Up to €31.50");

    buyer.find("seatkeeper-list #all").waitFor();
    assertThat(listed()).containsExactly("Floor");
    assertThat(told("sum")).isEqualTo("50 tickets available");
    assertThat(told("rest")).isEqualTo("30 more tickets hidden by your filter");
    buyer.picture("list-filter");
    Accessibility.assertAccessible(buyer.page(), "a list of some seats");
  }

  @Test
  void shouldListOnlyTheCategoryThatWasChosenBesideTheMap() {
    buyer.click("text=Stalls");
    openList();

    assertThat(listed()).containsExactly("Section S");
    assertThat(buyer.find("#most").evaluate("select => select.selectedOptions[0].text"))
        .isEqualTo("Stalls only");
  }

  @Test
  void shouldLimitAndShowAllAgainByKeyboard() {
    openList();
    buyer.find("#most").focus();
    buyer.type("ArrowDown", "ArrowDown");
    buyer.find("seatkeeper-list #all").waitFor();
    assertThat(listed()).containsExactly("Section S");
    assertThat(buyer.find("seatkeeper-list #heard").textContent())
        .isEqualTo("30 tickets available. 50 more tickets hidden by your filter");

    buyer.type("Tab", "Tab", "Enter");

    buyer.awaitMap("map.layers.highlight.length === 0");
    assertThat(listed()).containsExactly("Floor", "Section S");
    buyer.type("End");
    assertThat(buyer.find("seatkeeper-list .here .name").innerText()).isEqualTo("Section S");
    assertThat(buyer.find("#most").evaluate("select => select.selectedOptions[0].text"))
        .isEqualTo("All seats");
  }

  @Test
  void shouldReportThatNothingFits() {
    openList();

    buyer.find("seatkeeper-list").evaluate("list => { list.categories = []; }");

    assertThat(told("sum")).isEqualTo("No matches");
    assertThat(told("rest")).isEqualTo("80 more tickets hidden by your filter");
    buyer.find("seatkeeper-list #scroll").focus();
    buyer.type("ArrowDown", "Enter", "ArrowRight");
    buyer.click("seatkeeper-list #all");
    assertThat(listed()).containsExactly("Floor", "Section S");
  }

  @Test
  void shouldHaveRoomForTheFilterOnAPhone() {
    try (PageVisitor phone = pages.show("'purchaseLimit':20").visit(SMALL)) {
      phone.click("#list");
      phone.find("#most").selectOption("Stalls only");
      phone.find("seatkeeper-list .item").first().click();
      phone.picture("list-filter-phone");

      assertThat(phone.find("seatkeeper-list #scroll").boundingBox().height)
          .isGreaterThanOrEqualTo(120);
      Accessibility.assertAccessible(phone.page(), "a list of some seats on a phone");
    }
  }
}
