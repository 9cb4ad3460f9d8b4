package io.seatkeeper.core.command;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** An operation that a caller requests of a shard; applied by {@code SeatEngine} in log order. */
public sealed interface Command
    permits Command.CatalogueCommand,
        Command.EventCommand,
        Command.SaleCommand,
        Command.ShardCommand,
        Command.PlacementCommand,
        Command.GroupCommand,
        ArchiveCommand,
        OrderCommand,
        RoomCommand,
        WaitingListCommand {

  /** Commands for workspaces and their keys, documents and charts. */
  sealed interface CatalogueCommand extends Command {}

  /** Commands about one whole event. */
  sealed interface EventCommand extends Command {}

  /** Commands that hold, book or release objects. */
  sealed interface SaleCommand extends Command {}

  /** Commands that hold objects for a token. */
  sealed interface HoldCommand extends SaleCommand {
    TokenLease lease();

    ChannelAccess access();
  }

  /** The hold that a command is or contains; null if there is none. */
  static @Nullable HoldCommand holdOf(Command command) {
    return switch (command) {
      case HoldCommand hold -> hold;
      case OrderCommand.StartPurchase start -> start.hold();
      default -> null;
    };
  }

  /** Commands the node itself writes. */
  sealed interface ShardCommand extends Command {}

  /** Commands of the catalogue about which shard has which placement group. */
  sealed interface PlacementCommand extends Command {}

  /** Commands that take one placement group out of a shard, or into it. */
  sealed interface GroupCommand extends Command {
    /** The placement group: the part of its events' keys before the dot, or the whole key. */
    String group();

    /** The epoch of the move, as {@link BeginMove} gave it. */
    long epoch();
  }

  /** Only test mode allows simulated buyers and test payments. The ordinals are written to logs. */
  enum Mode {
    TEST,
    LIVE
  }

  /**
   * Creates a workspace.
   *
   * @param workspace its name, {@code [a-z0-9][a-z0-9-]{0,31}}
   * @param secretKeyHash SHA-256 of the secret key, hexadecimal
   * @param publicKeyHash SHA-256 of the public key, hexadecimal
   * @param tokenSecret the key that signs this workspace's hold tokens
   */
  record CreateWorkspace(
      String workspace, Mode mode, String secretKeyHash, String publicKeyHash, Bytes tokenSecret)
      implements CatalogueCommand {}

  /** Commands for a workspace's API keys. */
  sealed interface KeyCommand extends CatalogueCommand {
    String workspace();

    /** The key's name, {@code [a-z0-9][a-z0-9-]{0,31}}, unique in its workspace. */
    String name();
  }

  /**
   * Adds an API key.
   *
   * @param secret whether it is for the organiser's staff and servers rather than browsers
   * @param keyHash SHA-256 of the key, hexadecimal
   * @param role applies to secret keys; a public key must have {@link KeyRole#OWNER}, which grants
   *     it nothing
   */
  record AddKey(String workspace, String name, boolean secret, String keyHash, KeyRole role)
      implements KeyCommand {
    /** Adds a key with the default role. */
    public AddKey(String workspace, String name, boolean secret, String keyHash) {
      this(workspace, name, secret, keyHash, KeyRole.OWNER);
    }
  }

  record RevokeKey(String workspace, String name) implements KeyCommand {}

  /** Commands for documents, which the engine stores but does not interpret. */
  sealed interface DocumentCommand extends CatalogueCommand {
    /** Skips the revision check. */
    long ANY_REVISION = -1;

    String workspace();

    /** The document's prefix and name, such as {@code drawing/theatre}. */
    String name();

    /** The expected revision; 0 if the document must not exist. */
    long revision();
  }

  /** Creates or replaces a document. */
  record StoreDocument(String workspace, String name, long revision, Bytes bytes)
      implements DocumentCommand {}

  /** Stores a document that has moved from another log, with the time of its last change there. */
  record CopyDocument(
      String workspace, String name, long revision, Bytes bytes, long storedWallMillis)
      implements DocumentCommand {}

  record RemoveDocument(String workspace, String name, long revision) implements DocumentCommand {}

  /** Renames a document, replacing any with the new name. It gets a new revision. */
  record RenameDocument(String workspace, String name, long revision, String newName)
      implements DocumentCommand {}

  /**
   * Uploads a chunk of an encoded venue; the last one creates the chart's next version.
   *
   * @param chart its key, {@code [A-Za-z0-9][A-Za-z0-9_-]{0,63}}
   * @param upload a random number that identifies the upload
   * @param chunk 0 to {@code chunks - 1}, sent in order
   */
  record StoreChartChunk(
      String workspace, String chart, long upload, int chunk, int chunks, Bytes bytes)
      implements CatalogueCommand {}

  /**
   * Uploads a chunk of another shard's chart; the last one creates exactly this version, regardless
   * of existing versions.
   *
   * @param version 1 or more
   * @param upload a random number that identifies the upload
   * @param chunk 0 to {@code chunks - 1}, sent in order; duplicates are allowed
   */
  record CopyChartChunk(
      String workspace, String chart, int version, long upload, int chunk, int chunks, Bytes bytes)
      implements CatalogueCommand {}

  /** Removes a version of a chart that is not the newest, and that no event of the shard uses. */
  record RemoveChartVersion(String workspace, String chart, int version)
      implements CatalogueCommand {}

  /**
   * Creates an event, which is on sale at once unless it is a draft.
   *
   * @param key the event's key, unique on the node: {@code name} or {@code group.name}, each {@code
   *     [a-z0-9][a-z0-9_-]{0,63}}; the placement group is what stands before the dot, or the whole
   *     key
   * @param chartVersion the version to pin; 0 for the newest
   * @param draft whether buyers may not take anything until a command or a schedule opens the sale
   */
  record CreateEvent(
      String workspace,
      String key,
      String name,
      String chart,
      int chartVersion,
      EventSettings settings,
      boolean draft)
      implements EventCommand {
    /** An event that is on sale at once. */
    public CreateEvent(
        String workspace,
        String key,
        String name,
        String chart,
        int chartVersion,
        EventSettings settings) {
      this(workspace, key, name, chart, chartVersion, settings, false);
    }
  }

  /** Changes an event's name or rules; a name of null leaves it as it is. */
  record UpdateEvent(int event, @Nullable String name, SettingsChange settings)
      implements EventCommand {}

  /** Replaces an event's prices; open orders keep theirs. */
  record SetPrices(int event, Prices prices) implements EventCommand {}

  /** Replaces an event's sale schedule. */
  record ScheduleSale(int event, SaleSchedule schedule) implements EventCommand {}

  /** Opens, pauses, resumes or closes an event's sale, or returns it to draft. */
  record SetSaleState(int event, SaleState state) implements EventCommand {}

  /**
   * Stops all sales, including the organiser's, until a state is set. A running or scheduled sale
   * becomes paused.
   */
  record StopSale(int event) implements EventCommand {}

  /**
   * Closes a sale because its end time has come, or returns it to its earlier state because that
   * time has moved. A sale that {@link SetSaleState} has closed stays closed.
   */
  record SetSaleEnded(int event, boolean ended) implements EventCommand {}

  /**
   * Deletes an event. It can be restored until it is purged.
   *
   * @param over whether the organiser declares it finished, which allows paid orders in it
   */
  record DeleteEvent(int event, boolean over) implements EventCommand {
    /** Deletes an event without paid orders. */
    public DeleteEvent(int event) {
      this(event, false);
    }
  }

  /** Restores a deleted event with all its data; its sale is paused. */
  record BringEventBack(int event) implements EventCommand {}

  /** Purges a deleted event and its orders ahead of schedule. */
  record ForgetEvent(int event) implements EventCommand {}

  /**
   * Switches an event to another version of its chart, even while it is on sale.
   *
   * @param chartVersion a version that preserves the event's object indexes
   */
  record ChangeChart(int event, int chartVersion) implements EventCommand {}

  /** Changes properties of objects: for sale, block, channel, extra data. */
  record UpdateObjects(int event, List<ObjectUpdate> updates) implements EventCommand {
    public UpdateObjects {
      updates = List.copyOf(updates);
    }
  }

  /**
   * Reserves the selected objects for a token until its deadline. All events must share a placement
   * group.
   */
  record HoldObjects(TokenLease lease, List<Selection> selections, ChannelAccess access)
      implements HoldCommand {
    public HoldObjects {
      selections = List.copyOf(selections);
    }
  }

  /**
   * Holds the best available places, chosen when the command is applied.
   *
   * @param count people, 1 to 50
   * @param categories category keys in order of preference; empty for any, treated as one
   * @param section only this section's label; null for any
   * @param zone only this zone's key; null for any
   * @param accessible true: only accessible places; false: none of them
   * @param scattered when no neighbours are left: single places of one section
   * @param acrossSections when no section has enough: single places anywhere
   * @param area when no seats are left: an area with room
   */
  record HoldBestAvailable(
      TokenLease lease,
      int event,
      int count,
      List<String> categories,
      @Nullable String section,
      @Nullable String zone,
      boolean accessible,
      boolean scattered,
      boolean acrossSections,
      boolean area,
      ChannelAccess access)
      implements HoldCommand {
    public HoldBestAvailable {
      categories = List.copyOf(categories);
    }
  }

  /**
   * Sells objects to an order.
   *
   * @param token the token that holds them; 0 to book free ones, which rejects held objects
   * @param order the order's reference, 1 to 64 characters; booking the same selections under it
   *     again succeeds and changes nothing, for ever
   * @param buyer the pseudonym counted against purchase limits when no token is named; empty for
   *     none
   */
  record BookObjects(
      long token, String order, String buyer, List<Selection> selections, ChannelAccess access)
      implements SaleCommand {
    public BookObjects {
      selections = List.copyOf(selections);
    }
  }

  /**
   * Frees objects.
   *
   * @param token release only what this token holds; 0 otherwise
   * @param order release only what this order booked; empty otherwise. With neither, whoever has
   *     the object loses it; areas need one of the two.
   */
  record ReleaseObjects(long token, String order, List<Selection> selections)
      implements SaleCommand {
    public ReleaseObjects {
      selections = List.copyOf(selections);
    }
  }

  /**
   * Ends a token: everything it holds on the shard becomes free, and the token cannot hold again.
   */
  record EndToken(TokenLease lease) implements SaleCommand {}

  /**
   * Gives a token a later deadline, for all it holds on the shard.
   *
   * @param deadlineLogMillis the deadline it is to have; an earlier one than it has changes nothing
   */
  record ExtendToken(long token, long deadlineLogMillis) implements SaleCommand {}

  /**
   * Sets a token's deadline to its lease's, earlier or later, and registers an unknown token. A
   * later deadline for a token that holds something counts as an extension.
   */
  record SetTokenDeadline(TokenLease lease) implements SaleCommand {}

  /**
   * Sets seats, tables and booths to {@code free} or a custom status, regardless of their owner.
   *
   * @param status {@code free} or {@code [A-Za-z0-9_-]{1,32}} other than held and booked
   * @param allowedPrevious if not empty, objects in any other status are rejected
   * @param rejectedPrevious objects in these statuses are rejected
   */
  record ChangeObjectStatus(
      List<Selection> selections,
      String status,
      List<String> allowedPrevious,
      List<String> rejectedPrevious)
      implements SaleCommand {
    public ChangeObjectStatus {
      selections = List.copyOf(selections);
      allowedPrevious = List.copyOf(allowedPrevious);
      rejectedPrevious = List.copyOf(rejectedPrevious);
    }
  }

  /**
   * Atomically books, releases and sets the status of objects in one placement group, regardless of
   * their owner. A step sees a seat as the earlier steps left it; in an area it cannot use places
   * that they release or book.
   */
  record ChangePlaces(List<ObjectStatusStep> steps) implements SaleCommand {
    public ChangePlaces {
      steps = List.copyOf(steps);
    }
  }

  /**
   * Sets orders and bookings of one placement group to given states, all or none. Ignores the
   * sale's state, blocks, channels and limits: these places were sold before a restore.
   *
   * @param event any event of the group
   */
  record RestoreBookings(
      int event,
      List<RestoredOrder> orders,
      List<RestoredBooking> bookings,
      List<RestoredAllocation> allocations)
      implements SaleCommand {
    public RestoreBookings {
      orders = List.copyOf(orders);
      bookings = List.copyOf(bookings);
      allocations = List.copyOf(allocations);
    }

    public RestoreBookings(int event, List<RestoredOrder> orders, List<RestoredBooking> bookings) {
      this(event, orders, bookings, List.of());
    }
  }

  /**
   * An order that is past checkout. It releases and books its places itself.
   *
   * @param order as {@code OrderCodec} encodes it
   * @param replacesWallMillis when the order that it replaces last changed; 0 for a new order
   */
  record RestoredOrder(Bytes order, long replacesWallMillis) {}

  /** The target quantity of a booking that has no order. */
  record RestoredBooking(int event, int object, String reference, int quantity) {}

  /**
   * How many of the standing places that a restore books under a reference come from a channel, as
   * far as it has room. The rest come from the general allotment first.
   */
  record RestoredAllocation(
      int event, int object, String reference, String channel, int quantity) {}

  /** Advances time, so that deadlines pass on an idle shard. */
  record Tick() implements ShardCommand {}

  /**
   * States the hash the leader had after applying the command at {@code position}; a replica that
   * had another stops.
   *
   * @param position counts applied commands from 1
   */
  record Checkpoint(long position, long stateHash) implements ShardCommand {}

  /** Switches every replica to a feature version at the same position. */
  record SwitchFeatureVersion(int version) implements ShardCommand {}

  /**
   * Sets the limits of the idempotency cache.
   *
   * @param requestCapacity the maximum number of cached outcomes
   * @param requestWindowMillis their retention, in log time
   */
  record ConfigureShard(int requestCapacity, long requestWindowMillis) implements ShardCommand {}

  /**
   * Sets the numbers this shard gives to events, so that no two shards give the same. After its
   * first event, only unused numbers can be taken off the end.
   *
   * @param firstEvent the first number, 1 or more
   * @param lastEvent the last number
   */
  record NumberEvents(int firstEvent, int lastEvent) implements ShardCommand {}

  /**
   * Numbers receipts in another series from now on, so that a restore reuses no number.
   *
   * @param series 1 or more; a new shard has series 0
   */
  record StartReceiptSeries(int series) implements ShardCommand {}

  /**
   * Assigns a placement group to a shard; the first assignment wins.
   *
   * @param shard its name, {@code [a-z0-9][a-z0-9-]{0,31}}
   */
  record PlaceGroup(String group, String shard) implements PlacementCommand {}

  /** Begins to move a placement group to another shard, and gives the move its epoch. */
  record BeginMove(String group, String toShard) implements PlacementCommand {}

  /** States that a placement group is active where it was to move, and nowhere else. */
  record FinishMove(String group, long epoch) implements PlacementCommand {}

  /** Abandons a move: the placement group stays on its shard, and the epoch is used up. */
  record AbandonMove(String group, long epoch) implements PlacementCommand {}

  /** Records a move that another catalogue has finished, unless this one knows of a later move. */
  record UpdatePlacement(String group, String shard, long epoch) implements PlacementCommand {}

  /**
   * Freezes a placement group until its move ends: its events reject every command, and the
   * deadlines of its holds are suspended.
   */
  record FreezeGroup(String group, long epoch, String toShard) implements GroupCommand {}

  /**
   * Undoes a freeze; holds resume with their remaining time. A later freeze or activation with this
   * epoch is rejected, even on a shard without the group. From feature version 15 on, a group that
   * is frozen for an earlier move stays frozen.
   */
  record UnfreezeGroup(String group, long epoch) implements GroupCommand {}

  /**
   * Uploads a chunk of an exported placement group; the last one activates it atomically.
   *
   * @param fromShard the shard that exported it
   * @param upload a random number that identifies the upload
   * @param chunk 0 to {@code chunks - 1}, sent in order; duplicates are allowed
   */
  record ActivateGroupChunk(
      String group, long epoch, String fromShard, long upload, int chunk, int chunks, Bytes bytes)
      implements GroupCommand {}

  /** Removes a frozen placement group, which is active elsewhere by now, and remembers where. */
  record ForgetGroup(String group, long epoch) implements GroupCommand {}
}
