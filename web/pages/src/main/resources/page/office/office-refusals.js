// @ts-check
import { hasText, textsOf } from './texts.js';

const text = textsOf('refused');

/**
 * What an organiser is told of a refusal, in the text that is called like the API's code for it: `{about}` names the event, places or key
 * that it is about. Where there is none, in the API's own English.
 * @param {{status: number, code: string, objects: string[]}} refusal
 * @param {{detail?: string, title?: string} | null} problem what the node says of it
 * @param {(name: string) => string} named what people call an event or a place
 * @returns {string}
 */
export function refusalWords({ status, code, objects }, problem, named = (name) => name) {
  return hasText('refused', `why.${code}`) ? text(`why.${code}`, { about: objects.map(named).join('; ') })
    : problem?.detail ?? problem?.title ?? text('answered', { status: String(status) });
}
