// @ts-check

/** Sounds and vibration: who looks at the guests hears and feels the verdict. */
export class DoorSignals {
  constructor() {
    /** @type {AudioContext | null} */
    this.audio = null;
  }

  /** Browsers let a page sound once somebody has touched it. */
  wake() {
    this.audio ??= typeof AudioContext === 'undefined' ? null : new AudioContext();
    this.audio?.resume().catch(() => null);
  }

  /** @param {boolean} good */
  give(good) {
    if (good) {
      this.sound(880, 0, 0.09);
      this.sound(1318, 0.1, 0.14);
      navigator.vibrate?.(60);
    } else {
      this.sound(165, 0, 0.5);
      navigator.vibrate?.([180, 70, 180, 70, 180]);
    }
  }

  /**
   * @param {number} hertz
   * @param {number} after in seconds
   * @param {number} lasts in seconds
   */
  sound(hertz, after, lasts) {
    const { audio } = this;
    if (audio?.state !== 'running') {
      return;
    }
    const begins = audio.currentTime + after;
    const tone = audio.createOscillator();
    const volume = audio.createGain();
    tone.type = hertz < 400 ? 'sawtooth' : 'sine';
    tone.frequency.value = hertz;
    // Without a soft end it clicks.
    volume.gain.setValueAtTime(0.5, begins);
    volume.gain.setTargetAtTime(0, begins + lasts * 0.7, lasts * 0.1);
    tone.connect(volume).connect(audio.destination);
    tone.start(begins);
    tone.stop(begins + lasts);
  }
}
