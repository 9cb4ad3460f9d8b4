package io.seatkeeper.server.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RequestValidatorTest {
  @Test
  void shouldAcceptListsUnderTheirOwnContentTypes() {
    assertThat(
            List.of(
                "text/csv; charset=utf-8",
                "application/vnd.ms-excel",
                "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
                "application/vnd.oasis.opendocument.spreadsheet"))
        .allMatch(RequestValidator::isSpreadsheetType);
    assertThat(RequestValidator.isSpreadsheetType("application/json")).isFalse();
  }
}
