// Sends one scan or undo at a time until the store has decided, and holds the answer that is on the screen.

import {decided, undoQuestion, unknown, waiting} from './answers.js';
import {normalized, Sightings} from './codes.js';

const FIRST_PAUSE_MS = 300;
const MAX_PAUSE_MS = 3000;
/** After this time without a reply, the page says that it does not know. */
export const DOUBT_MS = 3000;
/** After this time the guest has gone, and a late green screen would be taken for the next one's. */
export const PATIENCE_MS = 120_000;
/** An admission leaves the screen by itself. It stays twice as long if there are people to count. */
export const SHOWN_MS = 1800;
/** Nobody presents a second ticket this soon after an answer. */
const ECHO_MS = 700;
const MAX_OPEN_KEYS = 500;

/**
 * @typedef {import('./answers.js').Answer} Answer
 * @typedef {import('./answers.js').Attempt} Attempt
 * @typedef {import('./answers.js').Reply} Reply
 * @typedef {{attempt: Attempt | null, openKeys: [string, string][], last: Answer | null}} Saved
 * @typedef {object} Surroundings
 * @property {(body: {code: string, at: string, undo?: true, admission?: string}, key: string) => Promise<Reply>} post never fails
 * @property {() => boolean} mayAdmit false until staff have answered a warning
 * @property {() => string} newKey
 * @property {() => number} storeNow
 * @property {(saved: Saved) => void} save keeps what a reload must not lose
 * @property {() => void} changed
 */

/** @param {Reply} reply */
const mayPass = ({status}) => status === 0 || status >= 500 || status === 408 || status === 429;

export class Gate {
  /** @type {Answer | null} null while the page waits for a code */
  answer = null;
  /** @type {Answer | null} the newest admission of this door, unless it is undone */
  last = null;
  /** Whether a scanner has sent another code before the store decided about this one. */
  skipped = false;

  #at;
  #around;
  #sightings = new Sightings();
  /** @type {Attempt | null} undecided, and still on the screen */
  #attempt = null;
  #asking = false;
  #decidedMs = 0;
  /** @type {Map<string, string>} the keys of undecided scans. With a new one, the guest's own scan could refuse the guest */
  #openKeys = new Map();
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /**
   * @param {string} at
   * @param {Surroundings} around
   */
  constructor(at, around) {
    this.#at = at;
    this.#around = around;
  }

  /** @param {Saved} saved what the page has kept before a reload */
  resume({attempt, openKeys, last}) {
    this.#openKeys = new Map(openKeys);
    this.last = last;
    if (last) {
      this.#sightings.sent(last.code);
    }
    if (attempt) {
      this.#send(attempt);
    }
  }

  /**
   * Handles one picture of the camera. Staff cannot aim while an answer covers the picture, so no code is sent until the answer has gone.
   *
   * @param {string} text empty if the picture has no code
   * @param {number} nowMs
   */
  see(text, nowMs) {
    if (this.#sightings.look(normalized(text), nowMs) && !this.answer) {
      this.scan(text);
    }
  }

