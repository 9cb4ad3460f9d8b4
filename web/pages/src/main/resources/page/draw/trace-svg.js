// @ts-check

/** Enough to read the numbers of seats. */
const LONG_SIDE_PIXELS = 4000;

/** @param {File} file */
export const isSvg = (file) => file.type === 'image/svg+xml' || /\.svg$/i.test(file.name);

/**
 * The pixels of an SVG; throws where it is none. As a picture it runs no script and fetches nothing.
 * @param {File} file
 * @returns {Promise<Blob>}
 */
export async function pixelsOf(file) {
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(await file.text())}`;
  await image.decode();
  const scale = LONG_SIDE_PIXELS / Math.max(image.naturalWidth, image.naturalHeight);
  const paper = new OffscreenCanvas(Math.ceil(image.naturalWidth * scale), Math.ceil(image.naturalHeight * scale));
  const pen = /** @type {OffscreenCanvasRenderingContext2D} */ (paper.getContext('2d'));
  // Black lines on nothing could not be seen in the dark theme.
  pen.fillStyle = '#fff';
  pen.fillRect(0, 0, paper.width, paper.height);
  pen.drawImage(image, 0, 0, paper.width, paper.height);
  return paper.convertToBlob();
}
