package io.seatkeeper.server.api.ask;

import io.seatkeeper.replication.Shard;
import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.replication.time.Scheduler;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.exchange.AllowedOrigins;
import io.seatkeeper.server.exchange.TrustedProxies;
import io.seatkeeper.server.mail.MailChoice;
import io.seatkeeper.server.metrics.Meters;
import io.seatkeeper.server.payment.PageSale;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.people.PeopleBook;

/**
 * What all parts of the API stand on.
 *
 * @param people what is kept about buyers
 * @param setups hears how charts and events come to be
 * @param money who takes buyers' money, and how
 * @param mail how buyers get mail
 * @param proxies whose word is taken for the address behind them
 * @param origins the shops' sites
 * @param signedBuyers whether live workspaces sell to those only whom their shops have signed
 */
public record Ground(
    ShardRouter shards,
    PeopleBook people,
    Meters meters,
    SetupListener setups,
    PaymentSettings money,
    MailChoice mail,
    PageSale pageSale,
    EventDirectory events,
    PastEvents past,
    Trail trail,
    Sender sender,
    Leases leases,
    TrustedProxies proxies,
    AllowedOrigins origins,
    boolean signedBuyers,
    Scheduler scheduler) {

  /** The ground over a node's shards. */
  public static Ground over(
      ShardRouter shards,
      PeopleBook people,
      Meters meters,
      SetupListener setups,
      PaymentSettings money,
      MailChoice mail,
      TrustedProxies proxies,
      AllowedOrigins origins,
      boolean signedBuyers,
      Scheduler scheduler) {
    PageSale pageSale = new PageSale(money.providers(), signedBuyers);
    EventDirectory events = new EventDirectory(shards, pageSale);
    return new Ground(
        shards,
        people,
        meters,
        setups,
        money,
        mail,
        pageSale,
        events,
        new PastEvents(shards, events),
        new Trail(shards.ofEvents()),
        new Sender(events, meters, scheduler.time()),
        new Leases(shards),
        proxies,
        origins,
        signedBuyers,
        scheduler);
  }

  /** The node's time source. */
  public TimeSource time() {
    return scheduler.time();
  }

  public Shard catalogue() {
    return shards.catalogue();
  }

  /** Papers of one kind, each a record under an event's key or another name. */
  public <T extends Record> PaperFolder<T> papers(String folder, Class<T> type, T none) {
    return new PaperFolder<>(catalogue(), sender, folder, type, none);
  }
}
