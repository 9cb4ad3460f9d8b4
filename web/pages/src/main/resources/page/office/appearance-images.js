// @ts-check

/** Prepares a logo or a header image from whatever file a venue has. */

/** The server's limit for both. */
const MAX_BYTES = 200_000;
const LOGO_WIDTH = 480;
const LOGO_HEIGHT = 160;
const LOGO_PADDING = 16;
const HEADER_RATIO = 4;
/** Brighter pixels are hard to see on white. */
const LIGHT = 200;

export const IMAGE_FORMATS = {
  logo: { read: readLogo, maxBytes: MAX_BYTES },
  headerImage: { read: readHeaderImage, maxBytes: MAX_BYTES },
};

/** The middle of a picture. @param {Blob} file */
async function readHeaderImage(file) {
  const image = await decode(file);
  const width = Math.min(image.width, image.height * HEADER_RATIO);
  const context = newCanvas(width, width / HEADER_RATIO);
  context.drawImage(image, (width - image.width) / 2, (context.canvas.height - image.height) / 2, image.width, image.height);
  return createImageBitmap(context.canvas);
}

/** Logos are shown on white, so a light one on a transparent background gets a dark background. @param {Blob} file */
async function readLogo(file) {
  const image = await decode(file);
  const scale = Math.min(LOGO_WIDTH / image.width, LOGO_HEIGHT / image.height);
  const logo = newCanvas(image.width * scale, image.height * scale);
  const { width, height } = logo.canvas;
  logo.drawImage(image, 0, 0, width, height);
  if (!hasLightOutline(logo.getImageData(0, 0, width, height).data)) {
    return createImageBitmap(logo.canvas);
  }
  const plate = newCanvas(width + 2 * LOGO_PADDING, height + 2 * LOGO_PADDING);
  plate.fillStyle = '#161b29';
  plate.fillRect(0, 0, plate.canvas.width, plate.canvas.height);
  plate.drawImage(logo.canvas, LOGO_PADDING, LOGO_PADDING);
  return createImageBitmap(plate.canvas);
}

/** Whether most pixels that border on transparent ones are light. @param {Uint8ClampedArray} rgba */
function hasLightOutline(rgba) {
  let balance = 0;
  for (let at = 0; at < rgba.length; at += 4) {
    if (rgba[at + 3] >= 128 && (rgba[at - 1] < 128 || rgba[at + 7] < 128)) {
      balance += 0.3 * rgba[at] + 0.59 * rgba[at + 1] + 0.11 * rgba[at + 2] > LIGHT ? 1 : -1;
    }
  }
  return balance > 0;
}

/** @param {Blob} file */
async function decode(file) {
  if (file.type !== 'image/svg+xml') {
    return createImageBitmap(file);
  }
  const image = new Image();
  image.src = `data:image/svg+xml,${encodeURIComponent(await file.text())}`;
  await image.decode();
  return image;
}

/**
 * @param {number} width
 * @param {number} height
 */
function newCanvas(width, height) {
  const canvas = Object.assign(document.createElement('canvas'), { width: Math.max(1, Math.round(width)), height: Math.max(1, Math.round(height)) });
  const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  context.imageSmoothingQuality = 'high';
  return context;
}
