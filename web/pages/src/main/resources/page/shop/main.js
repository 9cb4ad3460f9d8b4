// @ts-check
import './map-element.js';
import './seat-page.js';
