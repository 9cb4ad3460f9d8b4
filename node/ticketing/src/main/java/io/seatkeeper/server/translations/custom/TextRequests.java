package io.seatkeeper.server.translations.custom;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of custom page texts. */
public final class TextRequests {
  static final int MAX_LENGTH = 2000;

  private TextRequests() {}

  /** A text, or its plural forms. */
  @Json
  @ApiDoc("Either `text`, or `one` and `other` if the text has singular and plural forms.")
  public record Wording(
      @ApiDoc("The text.") @FieldLimits(min = 1, max = MAX_LENGTH) @Nullable String text,
      @ApiDoc("The singular form.") @FieldLimits(min = 1, max = MAX_LENGTH) @Nullable String one,
      @ApiDoc("The form for any other number.") @FieldLimits(min = 1, max = MAX_LENGTH)
          @Nullable String other) {}

  /** A page text with the organiser's override. */
  @Json
  @ResponseSchema
  public record PageText(
      @ApiDoc("The text's name.") String name, Wording original, @Nullable Wording own) {}

  /** All texts of a language. */
  @Json
  @ResponseSchema
  public record PageTextItems(
      @ApiDoc("The two-letter language code.") String language,
      @ApiDoc("All texts, sorted by name.") List<PageText> items) {}

  /** The stored overrides of one language. */
  @Json
  public record OwnTexts(List<OwnText> texts) {}

  /** A stored override. */
  @Json
  public record OwnText(String name, Wording wording) {}
}
