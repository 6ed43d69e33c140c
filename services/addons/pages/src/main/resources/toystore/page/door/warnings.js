// Decides when the door warns before it admits.

import {dateAndTime, dayAndTime, listed} from '../common/format.js';
import {awayMs, EVENING_MS, sectionOf} from '../common/places.js';
import {isEvening, labelOf, startOf} from '../common/season.js';

/** @typedef {import('../common/places.js').Place} Place */

/** Guests arrive within this time of the beginning. */
const ARRIVAL_MS = 3 * 3_600_000;
const MAX_NAMED = 3;

/** @param {string[]} names */
export const someOf = (names) => listed(names.length > MAX_NAMED ? [...names.slice(0, MAX_NAMED), `${names.length - MAX_NAMED} more`] : names);

/** @type {(place: Place, places: Place[], nowMs: number, openForMs: number) => {word: string, detail: string, advice?: string}[]} the gravest comes first */
export function warningsOf(place, places, nowMs, openForMs) {
  const section = sectionOf(place, nowMs);
  /** @param {Place} other */
  const isDue = (other) => isEvening(other) && !other.called_off && awayMs(other, nowMs) < ARRIVAL_MS;
  const used = new Set(place.products.flatMap(({uses = []}) => uses.map(({name}) => name)));
  // A pass is meant to get in at each of its evenings.
  const rivals = isEvening(place) || place.part_of ? [] : places.filter(({name}) => name !== place.name && used.has(name));
  const evenings = place.door_for_all ? [] : rivals.filter(isEvening);
  const named = (/** @type {Place[]} */ doors) => someOf(doors.map((door) => `“${labelOf(door)}”`));
  const detail = isEvening(place) ? `This evening ${startOf(place) > nowMs ? 'begins' : 'began'} on ${dayAndTime(startOf(place))}`
    : place.closes_at ? `Its sale closed on ${dateAndTime(Date.parse(place.closes_at))}` : '';
  const advice = 'Tickets for another evening would be refused, and a pass would count for this one.';
  return [
    place.door === false && {word: 'No door here', detail: 'The store refuses every ticket here'},
    section === 'calledOff' && {word: 'Called off', detail: 'This evening does not take place', advice: 'Send its guests to the box office.'},
    section === 'past' && {word: 'Past evening', detail, advice},
    section === 'coming' && {word: 'Not tonight', detail, advice},
    section === 'tonight' && !isDue(place) && places.some(isDue) && {word: 'Another show is on now', detail, advice},
    section === 'undated' && openForMs > EVENING_MS && {word: 'Still the right door?', detail: 'It was chosen more than 12 hours ago', advice},
    evenings.length > 0 && {word: 'Not an evening', detail: 'Tickets for an evening belong at its door', advice: `Choose ${named(evenings)}.`},
    rivals.length > 0 && evenings.length === 0 && {
      word: 'Several ways in', detail: 'All doors must choose the same',
      advice: `Until the box office describes this evening, a copy also gets in at ${named(rivals)}.`,
    },
  ].filter((warning) => warning !== false);
}
