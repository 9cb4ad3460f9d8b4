package io.seatkeeper.server.api.inventory.shows;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.exchange.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsBodies.Profile;
import io.seatkeeper.server.exchange.ApiResponse;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.text.Letterhead;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Stores organisers' public profiles, one document per workspace. */
public final class OrganiserProfileStore {

  public static final DocumentKind<Profile> KIND =
      new DocumentKind<>(
          "profile/",
          Profile.class,
          Profile.NONE,
          new DocumentOwner.Workspace(),
          Location.GLOBAL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private static final String PATH = "/v1/profile";
  private static final String NAME = "workspace";

  /** A logo goes with every mail, and into every PDF. */
  private static final int MAX_LOGO_BYTES = 200_000;

  private static final int MAX_LOGO_PIXELS = 2000;

  private final DocumentStore<Profile> documents;
  private final PictureStore pictures;

  OrganiserProfileStore(DocumentStore<Profile> documents, PictureStore pictures) {
    this.documents = documents;
    this.pictures = pictures;
  }

  List<Route> routes() {
    return List.of(
        Route.read(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .allowing(READER, BOX_OFFICE)
            .returning(200, Profile.class)
            .handle(this::read),
        Route.put(PATH, WORKSPACE, SECRET)
            .routedTo(PRIMARY)
            .accepting(Profile.class)
            .returning(200, Profile.class)
            .handle(this::set));
  }

  public Letterhead letterhead(String workspace) {
    Profile profile = documents.get(workspace, NAME).record();
    String logo = Objects.requireNonNullElse(profile.logo(), "");
    String name = Objects.requireNonNullElse(profile.name(), "");
    try {
      return new Letterhead(name, logo, pictures.readBytes(logo));
    } catch (ArchiveDamagedException _) {
      // A ticket matters more than its logo.
      return new Letterhead(name, logo, null);
    }
  }

  private ApiResponse read(Exchange exchange) {
    Profile profile = documents.get(exchange.credential().workspace(), NAME).record();
    return ApiResponse.json(200, profile);
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    String workspace = exchange.credential().workspace();
    Profile profile = exchange.body(Profile.class);
    checkCountry(profile.country(), "/country");
    String logo = profile.logo();
    if (logo != null && !logo.isEmpty()) {
      checkLogo(workspace, logo);
    }
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(200, profile),
        documents.store(workspace, NAME, PaperCommand.ANY_REVISION, profile));
  }

  /**
   * Rejects an invalid country code.
   *
   * @param place its JSON pointer
   */
  public static void checkCountry(@Nullable String country, String place) {
    if (country != null
        && !country.isEmpty()
        && !List.of(Locale.getISOCountries()).contains(country)) {
      throw Problems.invalidValue(
          place, "The country must be an ISO 3166 code of two capital letters, such as DE.");
    }
  }

  private void checkLogo(String workspace, String logo) {
    Bytes bytes = pictures.contains(workspace, logo) ? pictures.readBytes(logo) : null;
    if (bytes == null) {
      throw invalidLogo("There is no such picture. Upload it with POST /v1/pictures first.");
    }
    PictureSize size =
        logo.endsWith(".png")
            ? PictureSize.ofPng(bytes.toArray())
            : logo.endsWith(".jpeg") ? PictureSize.ofJpeg(bytes.toArray()) : null;
    if (size == null) {
      throw invalidLogo(
          "Tickets support only JPEG and PNG pictures. Save it in one of these formats.");
    }
    if (bytes.length() > MAX_LOGO_BYTES
        || Math.max(size.width(), size.height()) > MAX_LOGO_PIXELS) {
      throw invalidLogo("A logo can be at most 200 KB and 2,000 pixels per side. Make it smaller.");
    }
  }

  private static RuntimeException invalidLogo(String sentence) {
    return Problems.invalidValue("/logo", sentence);
  }
}
