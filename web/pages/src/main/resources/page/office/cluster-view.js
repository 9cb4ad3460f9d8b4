import { css, html, nothing } from 'lit';
import './cluster-alerts.js';
import { cellProblems, cellStyles, renderCells } from './cluster-cells.js';
import './cluster-nodes.js';
import './cluster-plots.js';
import './cluster-shards.js';
import { changes } from './cluster-words.js';
import { listed } from './formats.js';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { lasting } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('cluster');

const STATE_MILLIS = 1000;
const ALERTS_MILLIS = 5000;
const PATIENCE_MILLIS = 3000;
const STALE_MILLIS = 2500;

/** The operator's page: how the cluster is, what fires, and what can be done about it. */
export class ClusterView extends OfficePart {
  static properties = {
    cluster: { state: true },
    alerts: { state: true },
    failure: { state: true },
    wish: { state: true },
    doing: { state: true },
    outcome: { state: true },
  };

  static styles = [office, cellStyles, css`
    h1 { font-size: 24px; letter-spacing: -.02em; }
    .stale { filter: grayscale(1); }
    #wish { max-width: 480px; }
    [role=alert] > p, [role=status] > p { margin-top: 14px; }
    .notice.line { display: flex; }
    .turning { width: 14px; height: 14px; border-radius: 50%; border: 2px solid var(--line-strong); border-top-color: var(--accent); animation: turn 1s linear infinite; }
    @keyframes turn { to { transform: rotate(1turn); } }
  `];

  constructor() {
    super();
    this.cluster = null;
    this.alerts = null;
    this.failure = '';
    this.heardAt = 0;
    /** Looks are counted: an answer that was overtaken would show what is over. */
    this.looks = 0;
    this.shownLook = 0;
    /** The state that was told last, and what would be told if the next look agrees. */
    this.told = null;
    this.pending = '';
    /** Behind a load balancer each look may be answered by another node. */
    this.inTurn = false;
    this.wish = null;
    this.doing = null;
    this.outcome = null;
    this.addEventListener('wish', ({ detail }) => this.consider(detail));
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(STATE_MILLIS, () => this.load());
    this.repeat(ALERTS_MILLIS, () => this.loadAlerts());
  }

  async load() {
    const look = ++this.looks;
    try {
      const cluster = await this.desk.look('/v1/cluster', PATIENCE_MILLIS);
      if (look < this.shownLook) {
        return;
      }
      this.shownLook = look;
      this.tellChanges(cluster);
      this.noteWhoAnswers(cluster);
      this.cluster = cluster;
      this.failure = '';
      this.heardAt = performance.now();
    } catch (error) {
      this.failure = error.message;
      this.requestUpdate();
      throw error;
    }
  }

  /** Tells a change once two looks agree on it: nodes that answer in turn need not see it at one time. */
  tellChanges(cluster) {
    this.told ??= cluster;
    const { text: news, tone } = changes(this.told, cluster);
    const agreed = news !== '' && news === this.pending;
    this.pending = agreed ? '' : news;
    if (agreed) {
      this.told = cluster;
      this.say(news, tone);
    }
  }

  noteWhoAnswers(cluster) {
    if (this.cluster && this.cluster.node !== cluster.node) {
      if (this.failure) {
        this.say(text('otherAnswers', { node: cluster.node, before: this.cluster.node }));
      } else {
        this.inTurn = true;
      }
    }
  }

  async loadAlerts() {
    this.alerts = await this.desk.look('/v1/cluster/alerts', PATIENCE_MILLIS);
  }

  /** Asks whether a wish is meant. */
  async consider(wish) {
    this.wish = wish;
    this.outcome = null;
    await this.updateComplete;
    this.renderRoot.querySelector('dialog').showModal();
  }

  leave() {
    this.renderRoot.querySelector('dialog').close();
  }

