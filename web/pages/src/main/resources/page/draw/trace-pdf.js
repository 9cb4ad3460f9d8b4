// @ts-check
import { MOST_PIXELS } from './trace-picture.js';

/** Read with the page's import map, and only when somebody chooses a PDF: it is larger than the rest of the box office. */
const READER = 'pdfjs-dist';
const WORKER = 'pdfjs-dist/legacy/build/pdf.worker.min.mjs';
/** One of the decoders of scanned pages, which lie in one folder. */
const DECODER = 'pdfjs-dist/wasm/jbig2_nowasm_fallback.js';
const MOST_SIDE = 16_000;
const MEGABYTE = 1_000_000;
export const MOST_MEGABYTES = 100;

/** Why a plan cannot be shown; the message is a text's key behind `noPlan.`. */
export class NoPlan extends Error {}

/** @param {File} file */
export const isPdf = ({ type, name }) => type === 'application/pdf' || /\.pdf$/i.test(name);

/** A PDF whose pages can be made pictures. */
export class PdfPlan {
  /** @param {any} task what the reader is doing @param {any} pdf */
  constructor(task, pdf) {
    this.task = task;
    this.pdf = pdf;
  }

  get pages() {
    return /** @type {number} */ (this.pdf.numPages);
  }

  /** @param {File} file @returns {Promise<PdfPlan>} */
  static async open(file) {
    if (file.size > MOST_MEGABYTES * MEGABYTE) {
      throw new NoPlan('tooLarge');
    }
    const data = await file.arrayBuffer();
    const reader = await import(READER).catch(() => { throw new NoPlan('noReader'); });
    reader.GlobalWorkerOptions.workerSrc = import.meta.resolve(WORKER);
    // The page's policy allows no WebAssembly.
    const task = reader.getDocument({ data, useWasm: false, wasmUrl: new URL('.', import.meta.resolve(DECODER)).href, verbosity: 0 });
    try {
      return new PdfPlan(task, await task.promise);
    } catch (error) {
      await task.destroy();
      throw new NoPlan(/** @type {Error} */ (error).name === 'PasswordException' ? 'password' : 'broken');
    }
  }

  /**
   * Paints a page into a canvas, which gets the size that it needs.
   * @param {HTMLCanvasElement} canvas
   * @param {number} number from 1
   * @param {(width: number, height: number) => number} scaleOf pixels to a point of the page
   */
  async paint(canvas, number, scaleOf) {
    const page = await this.pdf.getPage(number);
    const { width, height } = page.getViewport({ scale: 1 });
    let scale = scaleOf(width, height);
    let canvasContext = sized(canvas, width * scale, height * scale);
    while (!canvasContext && scale * width > 1) {
      scale /= 1.5;
      canvasContext = sized(canvas, width * scale, height * scale);
    }
    await page.render({ canvas, canvasContext, viewport: page.getViewport({ scale }) }).promise;
    page.cleanup();
  }

  /**
   * A page as a picture, as sharp as the memory allows: on a plan of 1.2 by 0.8 metres a millimetre has five pixels or more.
   * @param {number} number
   * @returns {Promise<Blob>}
   */
  async picture(number) {
    const canvas = document.createElement('canvas');
    try {
      await this.paint(canvas, number, (width, height) => Math.min(Math.sqrt(MOST_PIXELS / (width * height)), MOST_SIDE / Math.max(width, height)));
      const blob = await new Promise((resolve) => { canvas.toBlob(resolve); });
      if (!blob) {
        throw new NoPlan('broken');
      }
      return blob;
    } catch {
      throw new NoPlan('broken');
    } finally {
      // Safari keeps the memory of a canvas for long, but not that of an empty one.
      canvas.width = 0;
    }
  }

  close() {
    return this.task.destroy();
  }
}

/**
 * Makes a canvas so large; null where the browser has no room for that, as on phones.
 * @param {HTMLCanvasElement} canvas
 * @param {number} width
 * @param {number} height
 */
function sized(canvas, width, height) {
  canvas.width = Math.max(1, Math.floor(width));
  canvas.height = Math.max(1, Math.floor(height));
  const pen = canvas.getContext('2d');
  pen?.fillRect(0, 0, 1, 1);
  return pen?.getImageData(0, 0, 1, 1).data[3] ? pen : null;
}
