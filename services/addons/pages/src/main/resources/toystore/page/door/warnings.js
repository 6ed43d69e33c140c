// Decides when the door warns before it admits.

import {dateAndTime, dayAndTime, listed} from '../common/format.js';
import {awayMs, EVENING_MS, sectionOf} from '../common/doors.js';
import {isEvening, labelOf, startOf} from '../common/season.js';

/** @typedef {import('../common/doors.js').Door} Door */

/** Guests arrive within this time of the beginning. */
const ARRIVAL_MS = 3 * 3_600_000;
const MAX_NAMED = 3;

/** @param {string[]} names */
export const someOf = (names) => listed(names.length > MAX_NAMED ? [...names.slice(0, MAX_NAMED), `${names.length - MAX_NAMED} more`] : names);

/** @type {(door: Door, doors: Door[], nowMs: number, openForMs: number) => {word: string, detail: string, advice?: string}[]} the gravest comes first */
export function warningsOf(door, doors, nowMs, openForMs) {
  const section = sectionOf(door, nowMs);
  /** @param {Door} other */
  const isDue = (other) => isEvening(other) && !other.called_off && awayMs(other, nowMs) < ARRIVAL_MS;
  const used = new Set(door.products.flatMap(({uses = []}) => uses.map(({name}) => name)));
  // A pass is meant to get in at each of its evenings.
  const rivals = isEvening(door) || door.part_of ? [] : doors.filter(({name}) => name !== door.name && used.has(name));
  const evenings = door.door_for_all ? [] : rivals.filter(isEvening);
  const named = (/** @type {Door[]} */ others) => someOf(others.map((other) => `“${labelOf(other)}”`));
  const detail = isEvening(door) ? `This evening ${startOf(door) > nowMs ? 'begins' : 'began'} on ${dayAndTime(startOf(door))}`
    : door.closes_at ? `Its sale closed on ${dateAndTime(Date.parse(door.closes_at))}` : '';
  const advice = 'Tickets for another evening would be refused, and a pass would count for this one.';
  return [
    door.door === false && {word: 'No door here', detail: 'The store refuses every ticket here'},
    section === 'calledOff' && {word: 'Called off', detail: 'This evening does not take place', advice: 'Send its guests to the box office.'},
    section === 'past' && {word: 'Past evening', detail, advice},
    section === 'coming' && {word: 'Not tonight', detail, advice},
    section === 'tonight' && !isDue(door) && doors.some(isDue) && {word: 'Another show is on now', detail, advice},
    section === 'undated' && openForMs > EVENING_MS && {word: 'Still the right door?', detail: 'It was chosen more than 12 hours ago', advice},
    evenings.length > 0 && {word: 'Not an evening', detail: 'Tickets for an evening belong at its door', advice: `Choose ${named(evenings)}.`},
    rivals.length > 0 && evenings.length === 0 && {
      word: 'Several ways in', detail: 'All doors must choose the same',
      advice: `Until the box office describes this evening, a copy also gets in at ${named(rivals)}.`,
    },
  ].filter((warning) => warning !== false);
}
