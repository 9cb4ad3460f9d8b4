import { OwnWrites } from './own-writes.js';
import { OfficeNames } from './office-names.js';
import { refusalWords } from './office-refusals.js';
import { PageMemory } from './page-memory.js';
import { pause, retryAfterMillis, waitMillis } from './patience.js';
import { Refusal, randomKey } from './shop-desk.js';
import { textsOf } from './texts.js';

const text = textsOf('refused');

/** Where the box office asks its node: by the session's cookie, patiently, each wish once. */

/** Whether there may be a cookie, which no script can see: it saves a question that is answered 401. */
const LOGGED_IN = 'seatkeeper:box-office';
const TRIES = 4;
const TRY_MILLIS = 20_000;
const UPLOAD_MILLIS = 3_600_000;
const SHORT_BYTES = 1024 * 1024;

/** Whether a file is a seat list, and no drawing: the node sees by itself which kind of list. */
export async function isTable(file) {
  const start = new TextDecoder().decode(await file.slice(0, 64).arrayBuffer()).replace(/[\uFEFF\uFFFD\0\s]/g, '');
  return !/\.json$/i.test(file.name) && !/^[[{]/.test(start);
}

/** A refusal in the organiser's language, which lists a drawing's faults, as far as the problem has them. */
export class OfficeRefusal extends Refusal {
  constructor(status, problem) {
    super(status, problem);
    this.faults = problem?.faults ?? [];
    /** What would make them go away. */
    this.question = problem?.question ?? null;
    this.field = problem?.field ?? '';
    this.problem = problem;
    this.message = refusalWords(this, problem);
  }
}

export class OfficeDesk {
  /** @param loggedOut is called when the session turns out to be over, with a reason where one is known */
  constructor(loggedOut) {
    this.loggedOut = loggedOut;
    this.session = null;
    this.own = new OwnWrites();
    this.names = new OfficeNames(this);
    this.memory = new PageMemory('localStorage');
    /** A picture on its way to the drawing table. @type {{chart: string, file: File} | null} */
    this.toTrace = null;
  }

  /** Takes up the session that the browser still has; null for none. */
  async resume() {
    if (this.memory.read(LOGGED_IN) || !this.memory.works) {
      const response = await fetch('/admin/session').catch(() => null);
      this.session = response?.ok ? await response.json() : null;
      if (response?.status === 401) {
        this.forget();
      }
    }
    return this.session;
  }

  /** @param {{secretKey: string} | {mail: string, password: string, code?: string}} login */
  async logIn(login) {
    const session = await this.ask('POST', '/admin/session', login);
    const kept = await fetch('/admin/session').catch(() => null);
    if (kept?.status === 401) {
      throw new OfficeRefusal(401, { detail: text('noCookie') });
    }
    this.session = session;
    this.names = new OfficeNames(this);
    this.memory.write(LOGGED_IN, 'yes');
    return session;
  }

  async logOut() {
    await this.ask('DELETE', '/admin/session').catch(() => null);
    this.forget();
  }

  forget() {
    this.session = null;
    this.memory.remove(LOGGED_IN);
  }

  get(path) {
    return this.ask('GET', path);
  }

  post(path, body, key) {
    return this.ask('POST', path, body, key);
  }

  /** A file: a long one goes compressed. It has more time than other wishes. */
  async upload(path, file, method = 'POST') {
    const packs = file.size > SHORT_BYTES;
    const stream = packs ? file.stream().pipeThrough(new CompressionStream('gzip')) : file.stream();
    const body = new Uint8Array(await new Response(stream).arrayBuffer());
    const headers = { ...(packs && { 'content-encoding': 'gzip' }), ...(await isTable(file) && { 'content-type': 'text/csv' }) };
    return this.ask(method, path, body, randomKey(), { headers, patienceMillis: UPLOAD_MILLIS });
  }

  put(path, body) {
    return this.ask('PUT', path, body);
  }

  patch(path, body) {
    return this.ask('PATCH', path, body);
  }

  delete(path) {
    return this.ask('DELETE', path);
  }

  /** One wish; asked again under the same key when nobody knows whether it was carried out. */
  async ask(method, path, body, key = randomKey(), { headers: more, patienceMillis } = {}) {
    const headers = { ...more, ...(this.session && { 'seatkeeper-csrf': this.session.csrf }) };
    if (body !== undefined) {
      headers['content-type'] ??= 'application/json';
    }
    if (body !== undefined || method === 'POST') {
      headers['idempotency-key'] = key;
    }
    const sent = typeof body === 'string' || body instanceof Uint8Array || body === undefined ? body : JSON.stringify(body);
    for (let attempt = 1; ; attempt++) {
      const { answer, refusal, again, askedMillis } = await once(method, path, { ...headers, ...this.own.headers(method) }, sent, this.own, patienceMillis);
      if (!refusal) {
        return answer;
      }
      this.noteEnd(refusal);
      if (!again || attempt >= TRIES || ['QUARANTINED', 'MEMORY_LOW', 'TOO_MUCH_STATE'].includes(refusal.code)) {
        refusal.message = refusalWords(refusal, refusal.problem, (name) => this.names.of(name));
        throw refusal;
      }
      await pause(waitMillis(attempt - 1, askedMillis));
    }
  }

  /** A question that is not asked again: for who looks again anyway. */
  async look(path, patienceMillis) {
    const { answer, refusal } = await once('GET', path, {}, undefined, this.own, patienceMillis);
    if (refusal) {
      this.noteEnd(refusal);
      throw refusal;
    }
    return answer;
  }

  /** The session may be over. */
  noteEnd(refusal) {
    if (refusal.status === 401 && refusal.code !== 'LOGIN_FAILED' && this.session) {
      this.end();
    }
  }

  end(why) {
    this.hadAccount = Boolean(this.session?.account);
    this.forget();
    this.loggedOut(why);
  }

  /** The first pages of a list that has `items` and `next`, and whether more follow. */
  async pages(path, count) {
    let left = count;
    const items = [];
    const buyers = new Map();
    const unreachable = new Set();
    let next = null;
    do {
      const mark = path.includes('?') ? '&' : '?';
      const after = next === null ? '' : `${mark}after=${encodeURIComponent(next)}`;
      const page = await this.get(`${path}${after}`);
      items.push(...page.items);
      page.names?.forEach(({ order, name }) => buyers.set(order, name));
      page.unreachableCells?.forEach((cell) => unreachable.add(cell));
      next = page.next ?? null;
    } while (next !== null && --left > 0);
    return { items, buyers, more: next !== null, unreachable: [...unreachable] };
  }
}

async function once(method, path, headers, body, own, patienceMillis = TRY_MILLIS) {
  let response;
  let content = null;
  try {
    const signal = AbortSignal.timeout(patienceMillis);
    response = await fetch(path, { method, headers, body, signal });
    if (response.headers.get('content-type')?.includes('json')) {
      content = response.ok ? await response.json() : await response.json().catch(() => null);
    }
  } catch {
    return { again: true, askedMillis: 0, refusal: new OfficeRefusal(0, { detail: text('unreachable') }) };
  }
  own.learn(method, response, response.ok ? null : content);
  if (response.ok) {
    return { answer: content };
  }
  return {
    again: [502, 503, 504].includes(response.status) || content?.code?.startsWith?.('CAUSAL_TOKEN_'),
    askedMillis: retryAfterMillis(response),
    refusal: new OfficeRefusal(response.status, content),
  };
}

/** A wish that keeps its key until somebody has answered: who asks for the same again gets what may have been done then. */
export class WishOnce {
  constructor() {
    this.forget();
  }

  /** @param send asks the node under the key that it is given */
  async ask(wish, send) {
    const key = this.mayBeDone(wish) ? this.unanswered.key : randomKey();
    this.forget();
    try {
      return await send(key);
    } catch (error) {
      this.unanswered = error.status === 0 || error.status >= 500 ? { wish: JSON.stringify(wish), key } : null;
      throw error;
    }
  }

  /** Whether just this was asked for last, and nobody knows what became of it. */
  mayBeDone(wish) {
    return this.unanswered?.wish === JSON.stringify(wish);
  }

  forget() {
    this.unanswered = null;
  }
}

/** The path of an event's resource. */
export function eventPath(event, ...rest) {
  return ['/v1/events', ...[event, ...rest].map(encodeURIComponent)].join('/');
}
