package io.seatkeeper.server.api.admin.staff;

import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.mailguard.MailGuard;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.ticketing.page.PageTexts;

/** The routes and the task for staff accounts. */
public final class StaffFeature extends ApiFeature {
  private final StaffLogin login;

  public StaffFeature(
      ApiContext context,
      OrganiserProfileStore profiles,
      PageTexts texts,
      ApiKeyCache keys,
      MailGuard guard) {
    StaffStore store =
        new StaffStore(
            context.catalogue(),
            context.personalData(),
            context.stores(),
            context.time(),
            keys,
            context.keyring());
    StaffEmails emails =
        new StaffEmails(
            context.personalData(),
            context.mail(),
            context.restores(),
            context.time(),
            profiles,
            texts);
    login =
        new StaffLogin(
            store, keys, profiles, context.personalData(), context.proxies(), context.time());
    addRoutes(
        new StaffEndpoints(
                context.personalData(), context.time(), store, emails, keys)
            .routes());
    addRoutes(new PasswordEndpoints(store, login, emails, context.time(), guard).routes());
    addRoutes(new AccountEndpoints(store, login, emails, profiles, keys, context.time()).routes());
    if (context.cells().directory().isPrimary()) {
      schedule(store::scheduleGrantSync);
    }
  }

  public StaffLogin login() {
    return login;
  }
}
