// @ts-check
import './seatkeeper-map.js';
import './seat-page.js';
