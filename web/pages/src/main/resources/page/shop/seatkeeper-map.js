// @ts-check

/** The embeddable map. The event page asks for ticket types in its basket, so it loads only map-element.js. */
import './type-dialog.js';

export { SeatkeeperMap } from './map-element.js';
