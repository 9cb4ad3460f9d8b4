package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.server.json.ApiEnum;

/** The delivery status of an email. The names are stored, and shown in the API. */
@ApiEnum
public enum MailState {
  WAITING,
  SENT,

  /** The mail server has rejected it permanently. */
  REFUSED,

  /** It was no longer needed, or a limit has held it back. */
  DROPPED
}
