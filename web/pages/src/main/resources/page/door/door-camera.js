// @ts-check

/** Where codes are read when the browser cannot do it itself: as much as a ticket held before a phone needs. */
const SIDE = 640;

/** How often a picture is looked at. */
const EVERY_MILLIS = 80;

/** Reads QR codes from pictures: with the browser's own detector where there is one that works, else with the node's module. */
export class CodeReader {
  constructor() {
    this.canvas = document.createElement('canvas');
    this.context = this.canvas.getContext('2d', { willReadFrequently: true });
    /** @type {Worker | null} */
    this.worker = null;
    /** @type {Map<number, (text: string) => void>} */
    this.waiting = new Map();
    this.asked = 0;
    /** @type {Promise<any>} */
    this.own = this.ownDetector();
  }

  /** Loads the module where it is needed, and has the browser compile it: the first guest does not wait for that. */
  async warm() {
    if (!(await this.own)) {
      await this.readMiddle(this.canvas, this.canvas.width, this.canvas.height);
    }
  }

  /** Some browsers have a detector that knows no format, or fails when it is asked. */
  async ownDetector() {
    const { BarcodeDetector } = /** @type {any} */ (globalThis);
    const formats = await BarcodeDetector?.getSupportedFormats().catch(() => []);
    return formats?.includes('qr_code') ? new BarcodeDetector({ formats: ['qr_code'] }) : null;
  }

  /**
   * The text of the code in a picture; empty for none.
   * @param {HTMLVideoElement | ImageBitmap} picture
   * @param {number} width
   * @param {number} height
   */
  async read(picture, width, height) {
    const own = await this.own;
    if (own) {
      try {
        const [found] = await own.detect(picture);
        return found?.rawValue ?? '';
      } catch {
        this.own = Promise.resolve(null);
      }
    }
    return this.readMiddle(picture, width, height);
  }

  /**
   * Gives the picture's middle to the module, away from the page's thread.
   * @param {CanvasImageSource} picture
   * @param {number} width
   * @param {number} height
   * @returns {Promise<string>}
   */
  readMiddle(picture, width, height) {
    const taken = Math.min(width, height);
    const side = Math.min(SIDE, taken);
    if (!this.context || side === 0) {
      return Promise.resolve('');
    }
    if (picture !== this.canvas) {
      this.canvas.width = side;
      this.canvas.height = side;
      this.context.drawImage(picture, (width - taken) / 2, (height - taken) / 2, taken, taken, 0, 0, side, side);
    }
    const { data } = this.context.getImageData(0, 0, side, side);
    const number = ++this.asked;
    return new Promise((resolve) => {
      this.waiting.set(number, resolve);
      this.atWork().postMessage({ number, side, data }, [data.buffer]);
    });
  }

  atWork() {
    if (!this.worker) {
      this.worker = new Worker('/door-reader.js', { type: 'module' });
      this.worker.onmessage = ({ data: { number, text } }) => {
        this.waiting.get(number)?.(text);
        this.waiting.delete(number);
      };
    }
    return this.worker;
  }
}

/** The phone's camera, which looks for codes as long as it is on. */
export class DoorCamera {
  /**
   * @param {HTMLVideoElement} video
   * @param {CodeReader} reader
   * @param {(text: string, seenAt: number) => void} found hears each code once, as long as it stays before the camera
   */
  constructor(video, reader, found) {
    this.video = video;
    this.reader = reader;
    this.found = found;
    /** @type {MediaStream | null} */
    this.stream = null;
    this.last = { text: '', at: 0 };
  }

  /** Turns it on; refuses when the browser, or somebody, does not want to. */
  async start() {
    this.stop();
    this.stream = await navigator.mediaDevices.getUserMedia({
      video: { facingMode: 'environment', width: { ideal: 1280 }, height: { ideal: 720 } },
    });
    this.video.srcObject = this.stream;
    await this.video.play();
    this.look(this.stream);
  }

  stop() {
    this.stream?.getTracks().forEach((track) => track.stop());
    this.stream = null;
  }

  /** Phones turn it off while the page is in the background. */
  get isOn() {
    return this.stream?.getVideoTracks()[0]?.readyState === 'live' && !this.video.paused;
  }

  /** Whatever is before the camera is looked at anew. */
  forget() {
    this.last = { text: '', at: 0 };
  }

  /** @param {MediaStream} stream */
  async look(stream) {
    while (this.stream === stream) {
      const { videoWidth, videoHeight } = this.video;
      const seenAt = performance.now();
      const text = document.hidden ? '' : await this.reader.read(this.video, videoWidth, videoHeight);
      if (text) {
        this.see(text, seenAt);
      }
      await new Promise((resolve) => setTimeout(resolve, EVERY_MILLIS));
    }
  }

  /** @param {string} text @param {number} seenAt */
  see(text, seenAt) {
    const isSame = text === this.last.text && seenAt - this.last.at < GONE_MILLIS;
    this.last = { text, at: seenAt };
    if (!isSame) {
      this.found(text, seenAt);
    }
  }

  /** The camera's lamp, where the browser lets a page turn it on. */
  get hasLamp() {
    const [track] = this.stream?.getVideoTracks() ?? [];
    return Boolean(/** @type {any} */ (track?.getCapabilities?.())?.torch);
  }

  /** @param {boolean} on */
  light(on) {
    const [track] = this.stream?.getVideoTracks() ?? [];
    return track?.applyConstraints(/** @type {any} */ ({ advanced: [{ torch: on }] }));
  }
}

/** A ticket that was out of sight for so long is shown again on purpose. */
const GONE_MILLIS = 2500;
