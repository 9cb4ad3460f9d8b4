package io.seatkeeper.server.ticketing.personaldata;

/** How far the delivery of an email has come. The names are stored, and shown in the API. */
public enum MailState {
  WAITING,
  SENT,

  /** The mail server has rejected it permanently. */
  REFUSED,

  /** It was no longer needed, or a limit has held it back. */
  DROPPED
}
