// @ts-check
/** The header in which a node tells how far its answer saw, and is told what a read must see. */
const HEADER = 'seatkeeper-token';

/**
 * Has what a visitor reads show at least what the same visitor did before: behind several nodes
 * the next question may meet one that has not heard of it yet.
 */
export class OwnWrites {
  constructor() {
    this.token = '';
  }

  /**
   * What a request is sent with besides its own headers.
   * @param {string} method
   * @returns {Record<string, string>}
   */
  headers(method) {
    return method === 'GET' && this.token ? { [HEADER]: this.token } : {};
  }

  /**
   * Learns from an answer. A token that a node does not know is of another history: it was restored.
   * @param {string} method
   * @param {Response} response
   * @param {{code?: string} | null} [problem]
   */
  learn(method, response, problem) {
    if (problem?.code?.startsWith('CAUSAL_TOKEN_')) {
      this.token = '';
    } else if (method !== 'GET' && response.ok) {
      this.token = response.headers.get(HEADER) ?? this.token;
    }
  }
}
