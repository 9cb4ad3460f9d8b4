package io.seatkeeper.server.model;

import io.seatkeeper.server.model.Scenario.Operation;
import java.util.List;
import java.util.stream.Stream;

/** The operations of scenarios, with their weights. */
final class Operations {

  /** These meet only after a sell-out, so half of the seeds begin with one and favour them. */
  static final List<Operation> RESALE =
      List.of(
          new Operation("hold", 3, ScarceSales::hold),
          new Operation("check out", 3, ScarceSales::checkOut),
          new Operation("pay", 2, Payments::payLatest),
          new Operation("pay later", 1.5, Payments::reserve),
          new Operation("promo code", 0.5, ScarceSales::toggleCode),
          new Operation("offer", 4, Returns::offer),
          new Operation("keep", 1, Returns::withdraw),
          new Operation("interfere", 0.5, Returns::interfere),
          new Operation("join", 2, Fan::join),
          new Operation("confirm", 1, Fan::confirm),
          new Operation("claim", 5, Fan::claim),
          new Operation("leave", 0.5, Fan::leave),
          new Operation("invite", 2, Transfers::invite),
          new Operation("accept", 2, Transfers::accept),
          new Operation("cancel transfer", 0.5, Transfers::cancel),
          new Operation("lose link", 0.5, Transfers::loseLink),
          new Operation("erase friend", 0.3, Transfers::erase),
          new Operation("scan", 0.8, Door::scan),
          new Operation("conditions", 2, SaleConditions::toggle),
          new Operation("capacity", 1.5, Capacities::change),
          new Operation("purchase scarce", 3, ScarceSales::purchase),
          new Operation("purchase", 2, Sales::purchase));

  /** These need orders with a history, so the other seeds favour them, and prepare such orders. */
  static final List<Operation> MONEY =
      List.of(
          new Operation("retain fee", 2, Corrections::retainFee),
          new Operation("end with fee", 1, Corrections::endWithFee),
          new Operation("goodwill", 2, Corrections::allow),
          new Operation("add seat", 2, Corrections::addSeat),
          new Operation("part at till", 3, Tills::payPart),
          new Operation("part by transfer", 3, Payments::payPart),
          new Operation("rest by card", 3, Payments::payRestByCard),
          new Operation("end with deposit", 1, Payments::endWithDeposit),
          new Operation("refund at provider", 4, ProviderEvents::refund),
          new Operation("refund fee at provider", 1, ProviderEvents::refundFee),
          new Operation("fail refund", 2, ProviderEvents::failRefund),
          new Operation("lose dispute", 2, ProviderEvents::loseDispute),
          new Operation("return twice", 2, ProviderEvents::returnTwice),
          new Operation("win dispute", 2, ProviderEvents::winDispute));

  private static final List<Operation> OTHERS =
      List.of(
          new Operation("order", 14, Sales::order),
          new Operation("basket", 6, Sales::basket),
          new Operation("guest", 4, Sales::guest),
          new Operation("import again", 4, Sales::importAgain),
          new Operation("answer about a list", 1.5, GuestQuestions::answer),
          new Operation("list without answer", 1.5, GuestQuestions::relyOnEarlierAnswer),
          new Operation("booking", 5, Sales::booking),
          new Operation("contend", 2, Sales::contend),
          new Operation("imported event", 3, Sales::importedEvent),
          new Operation("channels", 0.9, SeatsioInventoryChanges::channels),
          new Operation("for sale", 0.9, SeatsioInventoryChanges::forSale),
          new Operation("authorise", 4, Payments::authorise),
          new Operation("capture", 8, Payments::capture),
          new Operation("card", 6, Payments::card),
          new Operation("abandon redirect", 2, Redirects::abandon),
          new Operation("reserve", 6, Payments::reserve),
          new Operation("extend", 3, Payments::extend),
          new Operation("pay earlier total", 3, Payments::payEarlierTotal),
          new Operation("end", 6, Payments::end),
          new Operation("refund", 6, Payments::refund),
          new Operation("return seat", 6, Corrections::returnSeat),
          new Operation("exchange seat", 5, Corrections::exchangeSeat),
          new Operation("pay at till", 5, Tills::pay),
          new Operation("refund at till", 4, Tills::refund),
          new Operation("close tills", 1, Tills::close),
          new Operation("authorise basket", 4, Payments::authoriseBasket),
          new Operation("capture basket", 5, Payments::captureBasket),
          new Operation("end basket", 3, Payments::endBasket),
          new Operation("refund basket", 5, Payments::refundBasket),
          new Operation("barcode", 3, Door::importBarcode),
          new Operation("revoke passes", 0.5, Door::revokeScannerCodes),
          new Operation("answer", 6, BuyerRules::answer),
          new Operation("correct address", 5, BuyerRules::correctAddress),
          new Operation("reissue", 2, Reissues::reissue),
          new Operation("rotate keys", 1.5, KeyRotations::rotate),
          new Operation("retention", 0.9, BuyerRules::setRetention),
          new Operation("spare seats", 0.3, SpareSeats::cycle),
          new Operation("settings", 0.3, Housekeeping::settings),
          new Operation("code list", 0.3, Housekeeping::codeList),
          new Operation("other events", 0.3, Housekeeping::otherEvents),
          new Operation("mail", 2, Housekeeping::mail),
          new Operation("invoice", 0.9, Housekeeping::invoice),
          new Operation("rename", 6, Organiser::rename),
          new Operation("change run", 4, RunChanges::apply),
          new Operation("postpone", 4, Postponements::move),
          new Operation("cancel event", 2, Organiser::cancelEvent),
          new Operation("delete event", 2, Organiser::deleteEvent),
          new Operation("block seats", 0.5, Organiser::blockSeats),
          new Operation("erase buyer", 1.5, Organiser::erase),
          new Operation("consent", 4, Audience::consent),
          new Operation("message", 2, Audience::message),
          new Operation("withdraw", 4, Audience::withdraw),
          new Operation("staff", 0.5, Staff::joinAndLeave),
          new Operation("go live", 0.4, GoingLive::goLive),
          new Operation("replay", 10, Disturbances::replay),
          new Operation("intrude", 2, Disturbances::intrude),
          new Operation("expire", 1, Disturbances::expire),
          new Operation("lapse", 1, Disturbances::lapse),
          new Operation("restart", 0.4, Disturbances::restart),
          new Operation(Resharding.ADD, 3, Resharding::addShard),
          new Operation(Resharding.MOVE, 4, Resharding::moveGroup));

  static final List<Operation> ALL =
      Stream.of(OTHERS, RESALE, MONEY).flatMap(List::stream).toList();

  private Operations() {}
}
