import { css, html, nothing } from 'lit';
import { bytes, build, clockOf, nodeWords, uptime } from './cluster-words.js';
import { number } from './formats.js';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { textsOf } from './texts.js';

const text = textsOf('cluster');

/** Every node of the cluster, and what can be done to it. */
export class ClusterNodes extends OfficePart {
  static properties = { cluster: { attribute: false }, locked: { type: Boolean }, inTurn: { type: Boolean } };

  static styles = [office, css`
    .nodes { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(290px, 100%), 1fr)); gap: 14px; list-style: none; margin: 0; padding: 0; }
    .card { display: grid; gap: 14px; align-content: space-between; height: 100%; }
    .nodes.alone { max-width: 520px; }
    .card.gone { box-shadow: 0 0 0 1px var(--warn); }
    h3 { margin: 0; font-size: 19px; letter-spacing: -.015em; display: flex; gap: 8px; align-items: baseline; flex-wrap: wrap; }
    h3 small { font-size: 13px; font-weight: 500; letter-spacing: 0; color: var(--muted); }
    .here { font-size: 12px; font-weight: 600; color: var(--accent); letter-spacing: 0; }
    dd { font-variant-numeric: tabular-nums; }
    .bar { height: 6px; border-radius: 3px; background: var(--raised); overflow: hidden; margin-top: 5px; box-shadow: inset 0 0 0 1px var(--line); }
    .bar i { display: block; height: 100%; background: var(--muted); }
    .bar.little i { background: var(--warn); }
  `];

  constructor() {
    super();
    this.cluster = null;
    this.locked = false;
    this.inTurn = false;
  }

  render() {
    const { nodes, placement } = this.cluster;
    return html`<section aria-labelledby="nodes" class="stack tight"><h2 id="nodes">${text(this.cluster.alone ? 'nodes.one' : 'nodes.title')}</h2>
      ${placement ? html`<p id="survives" class="hint">${survival(placement.survives)}</p>` : nothing}
      <ul class="nodes ${this.cluster.alone ? 'alone' : ''}">${nodes.map((node) => html`<li>${this.renderNode(node)}</li>`)}</ul></section>`;
  }

  renderNode(node) {
    const { name, region, zone, address, self, mayVote, leads, alive, watchers, draining, reason } = node;
    const clock = clockOf(name, this.cluster.nodes);
    return html`<article class="card ${alive ? '' : 'gone'}" id="node-${name}" aria-labelledby="name-${name}">
      <div class="stack tight">
        <div class="line ends"><h3 id="name-${name}">${this.cluster.alone ? text('nodes.alone') : name} ${region ? html`<small>${zone ? `${region} · ${zone}` : region}</small>` : nothing}
          ${self && !this.cluster.alone && !this.inTurn ? html`<span class="here">${text('nodes.answers')}</span>` : nothing}</h3>${pill(nodeWords(node))}</div>
        ${reason && !draining ? html`<p class="hint">${reason}</p>` : nothing}
        <dl>
          <dt>${text('nodes.since')}</dt><dd>${uptime(node)}</dd>
          <dt>${text('nodes.leads')}</dt><dd>${leads.length > 0 ? leads.join(', ') : text(mayVote ? 'nodes.leadsNothing' : 'nodes.noVote')}</dd>
          <dt>${text('nodes.build')}</dt><dd>${build(node)}</dd>
          ${address ? html`<dt>${text('nodes.address')}</dt><dd><code>${address}</code></dd>` : nothing}
          ${this.cluster.alone ? nothing : html`<dt>${text('nodes.clock')}</dt><dd>${this.renderClock(node, clock)}</dd>`}
          ${node.diskSizeBytes ? this.renderDisk(node) : nothing}
          ${watchers === undefined ? nothing : html`<dt>${text('nodes.watchers')}</dt><dd>${number(watchers)}</dd>`}
        </dl></div>
      ${this.renderActions(node)}</article>`;
  }

  renderClock({ clockTrusted, alive }, clock) {
    if (!alive) {
      return text('nodes.clockUnknown');
    }
    const measured = clock || text('nodes.notMeasured');
    return clockTrusted === false ? html`${measured} ${pill({ word: text('nodes.notTrusted'), sign: '!', tone: 'warn' })}`
      : clockTrusted ? text('nodes.trusted', { clock: measured }) : measured;
  }

  renderDisk({ diskFreeBytes, diskSizeBytes, alive }) {
    const used = 100 * (1 - diskFreeBytes / diskSizeBytes);
    const sizes = { free: bytes(diskFreeBytes), size: bytes(diskSizeBytes) };
    return html`<dt>${text('nodes.disk')}</dt><dd>${text(alive ? 'nodes.diskFree' : 'nodes.diskWasFree', sizes)}
      <div class="bar ${used > 95 ? 'little' : ''}" aria-hidden="true"><i .style=${`width:${used.toFixed(1)}%`}></i></div></dd>`;
  }

  /**
   * One button for both ways, and never `disabled`, which takes the focus away: whoever goes by
   * keyboard stays on it when the node's state changes, and when the page hears nothing for a while.
   */
  renderActions({ name, alive, draining }) {
    if (this.cluster.alone && !draining) {
      return nothing;
    }
    const usable = alive && !this.locked;
    return html`<div class="line"><button class="small ${draining ? '' : 'plain'}" id="drain-${name}" aria-disabled=${!usable}
      @click=${() => usable && this.tell('wish', { kind: draining ? 'end' : 'drain', node: name })}>${text(draining ? 'nodes.endDraining' : 'nodes.drain')}</button></div>`;
  }
}

/** @param {string} domain the largest failure that the cluster survives */
function survival(domain) {
  return { node: text('nodes.survivesNode'), zone: text('nodes.survivesZone'), region: text('nodes.survivesRegion') }[domain] ?? text('nodes.survivesNone');
}

customElements.define('cluster-nodes', ClusterNodes);
