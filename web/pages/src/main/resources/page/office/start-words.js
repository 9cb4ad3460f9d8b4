// @ts-check
import { textsOf } from './texts.js';

/** The texts of the way to a first event. */
export const text = textsOf('start');
