// Finds the events that the box office of release 1.2.0 made, and describes them from their names:
// "Hamlet, Fri 6 March" with "…, public" and "…: Adult", "Hamlet, all evenings" and "Hamlet: Pass".

import {localTime} from './dates.js';
import {isUnplanned, ownSize, QUEUE} from './show.js';

const RUN = ', all evenings';
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const MONTH = `(?<month>${MONTHS.join('|')})[a-z]*\\.?`;
const DAY = '(?<day>\\d\\d?)(?:st|nd|rd|th|\\.)?';
const DATES = ['(?<year>\\d{4})-(?<month>\\d\\d)-(?<day>\\d\\d)', '(?<day>\\d\\d?)\\.(?<month>\\d\\d?)\\.(?<year>\\d{4})?',
  `${DAY} ${MONTH}(?:,? (?<year>\\d{4}))?`, `${MONTH} ${DAY}(?![\\d:])(?:,? (?<year>\\d{4}))?`].map((form) => new RegExp(`\\b${form}`, 'i'));
const ABOUT_TIME = /\d|\b(mon|tues?|wed(nes)?|thu(rs)?|fri|sat(ur)?|sun)(day)?\b/i;

/**
 * @typedef {import('./settings.js').Item} Item
 * @typedef {{title: string, halls: Item[]}} OldEvent
 */

/** @param {Item} product gives the name of its evening, if it has the form of such an event's ticket */
export const oldHallOf = ({name, uses = []}) => uses.find((use) => use.name.includes(', ') && name.startsWith(`${use.name}: `))?.name;

/** @type {(hall: Item, beginning: string, nowMs: number) => boolean} a call-off of that release left only this trace on its evening */
export const closedEarly = (hall, beginning, nowMs) => hall.state === 'closed' && !hall.called_off && Date.parse(beginning) > nowMs;

/** @type {(pools: Item[], products: Item[]) => OldEvent[]} */
export function oldEvents(pools, products) {
  /** @type {Map<string, Item[]>} */
  const events = new Map();
  const halls = new Set(products.map(oldHallOf));
  const untitled = new Set(products.filter(({title}) => !title).map(oldHallOf));
  for (const hall of pools.filter((pool) => (pool.starts_at ? untitled : halls).has(pool.name) && !pool.part_of)) {
    // Both the event and the evening can have commas. The pool of its rules, or its pass, tells where the event ends.
    const related = products.flatMap(({name, uses = []}) => (uses.some((use) => use.name === hall.name) ? [name, ...uses.map((use) => use.name)] : []));
    const words = hall.name.split(', ');
    const titles = words.slice(1).map((_, i) => words.slice(0, i + 1).join(', '));
    const title = titles.find((one) => related.includes(one + RUN) || related.includes(`${one}: Pass`))
      ?? titles.find((_, i) => ABOUT_TIME.test(words[i + 1])) ?? titles[titles.length - 1];
    events.set(title, [...events.get(title) ?? [], hall]);
  }
  return [...events].map(([title, own]) => ({title, halls: own}));
}

/**
 * @param {string} text such as "Fri 6 March, 7.30 pm". Without a year, the nearest one counts
 * @param {string | undefined} closes gives what the text lacks, if it was planned for the evening's day
 * @param {number} nowMs
 * @return {string} such as 2027-03-06T19:30, or nothing if there is no date
 */
export function beginningIn(text, closes, nowMs) {
  const nearMs = closes ? Date.parse(closes) : nowMs;
  const [closeDate, closeTime] = closes && !isUnplanned(closes) ? localTime(nearMs).split('T') : [];
  const two = (/** @type {string | number} */ n) => String(n).padStart(2, '0');
  const found = DATES.map((form) => text.match(form)).find(Boolean);
  const {year, month = '', day = ''} = found?.groups ?? {};
  const [date = closeDate] = [-1, 0, 1]
    .map((n) => `${year ?? new Date(nearMs).getUTCFullYear() + n}-${two(MONTHS.indexOf(month.toLowerCase()) + 1 || month)}-${two(day)}`)
    .filter((one) => Date.parse(one)).sort((a, b) => Math.abs(Date.parse(a) - nearMs) - Math.abs(Date.parse(b) - nearMs));
  const [, hour, minute = '00', half] = text.replace(found?.[0] ?? '', '').toLowerCase().match(/\b(\d\d?)(?=[:.]\d\d| ?[ap]m)(?:[:.](\d\d))? ?([ap]m)?/) ?? [];
  const time = hour ? `${two(half ? Number(hour) % 12 + (half === 'pm' ? 12 : 0) : hour)}:${minute}` : date === closeDate ? closeTime : '20:00';
  return date ? `${date}T${time}` : '';
}

/**
 * @param {OldEvent} event
 * @param {string} group its title from now on
 * @param {string[]} beginnings
 * @param {Item[]} items all pools and products
 * @return {object[][]} the evenings come last, so that the rest of an interrupted save is offered again
 */
export function descriptionOf({title, halls}, group, beginnings, items) {
  /** @type {(name: string, fields: object) => object[]} */
  const set = (name, fields) => items.filter((item) => item.name === name).map((item) => ({action: 'set', name, group, ...fields, ...item.title && {title: item.title}}));
  const run = items.find(({name}) => name === title + RUN);
  return [[
    ...set(title + RUN, {title: QUEUE.title, door: false}), ...set(`${title}: Pass`, {title: 'Pass'}),
    ...run && ownSize(run) < QUEUE.quantity / 2 ? [{action: 'adjust', name: run.name, quantity: QUEUE.quantity - ownSize(run)}] : [],
  ], ...halls.map(({name}, i) => {
    const note = name.slice(title.length + 2);
    return [
      ...set(name, {starts_at: beginnings[i], ...!ABOUT_TIME.test(note) && {title: note}}), ...set(`${name}, public`, {title: 'Public', part_of: name}),
      ...items.filter((item) => oldHallOf(item) === name).flatMap((ticket) =>
        set(ticket.name, {title: ticket.name.slice(name.length + 2), ...ticket.name === `${name}: Guest` && Number(ticket.price) === 0 && {listed: false}})),
    ];
  })];
}
