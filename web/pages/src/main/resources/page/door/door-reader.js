// @ts-check
import { read } from './page/picture-reader.js';

/** Finds QR codes in pictures that the door's page hands over. It is served beside that page: else it would not start without a network. */
addEventListener('message', ({ data: { number, side, data } }) => {
  const luminance = new Int8Array(side * side);
  for (let point = 0; point < luminance.length; point++) {
    luminance[point] = (data[4 * point] * 77 + data[4 * point + 1] * 150 + data[4 * point + 2] * 29) >> 8;
  }
  postMessage({ number, text: read(luminance, side, side) });
});