  async carryOut() {
    const { wish } = this;
    this.leave();
    this.doing = wish;
    const done = await this.attempt(() => (wish.kind === 'transfer' ? this.transfer(wish) : this.drain(wish)));
    this.doing = null;
    if (done) {
      this.outcome = done;
    }
    await this.updateComplete;
    await this.focusAfter(wish);
    await this.load().catch(() => null);
  }

  /** Buttons lose the focus while they are locked: whoever goes by keyboard goes on where it was. */
  async focusAfter({ kind, node, shard }) {
    const part = this.renderRoot.querySelector(kind === 'transfer' ? 'cluster-shards' : 'cluster-nodes');
    await part.updateComplete;
    part.renderRoot.querySelector(kind === 'transfer' ? `#shard-${shard} .scroll` : `#drain-${node}`)?.focus();
  }

  async transfer({ shard, node }) {
    const { leader } = await this.desk.post(`/v1/cluster/shards/${encodeURIComponent(shard)}/transfer`, { to: node });
    if (leader === node) {
      return { tone: 'good', text: text('leadsNow', { node, shard }) };
    }
    return { tone: 'warn', text: leader ? text('offered.otherLeads', { node, shard, leader }) : text('offered.nobodyLeads', { node, shard }) };
  }

  async drain({ kind, node }) {
    const draining = kind === 'drain';
    const { leads } = await this.desk.put(`/v1/cluster/nodes/${encodeURIComponent(node)}/drain`, { draining });
    if (!draining) {
      return { tone: 'good', text: text('drain.ended', { node }) };
    }
    return leads.length === 0 ? { tone: 'good', text: text('drain.done', { node }) }
      : { tone: 'warn', text: text('drain.leadsStill', { node, shards: listed(leads) }) };
  }

  refused(error) {
    if (error.status === undefined) {
      throw error;
    }
    const uncertain = error.status === 0 || error.status === 504;
    this.outcome = { tone: 'warn', text: text(uncertain ? 'uncertain' : 'notDone', { why: error.message }) };
  }

  render() {
    const { cluster } = this;
    if (!cluster) {
      return html`<div class="stack"><h1>${text('title')}</h1>${this.failure ? html`<p class="notice warn" role="alert">${this.failure}</p>` : html`<p class="hint">${text('moment')}</p>`}</div>`;
    }
    const stale = this.failure !== '' && performance.now() - this.heardAt > STALE_MILLIS;
    const locked = stale || this.doing !== null;
    return html`<div class="stack">
      <div><div class="line ends"><div><h1>${text('title')}</h1><p class="hint">${stale ? text('heardLast', { summary: summary(cluster) }) : summary(cluster)} ${this.inTurn ? text('inTurn') : ''}</p></div>${pill(overall(cluster, this.alerts, stale))}</div>
      <div role="alert">${stale ? this.renderStale() : nothing}</div>
      <div role="status">${this.renderDoing()}</div></div>
      ${stale ? nothing : this.renderOwn()}
      <div class="stack ${stale ? 'stale' : ''}">
        ${renderCells(cluster.cells)}<cluster-alerts .alerts=${this.alerts} .checks=${cluster.checks}></cluster-alerts>
        <cluster-nodes .cluster=${cluster} ?locked=${locked} ?inTurn=${this.inTurn}></cluster-nodes>
        <cluster-shards .cluster=${cluster} ?locked=${locked}></cluster-shards>
        <cluster-plots .desk=${this.desk} .cluster=${cluster}></cluster-plots></div>
      ${this.renderWish()}</div>`;
  }

  renderStale() {
    const { node, alone } = this.cluster;
    const time = lasting(performance.now() - this.heardAt);
    return html`<p class="notice warn" id="stale"><b>${alone ? text('stale.alone') : this.inTurn ? text('stale.all') : text('stale.node', { node })}</b>
      <span>${text(alone ? 'stale.asksAgain' : 'stale.goesOn', { time })}</span></p>`;
  }

