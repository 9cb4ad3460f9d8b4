// @ts-check
import { textsOf } from './texts.js';

/** Makes pictures as small as a page needs them, before they are sent. */

const text = textsOf('about');

const MOST_BYTES = 300 * 1024;
const WIDTHS = [1600, 1200, 900, 600];
const QUALITIES = [0.85, 0.7, 0.55];

/**
 * Has the node keep the picture of a file, and answers its name; nothing where the part has said why not.
 * @param {import('./office-part.js').OfficePart} part
 * @param {File | undefined} file
 * @param {{read?: (file: Blob) => Promise<ImageBitmap>, maxBytes?: number}} format
 * @returns {Promise<string | undefined>}
 */
export async function storePicture(part, file, { read = createImageBitmap, maxBytes = MOST_BYTES } = {}) {
  return file && part.attempt(async () => {
    const picture = await read(file).then((bitmap) => scaled(bitmap, maxBytes), () => null);
    if (!picture) {
      part.say(text('noPicture', { file: file.name }), 'warn');
      return undefined;
    }
    const bytes = new Uint8Array(await picture.arrayBuffer());
    return (await part.desk.ask('POST', '/v1/pictures', bytes, undefined, { headers: { 'content-type': picture.type } })).picture;
  });
}

/**
 * A JPEG within a size limit.
 * @param {ImageBitmap} picture
 * @param {number} maxBytes
 * @returns {Promise<Blob | null>}
 */
async function scaled(picture, maxBytes) {
  let smallest = null;
  for (const width of WIDTHS) {
    for (const quality of QUALITIES) {
      smallest = await drawn(picture, Math.min(width, picture.width), quality);
      if (smallest && smallest.size <= maxBytes) {
        return smallest;
      }
    }
  }
  return smallest;
}

/**
 * @param {ImageBitmap} picture
 * @param {number} width
 * @param {number} quality
 * @returns {Promise<Blob | null>}
 */
function drawn(picture, width, quality) {
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, width);
  canvas.height = Math.max(1, Math.round((picture.height * width) / picture.width));
  const ink = canvas.getContext('2d');
  // A JPEG has no transparent parts: they become white, not black.
  ink?.rect(0, 0, canvas.width, canvas.height);
  if (ink) {
    ink.fillStyle = '#fff';
    ink.fill();
    ink.imageSmoothingQuality = 'high';
    ink.drawImage(picture, 0, 0, canvas.width, canvas.height);
  }
  return new Promise((resolve) => {
    canvas.toBlob(resolve, 'image/jpeg', quality);
  });
}
