// @ts-check
import { withKey } from './link-key.js';

/**
 * Sends a request that the visitor repeats by hand if it fails.
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 * @param {string} [key] of the link that authorises it
 * @returns {Promise<{answer: any, code: string}>} `code` is empty on success, and `UNREACHABLE` if the outcome is unknown
 */
export async function request(method, path, body, key = '') {
  const [address, sent] = body ? [path, { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }] : withKey(path, key);
  const response = await fetch(address, { method, ...sent }).catch(() => null);
  const answer = await response?.json().catch(() => null);
  if (response?.ok) {
    return { answer, code: '' };
  }
  return { answer: null, code: (response && response.status < 500 && answer?.code) || 'UNREACHABLE' };
}
