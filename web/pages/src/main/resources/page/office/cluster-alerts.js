import { css, html, nothing } from 'lit';
import { severityWords } from './cluster-words.js';
import { OfficePart, pill } from './office-part.js';
import { office } from './office-style.js';
import { lasting, when } from './office-words.js';
import { textsOf } from './texts.js';

const text = textsOf('cluster');

/** What fires by word of Alertmanager, and what the nodes find by themselves. */
export class ClusterAlerts extends OfficePart {
  static properties = { alerts: { attribute: false }, checks: { attribute: false } };

  static styles = [office, css`
    .two { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(420px, 100%), 1fr)); gap: 14px; }
    ul { list-style: none; margin: 0; padding: 0; display: grid; gap: 12px; }
    li { display: grid; gap: 4px; padding: 12px 14px; border-radius: 12px; box-shadow: inset 0 0 0 1px color-mix(in srgb, var(--muted) 40%, transparent); font-size: 14.5px; }
    li p { overflow-wrap: anywhere; }
    .labels { display: flex; flex-wrap: wrap; gap: 4px 12px; color: var(--muted); font-size: 12.5px; }
    time { color: var(--muted); font-size: 13px; }
    .from { overflow-wrap: anywhere; }
    .well { display: flex; gap: 9px; align-items: center; }
    .well i { font-style: normal; color: var(--good); }
  `];

  constructor() {
    super();
    this.alerts = null;
    this.checks = [];
  }

  render() {
    return html`<div class="two">
      <section class="card stack tight" id="firing" aria-labelledby="firing-title"><h2 id="firing-title">${text('alerts.title')}</h2>${this.renderFiring()}</section>
      <section class="card stack tight" id="checks" aria-labelledby="checks-title"><h2 id="checks-title">${text('checks.title')}</h2>
        <p class="hint">${text('checks.hint')}</p>
        ${this.checks.length === 0 ? well(text('checks.none')) : html`<ul>${this.checks.map((check) => renderCheck(check))}</ul>`}</section></div>`;
  }

  renderFiring() {
    const { alerts } = this;
    if (!alerts) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    if (!alerts.source) {
      return html`<p class="hint">${text('alerts.noSource')}</p>
        <pre class="code">monitoring:
  alertmanager: http://10.0.0.9:9093</pre>`;
    }
    const { source, reachable, ageMillis } = alerts;
    return html`<p class="hint from">${text(reachable ? 'alerts.source' : 'alerts.silentSource', { source })}</p>
      ${reachable ? nothing : html`<p class="notice warn" id="unheard">${alerts.failure}
        <span>${ageMillis === undefined ? text('alerts.neverHeard') : text('alerts.firedAgo', { time: lasting(ageMillis) })}</span></p>`}
      ${alerts.alerts.length === 0 ? (reachable ? well(text('alerts.none')) : nothing) : html`<ul>${alerts.alerts.map((alert) => renderAlert(alert))}</ul>`}
      ${alerts.more > 0 ? html`<p class="hint">${text('alerts.more', { count: alerts.more })}</p>` : nothing}`;
  }
}

function well(says) {
  return html`<p class="well"><i aria-hidden="true">✓</i>${says}</p>`;
}

function renderCheck({ severity, summary, check }) {
  return html`<li data-check=${check}><div class="line">${pill(severityWords(severity))}</div><p>${summary}</p></li>`;
}

function renderAlert({ name, severity, summary, description, since, runbook, labels }) {
  const age = Date.now() - Date.parse(since);
  return html`<li data-alert=${name}><div class="line ends"><div class="line">${pill(severityWords(severity))}<b>${name}</b></div>
      ${since ? html`<time datetime=${since} title=${when(since)}>${text('alerts.firesFor', { time: lasting(age) })}</time>` : nothing}</div>
    ${summary ? html`<p>${summary}</p>` : nothing}
    ${description && description !== summary ? html`<p class="hint">${description}</p>` : nothing}
    ${labels.length > 0 ? html`<p class="labels">${labels.map((label) => html`<span>${label}</span>`)}</p>` : nothing}
    ${runbook ? html`<p><a href=${runbook} target="_blank" rel="noreferrer noopener">${text('alerts.runbook')}</a></p>` : nothing}</li>`;
}

customElements.define('cluster-alerts', ClusterAlerts);
