// @ts-check
import { textsOf } from './texts.js';

/** The texts of describing seats and houses. */
export const text = textsOf('plan');