  renderOwn() {
    const own = this.cluster.nodes.find(({ self }) => self);
    return own?.draining && !this.inTurn ? html`<p class="notice" id="own-drains">${this.cluster.alone ? text('ownDrains.alone') : text('ownDrains.node', { node: own.name })}</p>` : nothing;
  }

  renderDoing() {
    const { doing, outcome } = this;
    if (doing) {
      const leads = this.cluster.nodes.find(({ name }) => name === doing.node)?.leads ?? [];
      const says = doing.kind === 'transfer' ? text('doing.transfer', { node: doing.node, shard: doing.shard })
        : doing.kind === 'end' ? text('doing.end', { node: doing.node })
          : leads.length > 0 ? text('doing.drainLeads', { node: doing.node, shards: listed(leads) }) : text('doing.drain', { node: doing.node });
      return html`<p class="notice line" id="doing"><span class="turning" aria-hidden="true"></span>${says}</p>`;
    }
    return outcome ? html`<p class="notice line ${outcome.tone}" id="outcome"><span class="grow">${outcome.text}</span>
      <button class="small plain" @click=${() => (this.outcome = null)}>${text('dismiss')}</button></p>` : nothing;
  }

  renderWish() {
    return html`<dialog id="wish" aria-labelledby="wish-title">${this.wish ? this.renderWishOf(this.wish) : nothing}</dialog>`;
  }

  renderWishOf(wish) {
    const { title, says, go, keep } = this.words(wish);
    return html`<div class="stack"><h2 id="wish-title">${title}</h2>${says.map((line) => html`<p>${line}</p>`)}
      <div class="line"><button class="go" id="go" @click=${this.carryOut}>${go}</button>
        <button class="plain" id="keep" autofocus @click=${this.leave}>${keep}</button></div></div>`;
  }

  words({ kind, node, shard, from }) {
    const keep = text('wish.leave');
    if (kind === 'transfer') {
      return { title: text('wish.lead', { node, shard }), go: text('wish.handOver'), keep, says: [text('wish.leadMeans', { node: from })] };
    }
    if (kind === 'end') {
      return { title: text('wish.work', { node }), go: text('wish.endDraining'), keep, says: [text('wish.workMeans')] };
    }
    const rest = this.cluster.nodes.filter(({ name, ready }) => name !== node && ready).map(({ name }) => name);
    const leads = this.cluster.nodes.find(({ name }) => name === node)?.leads ?? [];
    return { title: text('wish.drain', { node }), go: text('wish.drainIt'), keep, says: [
      leads.length > 0 ? text('wish.drainHandsOver', { shards: listed(leads) }) : text('wish.drainMeans'),
      rest.length === 0 ? text('wish.nobodyReady') : text('wish.staysReady', { count: rest.length, nodes: listed(rest) })] };
  }
}

function summary({ alone, nodes, shards }) {
  if (alone) {
    return text('summary.alone');
  }
  const alive = nodes.filter((node) => node.alive).length;
  const led = shards.filter(({ leader }) => leader).length;
  return text('summary.nodes', { alive, nodes: nodes.length, led, count: shards.length });
}

/** The worst of what the nodes find and what fires; an Alertmanager that is silent is no good sign. */
function overall({ checks, cells = [] }, alerts, stale) {
  if (stale) {
    return { word: text('notHeard'), sign: '✕', tone: 'warn' };
  }
  const found = [...checks, ...cellProblems(cells), ...(alerts?.alerts ?? [])];
  const critical = found.some(({ severity }) => severity === 'critical');
  const unheard = Boolean(alerts?.source) && !alerts.reachable;
  return found.length === 0 && !unheard ? { word: text('allWell'), sign: '✓', tone: 'good' }
    : critical ? { word: text('actNow'), sign: '‼', tone: 'warn' } : { word: text('lookAtIt'), sign: '!', tone: 'warn' };
}

customElements.define('cluster-view', ClusterView);
