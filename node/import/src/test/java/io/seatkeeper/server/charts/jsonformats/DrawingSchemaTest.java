package io.seatkeeper.server.charts.jsonformats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.seatkeeper.server.charts.drawing.ImportResult.Success;
import io.seatkeeper.testsupport.Repository;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The schema under {@code examples/}, held to what is written and read. */
class DrawingSchemaTest {
  private static final Path EXAMPLES = Repository.path("examples");
  private static final int SEEDS = 100;

  private static List<Error> faults(String drawing) throws IOException {
    Schema schema =
        SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
            .getSchema(Files.readString(EXAMPLES.resolve("drawing.schema.json")), InputFormat.JSON);
    return schema.validate(drawing, InputFormat.JSON);
  }

  @Test
  void shouldDescribeThePlayhouse() throws IOException {
    assertThat(faults(Files.readString(EXAMPLES.resolve("playhouse.json")))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"theatre.json", "club.json"})
  void shouldDescribeWrittenHalls(String file) throws IOException {
    byte[] hall = Files.readAllBytes(EXAMPLES.resolve(file));

    assertThat(faults(written(Drawings.imported(hall)))).isEmpty();
  }

  @Test
  void shouldDescribeWrittenVenuesWithOddNames() throws IOException {
    for (long seed : TestSeed.series(SEEDS).toArray()) {
      if (DrawingImporter.read(IrregularChartGenerator.draw(seed)) instanceof Success imported) {
        assertThat(faults(written(imported))).as("seed %d", seed).isEmpty();
      }
    }
  }

  @Test
  void shouldNoticeAMisspeltField() throws IOException {
    String playhouse = Files.readString(EXAMPLES.resolve("playhouse.json"));

    assertThat(faults(playhouse.replaceFirst("restrictedView", "restrictedViews")))
        .extracting(fault -> fault.getInstanceLocation().toString())
        .contains("/floors/0/things/4/rows/0/seats/0");
  }

  private static String written(Success imported) {
    return new String(NativeDrawingWriter.write(imported.venue()), UTF_8);
  }
}
