// Reads QR codes with the rear camera, or the lens that staff have chosen. No picture leaves the phone.

import {load, save} from '../common/saved.js';

const PAUSE_MS = 100;
/** Enough for a code that fills a fifth of the frame, and little work for an old phone. */
const MAX_PIXELS = 640;
/** About five seconds. Counting looks instead of time lets a busy phone pause without an alarm. */
const FROZEN_LOOKS = 50;

/** @type {Record<string, string | undefined>} */
const PROBLEMS = {
  NotAllowedError: 'This page may not use the camera. Allow it in the browser’s settings for this site.',
  NotFoundError: 'This device has no camera.',
  NotReadableError: 'Another app or tab is using the camera. Close it.',
};

/** @typedef {(picture: ImageData) => string} Decode throws if the picture has no code */

/** @param {unknown} lens the id of a device. If that is gone or does not start, the browser chooses one at the rear */
function streamOf(lens) {
  const open = (/** @type {MediaTrackConstraints} */ which) => navigator.mediaDevices.getUserMedia({video: {...which, width: {ideal: 1280}, height: {ideal: 720}}});
  const rear = () => open({facingMode: 'environment'});
  return typeof lens === 'string' ? open({deviceId: {exact: lens}}).catch((error) => (error.name === 'NotAllowedError' ? Promise.reject(error) : rear())) : rear();
}

export class Camera {
  /** @type {'off' | 'starting' | 'on'} */
  state = 'off';
  /** Why the camera is off, unless staff have stopped it. */
  problem = '';
  /** @type {boolean | undefined} undefined if the camera has no light */
  light;
  /** @type {string[]} the ids of all cameras. The browser's own choice may be a wide lens, which cannot focus on a ticket */
  lenses = [];
  /** The index of the lens in use. */
  lens = 0;
  video = Object.assign(document.createElement('video'), {muted: true, playsInline: true, ariaHidden: 'true'});

  /** @type {MediaStreamTrack | undefined} */
  #track;
  #wanted = false;
  #canvas = document.createElement('canvas');
  #seen;
  #changed;

  /**
   * @param {(text: string) => void} seen gets the text of each picture, which is empty without a code
   * @param {() => void} changed
   */
  constructor(seen, changed) {
    this.#seen = seen;
    this.#changed = changed;
    // A phone takes the camera from a page that is not shown, and may return a frozen picture.
    document.addEventListener('visibilitychange', () => (document.hidden ? this.#release('') : this.#wanted && this.start()));
  }

  async start() {
    if (this.state !== 'off') {
      return;
    }
    if (!navigator.mediaDevices) {
      this.#release('A browser offers its camera only to an address with https.');
      return;
    }
    this.#wanted = true;
    this.state = 'starting';
    this.problem = '';
    this.#changed();
    /** @type {Decode | undefined} */
    const decode = await import(new URL('../qr/decode.js', import.meta.url).href).then((reader) => reader.default, () => undefined);
    try {
      if (decode) {
        await this.#open(decode);
      } else {
        this.#release('The QR reader did not load. Reload this page. If that does not help, the store was built without it.');
      }
    } catch (error) {
      this.#release(PROBLEMS[/** @type {Error} */ (error).name] ?? 'The camera did not start.');
    }
  }

  stop() {
    this.#wanted = false;
    this.#release('');
  }

  switchLens() {
    // Count from the lens that staff chose last, not from the one in use, so that they can get past a lens that does not start.
    const chosen = this.lenses.indexOf(String(load('lens')));
    save('lens', this.lenses[((chosen < 0 ? this.lens : chosen) + 1) % this.lenses.length]);
    // A phone opens only one lens at a time.
    this.#release('');
    this.start();
  }

  async switchLight() {
    const torch = !this.light;
    this.light = await this.#track?.applyConstraints({advanced: [/** @type {MediaTrackConstraintSet} */ ({torch})]}).then(() => torch, () => undefined);
    this.#changed();
  }

  /** @param {Decode} decode */
  async #open(decode) {
    const stream = await streamOf(load('lens'));
    const devices = await navigator.mediaDevices.enumerateDevices().catch(() => []);
    const [track] = stream.getVideoTracks();
    // The page was hidden in the meantime, or a later start was faster.
    if (this.state !== 'starting') {
      track.stop();
      return;
    }
    this.#track = track;
    track.addEventListener('ended', () => this.#release('The camera has stopped. Start it again.'));
    this.lenses = devices.filter(({kind}) => kind === 'videoinput').map(({deviceId}) => deviceId);
    this.lens = Math.max(0, this.lenses.indexOf(track.getSettings().deviceId ?? ''));
    this.light = /** @type {{torch?: boolean}} */ (track.getCapabilities?.() ?? {}).torch ? false : undefined;
    this.video.srcObject = stream;
    this.state = 'on';
    this.#changed();
    this.#watch(track, decode);
    // Releasing the camera also makes play fail.
    await this.video.play().catch((error) => this.#track === track && Promise.reject(error));
  }

  /**
   * @param {MediaStreamTrack} track
   * @param {Decode} decode
   */
  async #watch(track, decode) {
    const {video} = this;
    let [frames, shown, looks] = [0, 0, 0];
    // The video's time can go on without pictures, so it serves only where a browser does not report them.
    const count = () => this.#track === track && video.requestVideoFrameCallback?.(() => {
      frames++;
      count();
    });
    const isCounted = count() !== undefined;
    while (this.#track === track) {
      const progress = isCounted ? frames : video.currentTime;
      looks = progress === shown || track.muted ? looks + 1 : 0;
      shown = progress;
      if (looks > FROZEN_LOOKS) {
        this.#release('The picture has frozen. Start the camera again.');
      } else if (video.readyState >= video.HAVE_CURRENT_DATA) {
        this.#seen(this.#read(decode));
      }
      await new Promise((wake) => setTimeout(wake, PAUSE_MS));
    }
  }

  /**
   * Reads only the square that the page shows, so that the next ticket on a sheet is not admitted unseen.
   *
   * @param {Decode} decode
   */
  #read(decode) {
    const {videoWidth: width, videoHeight: height} = this.video;
    const side = Math.min(width, height);
    const pixels = Math.min(side, MAX_PIXELS);
    if (this.#canvas.height !== pixels) {
      Object.assign(this.#canvas, {width: pixels, height: pixels});
    }
    const context = /** @type {CanvasRenderingContext2D} */ (this.#canvas.getContext('2d', {willReadFrequently: true}));
    try {
      context.drawImage(this.video, (width - side) / 2, (height - side) / 2, side, side, 0, 0, pixels, pixels);
      return decode(context.getImageData(0, 0, pixels, pixels));
    } catch {
      return '';
    }
  }

  /** @param {string} problem */
  #release(problem) {
    this.#track?.stop();
    this.#track = undefined;
    this.video.srcObject = null;
    Object.assign(this, {state: 'off', problem, light: undefined});
    this.#changed();
  }
}
