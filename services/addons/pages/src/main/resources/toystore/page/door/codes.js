// Normalizes the spelling of codes, and makes sure that the page sends a code only once while the camera sees it.

/** Longer than any code, so a text that is cut stays unknown. */
const MAX_LENGTH = 64;
/** A shaking hand or the focus hides a code for less than this. */
const GONE_MS = 1000;
/** A longer gap between two pictures counts only as this long, because the code may have stayed in front of the camera. */
const MAX_STEP_MS = 300;

/**
 * The spelling of TicketCode.java, so that the page recognizes a code however it was entered. The
 * store decides whether it is one.
 *
 * @param {string} text
 */
export const normalized = (text) => text.replace(/[\s\p{Pd}]/gu, '').replace(/[^!-~]/gu, '?').slice(0, MAX_LENGTH)
  .toUpperCase().replaceAll('O', '0').replace(/[IL]/g, '1');

/** @param {string} code */
export const inGroups = (code) => code.replace(/(.{4})(?=.)/g, '$1-');

/** The codes that were sent and are still before the camera. */
export class Sightings {
  /** @type {Map<string, number>} for how long each has not been seen */
  #absentMs = new Map();
  #lookedMs = -Infinity;

  /**
   * Call this for each picture of the camera, also while the page is busy.
   *
   * @param {string} code empty if the picture has none
   * @param {number} nowMs
   * @return {boolean} whether the code is still to be sent
   */
  look(code, nowMs) {
    const stepMs = Math.min(nowMs - this.#lookedMs, MAX_STEP_MS);
    this.#lookedMs = nowMs;
    for (const [known, beforeMs] of this.#absentMs) {
      const absentMs = known === code ? 0 : beforeMs + stepMs;
      if (absentMs < GONE_MS) {
        this.#absentMs.set(known, absentMs);
      } else {
        this.#absentMs.delete(known);
      }
    }
    return code !== '' && !this.#absentMs.has(code);
  }

  /** @param {string} code */
  sent(code) {
    this.#absentMs.set(code, 0);
  }
}
