// Sounds and vibrations, so that staff can look at the guest instead of the screen.

/**
 * Each note is a pitch in hertz and a length in milliseconds. Small speakers cannot play low notes.
 *
 * @type {Record<string, [number, number][] | undefined>}
 */
const NOTES = {
  yes: [[1047, 80], [1568, 140]],
  no: [[330, 220], [330, 220], [262, 420]],
  unsure: [[660, 160], [660, 160]],
  note: [[784, 100]],
};
const GAP_MS = 50;
const VOLUME = 0.25;

/** @type {AudioContext | undefined} */
let audio;

/** A browser allows sound only from the first touch or key on, and again after a phone call. */
export function allowSound() {
  // Otherwise the silent switch of an iPhone would mute the page.
  const {audioSession} = /** @type {{audioSession?: {type: string}}} */ (navigator);
  if (audioSession) {
    audioSession.type = 'playback';
  }
  audio ??= new AudioContext();
  audio.resume().catch(() => {});
}

/** @param {import('./answers.js').Answer['tone']} tone */
export function signal(tone) {
  const notes = NOTES[tone];
  if (!notes || !audio) {
    return;
  }
  navigator.vibrate?.(notes.flatMap(([, ms]) => [ms, GAP_MS]));
  let start = audio.currentTime;
  for (const [frequency, ms] of notes) {
    const note = new OscillatorNode(audio, {frequency, type: tone === 'no' ? 'sawtooth' : 'square'});
    note.connect(new GainNode(audio, {gain: VOLUME})).connect(audio.destination);
    note.start(start);
    note.stop(start + ms / 1000);
    start += (ms + GAP_MS) / 1000;
  }
}
