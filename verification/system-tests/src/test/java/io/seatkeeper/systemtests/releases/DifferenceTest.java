package io.seatkeeper.systemtests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The comparison on which every saved read relies. */
class DifferenceTest {
  private static final String RECEIPT = "{'number':'E1/0001','lines':[{'amount':6500}]}";

  private static List<String> differences(int status, String json) {
    return Difference.between(read(200, RECEIPT), read(status, json)).stream()
        .map(Difference::where)
        .toList();
  }

  private static Read read(int status, String json) {
    return new Read("/receipt", "", status, new JsonObject(json.replace('\'', '"')));
  }

  @Test
  void shouldAllowNewFields() {
    assertThat(differences(200, "{'number':'E1/0001','new':1,'lines':[{'amount':6500,'new':2}]}"))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'number':'E1-0001','lines':[{'amount':6500}]}                 | /receipt#/number",
        "{'lines':[{'amount':6500}]}                                    | /receipt#/number",
        "{'number':'E1/0001','lines':[{'amount':'6500'}]}               | /receipt#/lines/0/amount",
        "{'number':'E1/0001','lines':[]}                                | /receipt#/lines",
        "{'number':'E1/0001','lines':[{'amount':6500},{'amount':6500}]} | /receipt#/lines"
      })
  void shouldNameAValueThatChanged(String json, String where) {
    assertThat(differences(200, json)).containsExactly(where);
  }

  @Test
  void shouldReportAReadThatNowFails() {
    assertThat(differences(404, "{'code':'ORDER_UNKNOWN'}")).containsExactly("/receipt#status");
  }
}
