package io.seatkeeper.server.appearance.profile;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.core.command.KeyRole.READER;
import static io.seatkeeper.server.requests.CellRouting.Fixed.PRIMARY;
import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.WORKSPACE;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.replication.ArchiveDamagedException;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.appearance.theme.Palette;
import io.seatkeeper.server.appearance.theme.Thumbnail;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.details.EventDetailsBodies.Profile;
import io.seatkeeper.server.events.pictures.PictureSize;
import io.seatkeeper.server.events.pictures.PictureStore;
import io.seatkeeper.server.events.pictures.ThumbnailCache;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.text.Letterhead;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Stores organisers' public profiles and appearances, one of each per workspace. */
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
  private static final int MAX_IMAGE_BYTES = 200_000;

  private static final int MAX_IMAGE_PIXELS = 2000;

  private final DocumentStore<Profile> documents;
  private final DocumentStore<Appearance> appearances;
  private final PictureStore pictures;
  private final ThumbnailCache thumbnails;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  public OrganiserProfileStore(DocumentStores stores, PictureStore pictures) {
    this.documents = stores.of(KIND);
    this.appearances = stores.of(Appearance.KIND);
    this.thumbnails = new ThumbnailCache(pictures);
    this.pictures = pictures;
  }

  public List<Route> routes() {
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

  /** Calls a listener after each change through this node. */
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  public ThumbnailCache thumbnails() {
    return thumbnails;
  }

  public Profile profile(String workspace) {
    return documents.get(workspace, NAME).record();
  }

  public Appearance appearance(String workspace) {
    return appearances.get(workspace, NAME).record();
  }

  public Letterhead letterhead(String workspace) {
    return letterhead(profile(workspace), appearance(workspace));
  }

  public Letterhead letterhead(Profile profile, Appearance appearance) {
    String logo = Objects.requireNonNullElse(profile.logo(), "");
    String name = Objects.requireNonNullElse(profile.name(), "");
    String color = Objects.requireNonNullElse(appearance.color(), "");
    try {
      return new Letterhead(name, logo, pictures.readBytes(logo), color);
    } catch (ArchiveDamagedException _) {
      // A ticket matters more than its logo.
      return new Letterhead(name, logo, null, color);
    }
  }

  public Reply setAppearance(String workspace, Appearance appearance) throws InterruptedException {
    checkAppearance(workspace, appearance);
    Reply reply = appearances.store(workspace, NAME, DocumentCommand.ANY_REVISION, appearance);
    listeners.forEach(Runnable::run);
    return reply;
  }

  /** Rejects an invalid color or header image. */
  public void checkAppearance(String workspace, Appearance appearance) {
    String color = Objects.requireNonNullElse(appearance.color(), "");
    if (!color.isEmpty() && !Palette.isColor(color)) {
      throw Problems.invalidValue(
          "/color", "Enter the color as # and six hexadecimal digits, such as #7a1fa2.");
    }
    String image = Objects.requireNonNullElse(appearance.headerImage(), "");
    checkImage(workspace, image, "/headerImage");
    if (!image.isEmpty() && thumbnails.find(image, Thumbnail.Size.BANNER).isEmpty()) {
      throw Problems.invalidValue(
          "/headerImage", "This picture cannot be read. Save it again as JPEG or PNG.");
    }
  }

  private ApiResponse read(Exchange exchange) {
    return ApiResponse.json(200, profile(exchange.credential().workspace()));
  }

  private ApiResponse set(Exchange exchange) throws InterruptedException {
    String workspace = exchange.credential().workspace();
    Profile profile = exchange.body(Profile.class);
    checkCountry(profile.country(), "/country");
    checkImage(workspace, profile.logo(), "/logo");
    Reply reply = documents.store(workspace, NAME, DocumentCommand.ANY_REVISION, profile);
    listeners.forEach(Runnable::run);
    return CommandDispatcher.withCausalToken(ApiResponse.json(200, profile), reply);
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

  /**
   * Rejects an unsuitable logo or header image.
   *
   * @param place its JSON pointer
   */
  public void checkImage(String workspace, @Nullable String image, String place) {
    if (image == null || image.isEmpty()) {
      return;
    }
    Bytes bytes = pictures.contains(workspace, image) ? pictures.readBytes(image) : null;
    if (bytes == null) {
      throw Problems.invalidValue(
          place, "There is no such picture. Upload it with POST /v1/pictures first.");
    }
    PictureSize size =
        image.endsWith(".png")
            ? PictureSize.ofPng(bytes.toArray())
            : image.endsWith(".jpeg") ? PictureSize.ofJpeg(bytes.toArray()) : null;
    if (size == null) {
      throw Problems.invalidValue(
          place,
          "Tickets and emails support only JPEG and PNG pictures. Save it in one of these"
              + " formats.");
    }
    if (bytes.length() > MAX_IMAGE_BYTES
        || Math.max(size.width(), size.height()) > MAX_IMAGE_PIXELS) {
      throw Problems.invalidValue(
          place, "The picture can be at most 200 KB and 2,000 pixels per side. Make it smaller.");
    }
  }
}
