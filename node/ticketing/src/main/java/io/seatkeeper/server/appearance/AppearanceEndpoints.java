package io.seatkeeper.server.appearance;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.appearance.profile.Appearance;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.appearance.theme.Palette;
import io.seatkeeper.server.appearance.theme.Thumbnail;
import io.seatkeeper.server.events.details.EventDetailsBodies.Profile;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.tickets.TicketQrCode;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Endpoints that read, set and preview the venue's appearance. */
record AppearanceEndpoints(OrganiserProfileStore profiles, PageTexts texts) {
  private static final String PATH = "/v1/appearance";
  private static final String SAMPLE_ORDER = "K7Q2-9XFD";

  /** Looks like a ticket's code, but has no signature. */
  private static final String SAMPLE_CODE = "1234567890".repeat(18);

  @Json
  @ApiDoc("All fields are optional.")
  record AppearanceDraft(
      @ApiDoc("The venue's color.") @FieldLimits(max = 40) @Nullable String color,
      @ApiDoc("The picture name of the header image.") @FieldLimits(max = 80)
          @Nullable String headerImage,
      @ApiDoc("The picture name of the logo.") @FieldLimits(max = 80) @Nullable String logo,
      @ApiDoc("The language of the sample email; defaults to English.")
          @FieldLimits(allowed = {"de", "en", "es", "fr", "it"})
          @Nullable String language) {}

  @Json
  @ResponseSchema
  record AppearancePreview(
      @Nullable ThemeColors light,
      @Nullable ThemeColors dark,
      @ApiDoc("A sample ticket email, with its images as data URLs.") String html,
      @ApiDoc("The sample ticket's QR code as an SVG path, 37 by 37 units.") String qrCode) {}

  @Json
  @ResponseSchema("The colors of light or dark pages; absent if no color is given.")
  record ThemeColors(
      @ApiDoc("The color of buttons, links and focus rings.") String accent,
      @ApiDoc("The color of text on buttons.") String accentText) {
    static ThemeColors of(Palette.Accent accent) {
      return new ThemeColors(accent.color(), accent.text());
    }
  }

  List<Route> routes() {
    return List.of(
        Route.read(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Appearance.class)
            .handle(this::read),
        Route.put(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(Appearance.class)
            .returning(200, Appearance.class)
            .handle(this::set),
        Route.postUnkeyed(PATH + "/previews", WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(AppearanceDraft.class)
            .returning(200, AppearancePreview.class)
            .handle(this::preview));
  }

  private ApiResponse read(Exchange exchange) {
    return ApiResponse.json(200, profiles.appearance(exchange.credential().workspace()));
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    Appearance appearance = exchange.body(Appearance.class);
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(200, appearance),
        profiles.setAppearance(exchange.credential().workspace(), appearance));
  }

  private ApiResponse preview(Exchange exchange) {
    String workspace = exchange.credential().workspace();
    AppearanceDraft draft = exchange.body(AppearanceDraft.class);
    Appearance appearance = new Appearance(draft.color, draft.headerImage);
    profiles.checkAppearance(workspace, appearance);
    profiles.checkImage(workspace, draft.logo, "/logo");
    Letterhead letterhead =
        profiles.letterhead(
            new Profile(profiles.profile(workspace).name(), draft.logo, null), appearance);
    EmailTexts words = new EmailTexts(texts, Objects.requireNonNullElse(draft.language, ""));
    TicketQrCode code = TicketQrCode.of(SAMPLE_CODE);
    EmailBody email =
        new EmailBody()
            .withLetterhead(letterhead)
            .title(words.text("setup.appearance.sampleEvent"))
            .paragraph(words.ticketsIntro(SAMPLE_ORDER))
            .button(words.openLinkLabel(), exchange.buyersOrigin())
            .qrCode(
                code.png(),
                words.formatPlace("seat", "", "C", "14"),
                words.qrCodeLabel(SAMPLE_ORDER + "-1"));
    profiles
        .thumbnails()
        .find(draft.headerImage, Thumbnail.Size.BANNER)
        .ifPresent(email::setBanner);
    Palette palette = letterhead.color().isEmpty() ? null : Palette.of(letterhead.color());
    return ApiResponse.json(
        200,
        new AppearancePreview(
            palette == null ? null : ThemeColors.of(palette.light()),
            palette == null ? null : ThemeColors.of(palette.dark()),
            email.previewHtml(words.language()),
            code.svgPath()));
  }
}
