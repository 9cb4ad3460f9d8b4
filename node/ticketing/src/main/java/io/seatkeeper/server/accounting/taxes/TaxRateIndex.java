package io.seatkeeper.server.accounting.taxes;

import io.seatkeeper.server.accounting.taxes.TaxHistory.TaxVersion;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.readmodel.DocumentProjection;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;

/** The tax rates that events have had, so that an export's columns need no archive. */
public final class TaxRateIndex {
  private static final String SCHEMA =
      """
      CREATE TABLE tax_rates (
        document_id INTEGER REFERENCES documents ON DELETE CASCADE,
        workspace TEXT, event INTEGER, percent TEXT, PRIMARY KEY (document_id, percent))
        WITHOUT ROWID;
      CREATE INDEX rates_of_event ON tax_rates (workspace, event);
      """;

  private final OrderIndex index;

  public TaxRateIndex(OrderIndex index, DocumentStore<TaxHistory> documents) {
    this.index = index;
    index.register(
        new DocumentProjection(
            documents.kind().prefix(),
            SCHEMA,
            (sql, id, event, document) -> {
              for (TaxVersion version : documents.parse(document).versions()) {
                for (BigDecimal percent : new TaxRates(version.taxes()).percents()) {
                  sql.update(
                      "INSERT OR IGNORE INTO tax_rates VALUES (?, ?, ?, ?)",
                      id,
                      document.workspace(),
                      event,
                      percent.toPlainString());
                }
              }
            }));
  }

  /** Every rate that some events have had. Not for event loops. */
  public List<BigDecimal> ratesOf(String workspace, Set<Integer> events) {
    // The text of a list of numbers is a JSON array.
    String numbers = List.copyOf(events).toString();
    return index.query(sql ->
        sql.list(
            """
            SELECT DISTINCT percent FROM tax_rates
            WHERE workspace = ? AND event IN (SELECT value FROM json_each(?))
            """,
            row -> new BigDecimal(row.getString(1)),
            workspace,
            numbers));
  }
}
