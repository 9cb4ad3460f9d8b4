package io.seatkeeper.server.workspace.staff;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.appearance.AppearanceFeature;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.mail.wiring.MailsFeature;
import io.seatkeeper.server.translations.custom.CustomTextsFeature;

/** The routes and the task for staff accounts. */
public final class StaffFeature extends ApiFeature {
  private final StaffLogin login;

  public StaffFeature(
      ApiContext context,
      CustomTextsFeature texts,
      AppearanceFeature appearance,
      MailsFeature mails,
      ApiKeyCache keys) {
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
            context.decisions(),
            context.time(),
            appearance.profiles(),
            texts.pageTexts());
    login =
        new StaffLogin(
            store,
            keys,
            appearance.profiles(),
            context.personalData(),
            context.proxies(),
            context.time());
    addRoutes(
        new StaffEndpoints(context.personalData(), context.time(), store, emails, keys).routes());
    addRoutes(
        new PasswordEndpoints(store, login, emails, context.time(), mails.mailGuard()).routes());
    addRoutes(
        new AccountEndpoints(store, login, emails, appearance.profiles(), keys, context.time())
            .routes());
    if (context.cells().keepsSharedData()) {
      schedule(store::scheduleGrantSync);
    }
  }

  public StaffLogin login() {
    return login;
  }
}
