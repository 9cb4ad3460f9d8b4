package io.seatkeeper.core.engine;

import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.regex.Pattern;

/** The engine's size and count limits. */
public final class Limits {
  /** Objects in one command. */
  public static final int OBJECTS_PER_COMMAND = 100;

  /** Steps of one status change: enough for a family's seats in every event of a season. */
  public static final int STEPS_PER_COMMAND = 1000;

  /** Orders and bookings that one command restores. */
  public static final int RESTORED_PER_COMMAND = 20_000;

  /** Places in one request for the best available. */
  public static final int BEST_AVAILABLE_COUNT = 50;

  /** Characters of an order's reference. */
  public static final int ORDER_CHARACTERS = 64;

  /** Characters of a payment's, a refund's or an idempotency reference. */
  public static final int PAYMENT_CHARACTERS = 128;

  /** Characters of a shop's own reference of an order, and of a basket's name. */
  public static final int SHOP_REFERENCE_CHARACTERS = 128;

  /** Characters of an order's metadata. */
  public static final int METADATA_CHARACTERS = 2048;

  /** Orders one token may open, one after the other. */
  public static final int ORDERS_PER_TOKEN = 10;

  /** Characters of a promo code. */
  public static final int CODE_CHARACTERS = 64;

  /** The minimum remaining lifetime of a token when its order fails. */
  public static final long AFTER_ORDER_MILLIS = 60_000;

  /** Orders of all events, until their events are deleted. */
  public static final int ORDERS = 1_000_000;

  /** The highest price or fee, in minor units. */
  public static final long AMOUNT = 1_000_000_000_000L;

  /** Ticket types of one event. */
  public static final int TICKET_TYPES = 32;

  /** Characters of a ticket type's name. */
  public static final int TICKET_TYPE_NAME_CHARACTERS = 128;

  /** Prices of one event. */
  public static final int PRICES = 1024;

  /** Presales announced of one event. */
  public static final int PRESALES = 32;

  /** The highest limit on token extensions that an event may set. */
  public static final int EXTENSIONS = 100;

  /** Bytes of one document. */
  public static final int DOCUMENT_BYTES = 2 << 20;

  /** Bytes of all documents, which every snapshot contains. */
  public static final long LEGACY_ALL_DOCUMENT_BYTES = 256L << 20;

  /** Documents of all workspaces. */
  public static final int LEGACY_DOCUMENTS = 100_000;

  /** Replaces {@link #LEGACY_ALL_DOCUMENT_BYTES} from feature version 18. */
  public static final long ALL_DOCUMENT_BYTES = 384L << 20;

  /** Replaces {@link #LEGACY_DOCUMENTS} from feature version 18. */
  public static final int DOCUMENTS = 400_000;

  /** Keys of one workspace. */
  public static final int KEYS = 100;

  /** Characters of an event's name. */
  public static final int EVENT_NAME_CHARACTERS = 256;

  /** Characters of a block's reason. */
  public static final int BLOCK_REASON_CHARACTERS = 256;

  /** Bytes of an object's extra data. */
  public static final int EXTRA_DATA_BYTES = 1024;

  /** The highest quantity per token that an event may allow. */
  public static final int OBJECTS_PER_TOKEN = 1000;

  /** The shortest limit on a lease an event may set. */
  public static final long MIN_HOLD_MILLIS = 1000;

  /** The longest limit on a lease an event may set: 30 days. */
  public static final long MAX_HOLD_MILLIS = 30L * 24 * 60 * 60 * 1000;

  public static final int CHART_CHUNK_BYTES = 3 << 20;

  /** Bytes of all incomplete chart uploads. */
  public static final long UPLOAD_BYTES = 64L << 20;

  /** The log time after which an idle upload is dropped. */
  public static final long UPLOAD_MILLIS = 10L * 60 * 1000;

  public static final int GROUP_CHUNK_BYTES = 512 << 10;

  /** Bytes of all incomplete placement group uploads to a shard. */
  public static final long GROUP_UPLOAD_BYTES = 256L << 20;

