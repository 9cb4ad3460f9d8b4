// @ts-check
import { heldNow, tellLapsed } from './shop-offer.js';

/**
 * How a visitor comes back to a purchase: by a reload, by the browser's way back, from another tab, or after the device has
 * slept. The browser keeps only names; what they stand for is looked up at the node.
 */
export class ShopReturns {
  /** @param {import('./shop.js').Shop} shop */
  constructor(shop) {
    this.shop = shop;
    /** Whether all that was kept has been taken up. */
    this.begun = false;
    /** Until it settles, the shop is busy and drops other actions. */
    this.restoring = Promise.resolve();
  }

  /** Keeps what is the visitor's now; answers whether it outlasts a reload. */
  keep() {
    const { memory, basket, lease, till, code, terms, source, interruption } = this.shop;
    return memory.write({
      interruption,
      token: lease.token,
      held: basket.named(basket.held),
      code: terms.presaleCode,
      price: code.typed,
      source: lease.token ? source : undefined,
      till: { types: basket.keptTypes(), ...till.kept() },
    });
  }

  /** The page was loaded, or its map has begun anew. */
  async begin() {
    const { shop } = this;
    const { desk, lease, terms, till } = shop;
    if (desk.enter()) {
      terms.learned = undefined;
    }
    shop.inside.look();
    if (this.begun) {
      shop.keptSeats.ask();
      till.follow();
      till.followPaid();
      return;
    }
    const kept = shop.memory.read();
    // What is kept from now on names all of it, whether it has been looked up or not.
    lease.token = lease.given || (kept.token ?? '');
    shop.basket.rememberTypes(kept.till?.types ?? []);
    shop.source ??= kept.source;
    // A reload must not remove the warning against paying twice.
    shop.interruption ??= kept.interruption ?? null;
    till.remember(kept.till ?? {});
    terms.useCode(kept.code || terms.presaleCode);
    terms.learned ??= terms.learn();
    if (lease.token || till.remembers) {
      this.restoring = shop.attempt(() => this.lookUp());
      await this.restoring;
    }
    await terms.learned;
    await shop.code.begin(kept.price);
    this.begun = !desk.signal.aborted;
    if (shop.interruption) {
      // Only now do the other tabs learn what was dropped.
      shop.keep();
    }
    shop.tell();
    const mail = shop.memory.takeOffer();
    if (mail !== undefined && shop.held.size > 0) {
      shop.person ??= { name: '', mail };
      await shop.checkOut();
    }
  }

  /** Another page of this tab, or another tab, may have gone on: begins as if loaded again, unless something is under way. */
  async beginAgain() {
    const { shop } = this;
    if (shop.busy) {
      return;
    }
    this.begun = false;
    shop.lease.clock.stop();
    shop.held.clear();
    shop.booked.clear();
    await this.begin();
  }

  /** Learns how long what is the visitor's stays so: the clock may have stood still. */
  async lookAgain() {
    const { shop } = this;
    const only = shop.held.size > 0 && !shop.till.ordering;
    const held = heldNow(shop);
    shop.inside.look();
    if (shop.lease.token) {
      shop.till.doubt();
      await shop.attempt(async () => {
        const living = await this.lookUp();
        if (only && !living && !shop.interruption?.places) {
          tellLapsed(shop, held);
        }
      });
    }
  }

  /** Looks up what is held and ordered; answers whether the hold's time goes on. */
  async lookUp() {
    const { shop } = this;
    const { lease } = shop;
    await shop.terms.learned;
    const living = lease.token !== '' && shop.sells && await lease.recall();
    await shop.till.begin(lease.token);
    return living;
  }
}
