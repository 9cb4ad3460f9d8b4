package io.seatkeeper.server.api.shows;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.shows.ShowRequests.Profile;
import io.seatkeeper.server.api.shows.ShowRequests.Show;
import io.seatkeeper.server.api.terms.TermsPart;

/** Shows: when and where they are, and whether they take place. */
public final class ShowsPart extends ApiPart {
  public final ShowBook book;
  public final CallOffBook calledOff;
  public final PictureBook pictures;
  public final ProfileBook profiles;
  public final ShowBoard board;

  public ShowsPart(Ground ground, TermsPart terms) {
    book = new ShowBook(ground.papers(ShowBook.FOLDER, Show.class, Show.NONE));
    calledOff = new CallOffBook(ground);
    pictures = new PictureBook(ground.shards(), ground.sender());
    profiles = new ProfileBook(ground.papers("profile/", Profile.class, Profile.NONE), pictures);
    board = new ShowBoard(ground, book, calledOff, terms.codes, profiles);
    keeps(book);
    keeps(calledOff);
    answers(new PictureEndpoints(pictures).routes());
    answers(profiles.routes());
    repeats(new SaleEnder(ground.shards(), book, ground.time())::start);
  }
}
