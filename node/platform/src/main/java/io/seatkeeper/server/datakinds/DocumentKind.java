package io.seatkeeper.server.datakinds;

/**
 * A kind of document, with every decision about its life cycle (ADR 0069).
 *
 * @param prefix the start of its documents' names, such as {@code show/}; stored, so it never
 *     changes
 * @param type a JSON record, or {@link Bytes} for a format of the feature's own, which is not
 *     searched for the names of pictures in use
 * @param absent the value of a missing or unreadable document
 */
public record DocumentKind<T>(
    String prefix,
    Class<T> type,
    T absent,
    DocumentOwner owner,
    Location location,
    OnGoLive onGoLive,
    OnRestore onRestore,
    Archiving archiving,
    QuotaClass quota) {

  /** The effect of a restore from backup. */
  public enum OnRestore {
    /** Returns to the restore point. */
    ROLL_BACK,
    /** Keeps the backup's last state, because it records something that cannot be undone. */
    KEEP_LATEST,
    /** Returns to the restore point, and is then adjusted by code of its own. */
    CUSTOM
  }

  /** The time at which documents move from memory to disk (ADR 0059). */
  public enum Archiving {
    WITH_EVENT,
    IMMEDIATELY,
    NEVER
  }

  /** The order in which writes are rejected as the catalogue fills up. */
  public enum QuotaClass {
    /** Large and never urgent, so rejected first. */
    BULKY,
    NORMAL,
    /** May use the reserve: needed to free space, to record progress or to revoke access. */
    ESSENTIAL
  }

  public DocumentKind {
    if (!prefix.matches("[a-z]+/")) {
      throw new IllegalArgumentException(prefix + " must be lower-case letters and a slash");
    }
    if (archiving == Archiving.WITH_EVENT
        && !(owner instanceof DocumentOwner.EventKey
            || owner instanceof DocumentOwner.EventNumber)) {
      throw new IllegalArgumentException(prefix + " has no event to be archived with");
    }
    if (location == Location.GLOBAL
        && (owner instanceof DocumentOwner.EventKey
            || owner instanceof DocumentOwner.EventNumber)) {
      throw new IllegalArgumentException(prefix + " must stay in its event's cell");
    }
    if (onGoLive == OnGoLive.COPY && owner instanceof DocumentOwner.EventNumber) {
      throw new IllegalArgumentException(prefix + " cannot be copied: going live renumbers events");
    }
    if (onRestore == OnRestore.KEEP_LATEST && owner instanceof DocumentOwner.EventNumber) {
      throw new IllegalArgumentException(prefix + " cannot be kept: a restore renumbers events");
    }
  }

  /** The same kind, for those of its documents that have another type. */
  public <U> DocumentKind<U> withType(Class<U> otherType, U otherAbsent) {
    return new DocumentKind<>(
        prefix, otherType, otherAbsent, owner, location, onGoLive, onRestore, archiving, quota);
  }

  public String stripPrefix(String documentName) {
    return documentName.substring(prefix.length());
  }

  public boolean matches(String documentName) {
    return documentName.startsWith(prefix);
  }
}
