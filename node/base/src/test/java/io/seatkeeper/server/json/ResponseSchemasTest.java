package io.seatkeeper.server.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ResponseSchemasTest {
  @ResponseSchema("A row of seats.")
  record Row(
      @ApiDoc(value = "When it was drawn.", format = "date-time") String drawnAt,
      @FieldLimits(allowed = {"seats", "tables"}) String kind,
      @ApiDoc(value = "Its seats.", itemDescription = "A label.") List<String> labels,
      @ApiDoc("Left out where it is free.") @Nullable Long price,
      List<Aisle> aisles,
      Map<String, Seat> seats) {}

  @ResponseSchema(schemaName = "RowSeat")
  record Seat(boolean free) {}

  record Aisle(int after) {}

  @ResponseSchema(writesNulls = true)
  record Sale(@Nullable Long opensAt) {}

  /** Has a record that is called like another one. */
  static final class Others {
    private Others() {}

    @ResponseSchema
    record Row(int number) {}
  }

  @Test
  void shouldDescribeResponsesByTheirRecords() {
    assertThat(new JsonObject(BodySchemas.reachableFrom(List.of(Row.class, Sale.class))))
        .isEqualTo(
            new JsonObject(
                """
                {
                  "Row": {
                    "type": "object",
                    "description": "A row of seats.",
                    "properties": {
                      "drawnAt": {"type": "string", "description": "When it was drawn.", "format": "date-time"},
                      "kind": {"type": "string", "enum": ["seats", "tables"]},
                      "labels": {
                        "type": "array",
                        "description": "Its seats.",
                        "items": {"type": "string", "description": "A label."}
                      },
                      "price": {"type": "integer", "description": "Left out where it is free."},
                      "aisles": {
                        "type": "array",
                        "items": {
                          "type": "object",
                          "properties": {"after": {"type": "integer"}},
                          "required": ["after"],
                          "additionalProperties": false
                        }
                      },
                      "seats": {"type": "object", "additionalProperties": {"$ref": "#/components/schemas/RowSeat"}}
                    },
                    "required": ["drawnAt", "kind", "labels", "aisles", "seats"],
                    "additionalProperties": false
                  },
                  "RowSeat": {
                    "type": "object",
                    "properties": {"free": {"type": "boolean"}},
                    "required": ["free"],
                    "additionalProperties": false
                  },
                  "Sale": {
                    "type": "object",
                    "properties": {"opensAt": {"type": ["integer", "null"]}},
                    "required": ["opensAt"],
                    "additionalProperties": false
                  }
                }
                """));
  }

  @Test
  void shouldRejectTwoRecordsOfOneName() {
    assertThatThrownBy(() -> BodySchemas.reachableFrom(List.of(Row.class, Others.Row.class)))
        .hasMessage("two records are named Row");
  }
}
