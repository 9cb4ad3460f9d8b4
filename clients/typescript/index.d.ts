import type { Client } from 'openapi-fetch';
import type { components, paths } from './schema.js';

export type { paths };

/** What the API takes and answers, by name: `Schemas['Order']`. */
export type Schemas = components['schemas'];

export interface Connection {
  key: string;
  /** The origins of nodes or load balancers, such as `https://tickets.example`. */
  nodes: string[];
  /** After this time a call is not begun again; a minute when left out. */
  patienceMillis?: number;
}

/** What the node has refused. Decide by `code`. */
export class Refusal extends Error {
  readonly status: number;
  readonly code?: string;
  readonly problem: Partial<Schemas['Problem']>;
}

/**
 * A client: `await client.POST('/v1/events/{event}/purchases', { params, body })` has the answer in `data`, or throws a {@link Refusal}. It gives
 * each change an idempotency key, unless you give one in `headers`, and asks again with that key, at the next node, where asking again can help.
 */
export function connect(connection: Connection): Client<paths>;