  /** @param {string[]} readings what a person has typed, or each text that a scan can mean */
  scan(...readings) {
    const codes = readings.map(normalized).filter(Boolean);
    // Some scanners send a code twice. The gate ignores only a quick repeat of an admitted code, because a later one may be a copied ticket.
    if (codes.length === 0 || (this.answer && codes.includes(this.answer.code) && (this.#asking || (this.answer.tone === 'yes' && Date.now() - this.#decidedMs <= ECHO_MS)))) {
      return;
    }
    if (this.#asking) {
      this.skipped = true;
      this.#around.changed();
      return;
    }
    if (!this.#around.mayAdmit()) {
      this.clear();
      return;
    }
    this.#admit(codes);
  }

  /** @param {string[]} codes */
  #admit([code, ...others], skipped = false) {
    const openKey = this.#openKeys.get(code);
    const key = openKey ?? this.#around.newKey();
    this.#openKeys.set(code, key);
    this.#send({code, others, undo: false, key, sinceMs: Date.now(), setAside: openKey !== undefined}, skipped);
  }

  /** Asks whether to undo the admission on the screen, or else the last one. */
  askToUndo() {
    const admission = this.answer ?? this.last;
    if (admission?.ticket) {
      this.#show(undoQuestion(admission));
    }
  }

  undo() {
    if (this.answer?.actions.includes('undo')) {
      const admission = this.answer.ticket?.admissions.find(({at}) => at === this.#at)?.time;
      this.#send({code: this.answer.code, undo: true, admission, key: this.#around.newKey(), sinceMs: Date.now()});
    }
  }

  retry() {
    if (this.#attempt && !this.#asking) {
      this.#send({...this.#attempt, sinceMs: Date.now()});
    } else if (this.answer?.actions.includes('retry')) {
      this.scan(this.answer.code);
    }
  }

  /** Staff ask for the next guest. The camera sends the same code again only once it has left the picture. */
  next() {
    // During an undo, the ticket can leave the picture and return unseen. That must not admit it.
    if (this.answer?.tone === 'note') {
      this.#sightings.sent(this.answer.code);
    }
    this.clear();
  }

  /** Clears the screen. An undecided attempt is no longer repeated. */
  clear() {
    this.#attempt = null;
    this.#asking = false;
    this.skipped = false;
    this.#show(null);
  }

  /** @param {Attempt} attempt */
  async #send(attempt, skipped = false) {
    const {code, undo, admission, key, sinceMs} = attempt;
    this.#attempt = attempt;
    this.#asking = true;
    this.skipped = skipped;
    this.#sightings.sent(code);
    this.#show(waiting(attempt));
    this.#timer = setTimeout(() => this.#show(unknown(attempt, true)), DOUBT_MS);
    /** @type {Reply | undefined} */
    let reply;
    for (let pauseMs = FIRST_PAUSE_MS; Math.abs(Date.now() - sinceMs) < PATIENCE_MS; pauseMs *= 2) {
      reply = await this.#around.post({code, at: this.#at, ...undo && {undo, admission}}, key);
      if (this.#attempt !== attempt) {
        return;
      }
      const answer = decided(attempt, reply, this.#at, this.#around.storeNow());
      if (answer && attempt.others?.length && [404, 410].includes(reply.status)) {
        this.#openKeys.delete(code);
        this.#admit(attempt.others, this.skipped);
        return;
      }
      if (answer) {
        this.#finish(attempt, answer);
        return;
      }
      if (!mayPass(reply)) {
        break;
      }
      this.#show(unknown(attempt, true, reply));
      const restMs = Math.min(Math.max(pauseMs, reply.restMs ?? 0), MAX_PAUSE_MS);
      await new Promise((wake) => setTimeout(wake, restMs));
      if (this.#attempt !== attempt) {
        return;
      }
    }
    this.#asking = false;
    this.#show(unknown(attempt, false, reply));
  }

  /**
   * @param {Attempt} attempt
   * @param {Answer} answer
   */
  #finish({code, undo}, answer) {
    this.#attempt = null;
    this.#asking = false;
    this.#decidedMs = Date.now();
    this.#openKeys.delete(code);
    if (answer.tone === 'yes') {
      this.last = answer;
    } else if (undo && code === this.last?.code) {
      this.last = null;
    }
    this.#show(answer);
    if (answer.tone === 'yes' && !this.skipped) {
      this.#timer = setTimeout(() => this.clear(), (answer.ticket?.places ?? 1) > 1 ? 2 * SHOWN_MS : SHOWN_MS);
    }
  }

  /** @param {Answer | null} answer */
  #show(answer) {
    clearTimeout(this.#timer);
    this.answer = answer;
    this.#around.save({attempt: this.#attempt, openKeys: [...this.#openKeys].slice(-MAX_OPEN_KEYS), last: this.last});
    this.#around.changed();
  }
}
