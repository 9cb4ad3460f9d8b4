package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.server.accounting.seller.SellerEndpoints;
import io.seatkeeper.server.accounting.seller.SellerRequests.Seller;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.appearance.theme.Thumbnail;
import io.seatkeeper.server.events.pictures.ThumbnailCache;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.translations.EmailTexts;

/**
 * Gives emails to buyers the venue's appearance, the event's poster, and the seller's contact and
 * legal links.
 */
public record EmailBranding(OrganiserProfileStore profiles, SellerEndpoints sellers) {
  void apply(EmailBody body, String workspace, EmailTexts texts) {
    Seller seller = sellers.sellerOf(workspace);
    Letterhead letterhead = profiles.letterhead(workspace);
    ThumbnailCache thumbnails = profiles.thumbnails();
    thumbnails
        .find(profiles.appearance(workspace).headerImage(), Thumbnail.Size.BANNER)
        .ifPresent(body::setBanner);
    body.attachPoster(thumbnails::poster);
    body.withLetterhead(letterhead)
        .footer(letterhead.name().equals(seller.name()) ? null : seller.name())
        .footer(seller.contact())
        .footerLink(texts.legalPage("terms"), seller.terms())
        .footerLink(texts.legalPage("privacy"), seller.privacy())
        .footerLink(texts.legalPage("imprint"), seller.imprint());
  }
}
