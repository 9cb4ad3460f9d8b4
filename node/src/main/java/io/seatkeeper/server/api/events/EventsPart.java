package io.seatkeeper.server.api.events;

import io.seatkeeper.replication.ShardRouter;
import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.DeletedPapers;
import io.seatkeeper.server.api.ask.EventDirectory;
import io.seatkeeper.server.api.ask.EventPapers;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.ask.SetupListener;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.terms.TermsPart;
import java.util.List;

/** Events as a whole, with all that other parts keep about them. */
public final class EventsPart extends ApiPart {
  public final EventCopier copier;
  public final DeletedPapers deleted;

  /**
   * @param others all parts below: what they keep about events is copied and goes with them
   */
  public EventsPart(
      Ground ground, TermsPart terms, ShowsPart shows, OrdersPart part, List<ApiPart> others) {
    ShardRouter shards = ground.shards();
    EventDirectory events = ground.events();
    Sender sender = ground.sender();
    SetupListener setups = ground.setups();
    List<EventPapers> papers = others.stream().flatMap(each -> each.papers().stream()).toList();
    deleted = new DeletedPapers(shards, events, sender, papers);
    repeats(deleted::start);
    answers(
        new EventEndpoints(
                shards,
                events,
                sender,
                setups,
                ground.meters().witness(),
                deleted,
                part.asked,
                shows)
            .routes());
    answers(
        new DeletionEndpoints(shards, events, sender, shows.book, deleted, ground.time()).routes());
    answers(new SaleEndpoints(events, sender, terms.sales).routes());
    copier =
        new EventCopier(
            new EventPlaces(shards, events, sender, setups),
            sender,
            setups,
            shows.book,
            terms.codes,
            papers);
    answers(new ShowEndpoints(events, shows, copier, ground.time()).routes());
    answers(
        new OtherDates(shards, part.orders, shows.book, shows.calledOff, ground.time()).route());
    answers(new ReportEndpoint(ground.past()).routes());
    answers(new AuditEndpoint(events, shards).routes());
  }
}
