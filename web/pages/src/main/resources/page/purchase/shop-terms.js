// @ts-check

/** On what terms an event sells to a shop's visitor: its rules, its prices, where its sale stands, and what a presale opens. */
export class ShopTerms {
  /** @param {import('./shop.js').Shop} shop */
  constructor(shop) {
    this.shop = shop;
    /** How many places somebody may have at once, as far as the event has told. */
    this.mostPlaces = Infinity;
    /** Seats that the node has seen sold to a second order; null until it has said so. @type {number | null} */
    this.soldTwice = null;
    this.presaleCode = '';
    /** Channels whose places the visitor may take, by the shop's word. @type {string[]} */
    this.channels = [];
    /** Resolves once the terms are known. @type {Promise<unknown> | undefined} */
    this.learned = undefined;
    /** Whether the live feed has reported the sale yet. */
    this.announced = false;
  }

  /** Asks for them; answers with the event, or null when there is none. */
  async learn() {
    const { shop } = this;
    const before = { prices: shop.prices, sale: shop.sale.known };
    const [known, prices, sale] = await Promise.all(['', '/prices', '/sale'].map((path) => shop.desk.read(path)));
    if (known) {
      this.soldTwice = known.soldTwice;
      this.mostPlaces = Math.min(known.settings.objectsPerToken, known.settings.purchaseLimit || Infinity);
      shop.lease.learn(known.settings);
    }
    // What was told meanwhile is newer than an answer that waited for the others.
    if (prices && shop.prices === before.prices) {
      shop.takePrices(prices);
    }
    if (sale && shop.sale.known === before.sale) {
      this.takeSale(sale, false);
    }
    return known;
  }

  /** Asks how many seats were sold twice by now. */
  async recount() {
    this.soldTwice = (await this.shop.desk.read('', 1))?.soldTwice ?? this.soldTwice;
    this.shop.tell();
  }

  /**
   * Takes where the sale stands, and says so when it has changed. When it has not, the node tells it because something
   * else may have: what is kept for whom.
   * @param {import('./sale-clock.js').SaleClock['known']} document
   */
  takeSale(document, fromFeed = true) {
    const { shop } = this;
    // The feed also reports the sale when it connects, which is usually just after the kept seats were read.
    const isNews = fromFeed && (this.announced || !shop.keptSeats.isFresh);
    this.announced ||= fromFeed;
    const before = shop.sale.known.state;
    const changed = shop.sale.take(document);
    if (changed) {
      shop.fire('sale', { before, state: document.state });
      shop.inside.look();
    }
    if (changed && document.state === 'on-sale' && this.presaleCode) {
      shop.keptSeats.ask();
    }
    if ((isNews && !changed) || this.presaleCode) {
      shop.keptSeats.askLater();
    }
    shop.tell();
  }

  /** Tries the code of a presale: whether it opens anything shows with the first hold. @param {string} code */
  useCode(code) {
    const { shop } = this;
    this.presaleCode = code.trim();
    shop.sale.coded = this.presaleCode !== '';
    shop.keptSeats.ask();
    shop.tell();
  }

  /** The presale code as requests carry it. */
  coded() {
    return this.presaleCode ? { presaleCode: this.presaleCode } : {};
  }

  /** What the visitor may use besides what everybody may, as requests carry it. */
  means() {
    return { ...this.coded(), ...(this.channels.length > 0 ? { channels: this.channels } : {}) };
  }
}