  /** Placement groups in the catalogue. */
  public static final int PLACEMENTS = 1_000_000;

  /** Placement groups for which a shard keeps a move record. */
  public static final int GROUPS = 1_000_000;

  /** Additional payments of one order, and likewise its partial refunds. */
  public static final int LEDGER_ENTRIES = OrderLedger.MAX_ENTRIES;

  public static final int WORKSPACES = 10_000;

  /** Versions of all charts. */
  public static final int CHART_VERSIONS = 10_000;

  /** Objects of all charts' versions. */
  public static final long CHART_OBJECTS = 32_000_000;

  /**
   * The capacity of one chart, so that even an order for all of it is counted in an {@code int}.
   */
  public static final int CHART_CAPACITY = 100_000_000;

  /** Categories of one chart; its seats are sorted once for each. */
  public static final int CHART_CATEGORIES = 256;

  /** Sections of one chart; its seats are listed once for each, in each category. */
  public static final int CHART_SECTIONS = 4096;

  /** People who may join a waiting room with one command. */
  public static final int JOINS_PER_BATCH = 1_000_000;

  /** Join batches of one waiting room: four per second for 11 days. */
  public static final int JOIN_BATCHES = 4_000_000;

  /** Admissions from one waiting room. */
  public static final int ROOM_ENTRIES = 1_000_000;

  /** Draws of one waiting room; after the last, visitors queue in order of arrival. */
  public static final int ROOM_DRAWS = 16;

  /** Characters of a beacon's name, and bytes of its value. */
  public static final int BEACON_BYTES = 1000;

  /** The maximum time between the opening of a waiting room and its sale. */
  public static final long ROOM_OPEN_MILLIS = 30L * 24 * 60 * 60 * 1000;

  /** The maximum difficulty of a waiting room's proof of work. */
  public static final int PUZZLE_BITS = 40;

  /** The period in which a deleted event can be restored. */
  public static final long DELETED_MILLIS = 30L * 24 * 60 * 60 * 1000;

  /** The delay of a purge while the event has unsettled orders. */
  public static final long UNSETTLED_MILLIS = 24L * 60 * 60 * 1000;

  /** Deleted events without sales that a workspace retains. */
  public static final int DELETED_UNSOLD = 100;

  /** Objects of these events together. */
  public static final long DELETED_UNSOLD_OBJECTS = 1_000_000;

  /** Hash iterations from a queue hash to its draw's seed: more than a day on one core. */
  public static final long CHAIN_STEPS = 2_000_000_000_000L;

  public static final int EVENTS = 100_000;

  /** Objects of all events. */
  public static final long EVENT_OBJECTS = 64_000_000;

  /** The highest configurable capacity of the idempotency cache. */
  public static final int REQUEST_CAPACITY = 16_000_000;

  /** An event's key, with at most one dot after its placement group. */
  public static final Pattern EVENT_KEY =
      Pattern.compile("[a-z0-9][a-z0-9_-]{0,63}(\\.[a-z0-9][a-z0-9_-]{0,63})?");

  private Limits() {}

  /** The limit on the bytes of all documents at a feature version. */
  public static long maxDocumentBytes(int version) {
    return VersionedFeature.DOCUMENT_RESERVE.isEnabledAt(version)
        ? ALL_DOCUMENT_BYTES
        : LEGACY_ALL_DOCUMENT_BYTES;
  }

  /** The limit on the number of documents at a feature version. */
  public static int maxDocuments(int version) {
    return VersionedFeature.DOCUMENT_RESERVE.isEnabledAt(version) ? DOCUMENTS : LEGACY_DOCUMENTS;
  }

  /** Entries of one waiting list, ended ones included. */
  public static final int WAITING_LIST_ENTRIES = 1_000_000;

  /** Tickets that one waiting list entry may ask for. */
  public static final int PARTY_SIZE = 20;

  /** Places that an order's sale and all its corrections add, from feature version 33. */
  public static final int ISSUED_PLACES = 20_000;

  /** Transfers of the tickets of one order. */
  public static final int TRANSFERS = 200;
}
