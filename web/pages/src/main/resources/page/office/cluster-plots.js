import { css, html } from 'lit';
import './office-plot.js';
import { listed } from './formats.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { textsOf } from './texts.js';

const text = textsOf('cluster');

const MOST_SECONDS = 600;
const SPAN_MINUTES = [1, 5, 10];
const PATIENCE_MILLIS = 3000;
const EVERY_MILLIS = 2000;
const STYLES = [['--accent', []], ['--text', [5, 4]], ['--good', [2, 3]], ['--warn', [9, 3, 2, 3]], ['--muted', [1, 4]]];

/**
 * How the last minutes went: what the nodes remember of commands, and how much each copy lacked
 * since this page was opened.
 */
export class ClusterPlots extends OfficePart {
  static properties = { cluster: { attribute: false }, span: { state: true }, nodes: { state: true }, seconds: { state: true } };

  static styles = [office, css`
    h3 { margin: 0; }
    .plots { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr)); gap: 14px; }
    .spans { display: flex; gap: 4px; padding: 4px; border-radius: 12px; background: var(--raised); }
    .spans button { min-height: 32px; padding: 0 12px; background: none; color: var(--muted); font-size: 13px; border-radius: 9px; }
    .spans button[aria-pressed='true'] { background: var(--panel); color: var(--text); box-shadow: 0 0 0 1px var(--line); }
  `];

  constructor() {
    super();
    this.cluster = null;
    this.span = 300;
    this.nodes = [];
    /** By second of this browser's clock; seconds are added and never told anew. */
    this.seconds = new Map();
    this.lags = new Map();
    this.newest = 0;
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load());
  }

  async load() {
    const missing = this.newest === 0 ? MOST_SECONDS : Math.ceil(Date.now() / 1000) - this.newest + 1;
    const series = await this.desk.look(`/v1/cluster/series?seconds=${Math.min(MOST_SECONDS, Math.max(1, missing))}`, PATIENCE_MILLIS);
    const end = Math.floor(Date.now() / 1000);
    const known = new Map(this.seconds);
    series.committed.forEach((committed, at) => {
      const second = end - series.committed.length + at;
      if (second > this.newest) {
        known.set(second, {
          committed,
          holds: series.holds[at],
          refused: series.refused[at],
          // Nothing was committed: there is no latency, not none.
          median: series.medianMicros[at] === 0 ? null : series.medianMicros[at] / 1000,
          slow: series.slowMicros[at] === 0 ? null : series.slowMicros[at] / 1000,
        });
      }
    });
    this.newest = end - 1;
    this.seconds = lately(known, end);
    this.nodes = series.nodes;
  }

  willUpdate(changed) {
    if (changed.has('cluster') && this.cluster) {
      this.noteLags(Math.floor(Date.now() / 1000));
    }
  }

  /** A copy that is not heard lacks nobody knows how much: its line ends. */
  noteLags(second) {
    const lags = {};
    for (const { replicas } of this.cluster.shards) {
      for (const { node, heard, lagEntries } of replicas) {
        if (heard && lagEntries !== undefined) {
          lags[node] = Math.max(lags[node] ?? 0, lagEntries);
        }
      }
    }
    this.lags.set(second, lags);
    this.lags = lately(this.lags, second);
  }

  render() {
    const end = this.newest || Math.floor(Date.now() / 1000);
    const times = Array.from({ length: this.span }, (_, at) => end - this.span + 1 + at);
    const line = (name, of, style, more = {}) => ({ name, values: times.map((second) => of(this.seconds.get(second)) ?? null), color: style, ...more });
    const alone = this.cluster?.alone;
    return html`<section class="stack tight" aria-labelledby="plots"><div class="line ends"><div><h2 id="plots">${text('plots.title')}</h2>
        <p class="hint">${this.nodes.length === 0 ? text('moment') : alone ? text('plots.ofThisNode') : text('plots.ofNodes', { count: this.nodes.length, nodes: listed(this.nodes) })}
          ${alone ? '' : text('plots.lagSince')} ${text('plots.zone', { zone: ownZone() })}</p></div>
        <div class="spans" role="group" aria-label=${text('plots.span')}>${SPAN_MINUTES.map((minutes) => html`
          <button aria-pressed=${this.span === minutes * 60} @click=${() => (this.span = minutes * 60)}>${text('plots.minutes', { count: minutes })}</button>`)}</div></div>
      <div class="plots">
        ${plot(text('plots.commands'), text('plots.commands'), times, [
          line(text('plots.committed'), (known) => known?.committed, '--accent', { fill: true }),
          line(text('plots.holds'), (known) => known?.holds, '--text', { dash: [5, 4] }),
          line(text('plots.refused'), (known) => known?.refused, '--warn', { dash: [2, 3] })])}
        ${plot(text('plots.latency'), text('plots.latencyLabel'), times, [
          line(text('plots.half'), (known) => known?.median, '--accent'), line(text('plots.most'), (known) => known?.slow, '--text', { dash: [5, 4] })])}
        ${alone ? '' : this.renderLag(times)}
      </div></section>`;
  }

  renderLag(times) {
    const names = this.cluster?.nodes.map(({ name }) => name) ?? [];
    const lines = names.map((name, at) => ({
      name,
      values: times.map((second) => this.lags.get(second)?.[name] ?? null),
      color: STYLES[at % STYLES.length][0],
      dash: STYLES[at % STYLES.length][1],
    }));
    return lines.length === 0 ? '' : plot(text('plots.lag'), text('plots.lag'), times, lines);
  }
}

function plot(title, label, times, lines) {
  return html`<div class="card stack tight"><h3 class="kicker">${title}</h3>
    <office-plot label=${label} .times=${times} .lines=${lines}></office-plot></div>`;
}

/** The entries of the last ten minutes. */
function lately(bySecond, now) {
  return new Map([...bySecond].filter(([second]) => second >= now - MOST_SECONDS));
}

customElements.define('cluster-plots', ClusterPlots);
