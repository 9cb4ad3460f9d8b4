package io.seatkeeper.server.charts.jsonformats;

import static io.seatkeeper.server.charts.jsonformats.Drawings.faults;
import static io.seatkeeper.server.charts.jsonformats.Drawings.imported;
import static io.seatkeeper.server.charts.jsonformats.Drawings.json;
import static io.seatkeeper.server.charts.jsonformats.Drawings.row;
import static io.seatkeeper.server.charts.jsonformats.Drawings.seat;
import static io.seatkeeper.server.charts.jsonformats.Drawings.seatsio;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.charts.drawing.DrawingLimits;
import io.seatkeeper.server.charts.drawing.ImportError;
import io.seatkeeper.server.charts.drawing.ImportResult;
import io.seatkeeper.server.charts.drawing.ImportResult.Failure;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is kept of a drawing is bounded, however many bytes it has. */
@Tag("integration")
class LargeDrawingTest {
  private static final String OWN =
      "{'seatkeeperDrawing':1,'name':'H','categories':[],'floors':[{'things':[%s]}]}";

  private static String list(int count, IntFunction<String> element) {
    return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
  }

  @Test
  void shouldRejectAnObjectWithTooManyFields() {
    String fields = list(130_000, number -> "'f" + number + "':0");

    assertThat(faults("{'subChart':{},'unknown':[{" + fields + "}]}"))
        .singleElement()
        .satisfies(fault -> {
          assertThat(fault.code()).isEqualTo(ImportError.Code.BEYOND_LIMITS);
          assertThat(fault.message()).contains("fields in an object");
        });
  }

  @Test
  void shouldDiscardTheFieldsOfObjectsThatHaveEnded() {
    String object = "{" + list(100, number -> "'f" + number + "':0") + "}";
    String objects = (object + ",").repeat(2_000) + object;

    String drawing =
        seatsio("'unknown':[%s],'rows':[%s]".formatted(objects, row("A", seat("1", 0, 0))));

    assertThat(imported(drawing).venue().seatCount()).isEqualTo(1);
  }

  @Test
  void shouldRejectNamesThatAreAsLongAsTexts() {
    String seats = list(2_000, number -> "{'label':'" + number + "','x':" + number + ",'y':0}");
    List<ImportError> faults =
        faults(
            seatsio(
                "'sections':[{'label':'S','categoryKey':'%s','subChart':{'rows':[%s]}}]"
                    .formatted("k".repeat(90_000), row("A", seats))));

    assertThat(faults.getFirst().code()).isEqualTo(ImportError.Code.BEYOND_LIMITS);
    assertThat(faults.getFirst().place()).isEqualTo("subChart.sections[0].categoryKey");
    assertThat(faults).allSatisfy(fault -> assertThat(fault.message()).hasSizeLessThan(6_000));
  }

  @Test
  void shouldKeepTheBeginningOfALongText() {
    String drawing =
        seatsio(
            "'texts':[{'text':'%s','center':{'x':0,'y':0}}],'rows':[%s]"
                .formatted("x".repeat(50_000), row("A", seat("1", 0, 0))));

    assertThat(imported(drawing).venue().decorations())
        .singleElement()
        .satisfies(drawn -> assertThat(drawn.text()).isEqualTo("x".repeat(200)));
  }

  @Test
  void shouldRejectTooManyNames() {
    String rest = "x".repeat(DrawingCursor.MAX_NAME_LENGTH - 10);
    int things = DrawingCursor.MAX_CHARACTERS / DrawingCursor.MAX_NAME_LENGTH + 1;
    List<ImportError> faults =
        faults(OWN.formatted(list(things, number -> "{'zone':'%010d%s'}".formatted(number, rest))));

    assertThat(faults)
        .singleElement()
        .satisfies(fault -> {
          assertThat(fault.code()).isEqualTo(ImportError.Code.TOO_MANY_OBJECTS);
          assertThat(fault.message()).contains("characters in its names");
        });
  }

  @Test
  void shouldRejectTooManyRoundShapes() {
    String round = "{'type':'shape','shape':'round','x':0,'y':0,'width':1,'height':1}";
    int things = DrawingCursor.MAX_CORNERS / GeometryFields.ROUND_CORNERS + 1;

    assertThat(faults(OWN.formatted(list(things, _ -> round))))
        .singleElement()
        .satisfies(fault -> assertThat(fault.message()).contains("corners"));
  }

  @Test
  void shouldReadNoFurtherThanTheFirstObjectTooMany() {
    String head = "{'name':'H','subChart':{'rows':[";
    String row = row("A", list(40, number -> seat(Integer.toString(number), number, 0))) + ",";
    List<Endless> opened = new ArrayList<>();
    ImportResult result =
        DrawingImporter.read(() -> {
          opened.add(new Endless(json(head), json(row)));
          return opened.getLast();
        });

    assertThat(((Failure) result).faults())
        .singleElement()
        .satisfies(fault -> {
          assertThat(fault.code()).isEqualTo(ImportError.Code.TOO_MANY_OBJECTS);
          assertThat(fault.message()).contains(DrawingLimits.MAX_OBJECTS + " objects");
        });
    assertThat(opened.getLast().rows).isBetween(5_000, 5_500);
  }

  /** A drawing whose rows never end. */
  private static final class Endless extends InputStream {
    private final byte[] row;
    private byte[] now;
    private int at;
    private int rows;

    private Endless(byte[] head, byte[] row) {
      this.now = head;
      this.row = row;
    }

    @Override
    public int read() {
      if (at == now.length) {
        now = row;
        at = 0;
        rows++;
      }
      return now[at++];
    }

    @Override
    public int read(byte[] bytes, int from, int max) {
      for (int index = 0; index < max; index++) {
        bytes[from + index] = (byte) read();
      }
      return max;
    }
  }

  @Test
  void shouldDetectADuplicateFieldInSkippedContent() {
    byte[] drawing = "{\"subChart\":{},\"unknown\":[{\"a\":1,\"a\":2}]}".getBytes(UTF_8);

    assertThat(faults(drawing).getFirst().code()).isEqualTo(ImportError.Code.BAD_JSON);
  }
}
