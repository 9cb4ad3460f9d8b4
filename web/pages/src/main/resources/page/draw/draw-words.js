// @ts-check
import { textsOf } from './texts.js';

/** The texts of drawing a house. */
export const text = textsOf('draw');
