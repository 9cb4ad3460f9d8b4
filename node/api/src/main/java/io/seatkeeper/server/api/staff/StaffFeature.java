package io.seatkeeper.server.api.staff;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.mailguard.MailGuard;
import io.seatkeeper.server.api.shows.EventDetailsFeature;
import io.seatkeeper.server.api.texts.CustomTextsFeature;
import io.seatkeeper.server.auth.ApiKeyCache;

/** The routes and the task for staff accounts. */
public final class StaffFeature extends ApiFeature {
  public final StaffLogin login;

  public StaffFeature(
      ApiContext context,
      EventDetailsFeature shows,
      CustomTextsFeature texts,
      ApiKeyCache keys,
      MailGuard guard) {
    StaffStore store = new StaffStore(context, keys);
    StaffEmails emails = new StaffEmails(context, shows.profiles, texts.texts.pages());
    login = new StaffLogin(store, keys, shows.profiles, context);
    addRoutes(new StaffEndpoints(context, store, emails, keys).routes());
    addRoutes(new PasswordEndpoints(store, login, emails, context.time(), guard).routes());
    addRoutes(
        new AccountEndpoints(store, login, emails, shows.profiles, keys, context.time()).routes());
    schedule(store::start);
  }
}
