// How the store represents a show.
//
// Each evening is a pool, its hall. If it holds seats back for guests, a share has the public's
// seats, and every ticket takes that too, except a guest's. One unlimited pool carries the limit, the
// opening and the queue of all evenings, because a basket can wait in only one queue.

import {forEach, readAll} from '../common/api.js';
import {sizeOf} from '../common/availability.js';
import {counted, isUnlimited, listed} from '../common/format.js';
import {eveningsAmong, eveningsOf, labelOf, periodOf} from '../common/season.js';
import {readItem, readPools} from './items.js';
import {differing, settingsOf, WORDS} from './settings.js';

export const MAX_POOLS = 32;
/** The most seats in a field. Release 2.0.0 gave this own stock to a ticket that only its evening limits. */
export const MAX_SEATS = 1_000_000;
/** The title of the unlimited pool that has the rules of a whole show. */
export const QUEUE = 'Queue';
const MAX_NAMED = 5;

/**
 * @typedef {import('./settings.js').Item} Item
 * @typedef {object} Evening
 * @property {Item} hall
 * @property {Item} [open] the public's share
 * @property {Item[]} shares the others, such as a balcony
 * @property {Item} [guest]
 * @property {Item[]} tickets the other products of only this evening
 * @property {Item[]} passes
 * @typedef {{evenings: Evening[], queue?: Item, pass?: Item, pools: Map<string, Item>, products: Item[]}} Show
 * @typedef {{kind: import('./item.js').Kind, name: string, size: number, more: number}} Size what an item has before a save, and what that adds
 */

/** @type {(product: Item, pool: Item | undefined) => number} the seats that one ticket takes */
export const takes = ({uses}, pool) => uses?.find(({name}) => name === pool?.name)?.quantity ?? 0;

/** @param {Item} product */
export const isGuest = ({listed, price, uses}) => listed === false && Number(price) === 0 && uses?.length === 1;

/** @param {Item} item */
export const titleOf = ({title, name}) => title ?? name;

/** @param {Item | undefined} item */
export const ownSize = (item) => (item ? sizeOf({...item, quantity: item.own_quantity ?? item.quantity}) : 0);

/** @param {Item} item */
export const isUnsold = ({sold, reserved, held = 0}) => sold + reserved + held === 0;

/** @type {(evening: Evening, nowMs: number) => boolean} */
export const isComing = ({hall}, nowMs) => !hall.called_off && periodOf(hall, nowMs) !== 'past';

/** @type {(pass: Item, pools: Map<string, Item>) => boolean} whether a call-off or its own close has ended its sale. The close of an evening can still move */
export const hasEnded = ({uses = [], state, closes_at: closes}, pools) => uses.some(({name}) => pools.get(name)?.called_off) || Boolean(closes && state === 'closed');

/** @param {Item} share */
const isPublic = ({name, title, part_of: hall}) => title === 'Public' || name === `${hall}, public`;

/** @param {Evening} evening gives the seats that the public cannot buy */
export const heldBack = ({hall, open}) => (open ? ownSize(hall) - ownSize(open) : 0);

/** @param {Evening} evening may so far sell only its balcony, which then looks like the public's share */
const expectsGuests = ({open, guest}) => Boolean(open && (guest || isPublic(open)));

/** @type {(items: Item[], pools?: Map<string, Item>) => string} with `pools`, their titles and dates. The form of a product asks for names */
export const namesOf = (items, pools) =>
  listed([...items.slice(0, MAX_NAMED).map((item) => `“${pools ? labelOf(item, pools) : item.name}”`), ...items.length > MAX_NAMED ? [`${items.length - MAX_NAMED} more`] : []]);

/** @type {(halls: Item[], pools: Map<string, Item>, products: Item[]) => Show} */
export function showOf(halls, pools, products) {
  const passes = products.filter((product) => eveningsOf(product, pools).length > 1);
  const evenings = eveningsAmong(halls).map((hall) => {
    const users = products.filter((product) => takes(product, hall));
    const guest = users.find(isGuest);
    const tickets = users.filter((product) => product !== guest && !passes.includes(product));
    const shares = [...pools.values()].filter((pool) => pool.part_of === hall.name);
    const open = shares.find(isPublic) ?? shares.find((share) => tickets.every((ticket) => takes(ticket, share)));
    return {hall, open, shares: shares.filter((share) => share !== open), guest, tickets, passes: passes.filter((pass) => takes(pass, hall))};
  });
  const isOwn = (/** @type {Item} */ {group}) => halls.some((hall) => hall.group === group);
  const doorless = [...pools.values()].filter((pool) => pool.door === false && !pool.part_of && !pool.starts_at);
  const ordinary = evenings.flatMap(({open, tickets}) => tickets.filter((ticket) => !open || takes(ticket, open)));
  // A pool that only some tickets take, as for a presale, is meant to limit them.
  const common = doorless.filter((pool) => (isOwn(pool) && pool.title === QUEUE) || (ordinary.length > 0 && ordinary.every((ticket) => takes(ticket, pool))));
  const queue = common.find((pool) => pool.queue || pool.title === QUEUE) ?? common.find((pool) => pool.limit) ?? common[0];
  return {evenings, queue, pass: passes.find((pass) => isOwn(pass) && !hasEnded(pass, pools)), pools, products};
}

/**
 * @param {string | undefined} evening the name of any of its halls
 * @param {(string | undefined)[]} titles those that an interrupted save may have left on its parts
 */
export async function readShow(evening, titles = []) {
  const pools = evening ? [await readItem('pool', evening)] : [];
  /** @type {Item[]} */
  const products = [];
  for (const group of new Set([pools[0]?.group, ...titles].filter(Boolean))) {
    pools.push(...(await readAll('/pools', {group})).filter(({name}) => name !== evening));
    products.push(...await readAll('/products', {group, view: 'full'}));
  }
  await forEach(eveningsAmong(pools), async ({name}) => products.push(...await readAll('/products', {pool: name, view: 'full'})));
  const distinct = [...new Map(products.map((product) => [product.name, product])).values()];
  return showOf(pools, await readPools(distinct, pools), distinct);
}

/** @param {number} units become what a change says for them */
export const sentUnits = (units) => (isUnlimited(units) ? 'unlimited' : units);

/** @type {(item: Item, more: number) => {quantity: number | string, if_version?: number}} unlike an addition, a count fails if a colleague's came first */
export const countOf = (item, more) => ({quantity: sentUnits((item.own_quantity ?? item.quantity) + more), if_version: item.own_version ?? item.version});

/**
 * A sale changes the version too, but not the size. So a refused count may be renewed while the size is the same.
 *
 * @param {{action: string, name: string}[]} changes
 * @param {Size[]} sizes
 * @return {Promise<object[] | undefined>} undefined if a size has changed, or if the seats to remove are no longer free
 */
export async function recounted(changes, sizes, read = readItem) {
  const renewed = await Promise.all(changes.map(async (change) => {
    const planned = change.action === 'count' && sizes.find(({name}) => name === change.name);
    if (!planned) {
      return change;
    }
    const item = await read(planned.kind, planned.name);
    const count = countOf(item, planned.more);
    return ownSize(item) === planned.size && !(Number(count.quantity) < 0) ? {...change, ...count} : undefined;
  }));
  return renewed.every((change) => change !== undefined) ? renewed : undefined;
}

/** @param {string} closes is tested for the time of a call-off or of `pool close`, because people plan in whole minutes */
export const isUnplanned = (closes) => Date.parse(closes) % 60_000 > 0;

/**
 * @param {Item[]} tickets
 * @param {Map<string, Item>} pools
 * @param {Item} hall
 * @param {number} free the seats that the public should be able to buy
 * @return {string[]} a sentence about the pools and own stocks that have fewer, if any do
 */
export function bottlenecks(tickets, pools, hall, free) {
  const short = new Set(tickets.flatMap((ticket) => [
    ...Number(ticket.own_quantity) < Math.floor(free / takes(ticket, hall)) ? [ticket] : [],
    ...[...pools.values()].filter((pool) => takes(ticket, pool) && pool.name !== hall.name && !pool.starts_at
      && (pool.part_of ?? hall.name) === hall.name && pool.quantity < free),
  ]));
  const named = [...short].slice(0, MAX_NAMED).map((item) => `“${titleOf(item)}” (${item.own_quantity ?? item.quantity} free)`).join(', ');
  return named ? [`The new seats sell only as far as these allow, so you may have to add to them too: ${named}${short.size > MAX_NAMED ? ' and more' : ''}.`] : [];
}

/** @type {(pool: string, more: number, evenings: Evening[]) => string[]} a sentence if this change of only one pool takes seats from the guests */
export const fewerForGuests = (pool, more, evenings) => evenings.filter(expectsGuests).flatMap((evening) => {
  const lost = pool === evening.hall.name ? -more : pool === evening.open?.name ? more : 0;
  const held = heldBack(evening);
  return lost > 0 && held > 0 ? [`“${labelOf(evening.hall)}” then holds ${counted(Math.max(0, held - lost), 'seat')} back for guests in place of ${held}. `
    + 'To keep them, go back, and choose Change on the page of the evening.'] : [];
});

/**
 * @param {Show} show
 * @param {number} nowMs
 * @return {string[]} sentences about the limits, sale times and queues of the coming evenings that the form of a show has no field for
 */
export function otherRules({evenings, queue, pools}, nowMs) {
  const coming = evenings.filter((evening) => isComing(evening, nowMs));
  const halls = coming.map(({hall}) => hall);
  const products = [...new Set(coming.flatMap(({tickets, passes}) => [...tickets, ...passes]))];
  const used = [...pools.values()].filter((pool) => !pool.starts_at && products.some((product) => takes(product, pool)));
  const own = [...used, ...halls, ...products].flatMap((item) => {
    const settings = settingsOf(item);
    const hidden = item === queue ? ['closes_at'] : ['limit', 'queue', 'opens_at', ...halls.includes(item) ? [] : ['closes_at']];
    const words = differing(settingsOf({}), settings).filter((field) => hidden.includes(field)).map((field) => `${WORDS[field][0]} (${WORDS[field][1](settings)})`);
    return words.length ? [`${namesOf([item], pools)} has its own ${listed(words)}.`] : [];
  });
  const outside = queue ? products.filter((product) => !takes(product, queue)) : [];
  return [
    ...own.slice(0, MAX_NAMED), ...own.length > MAX_NAMED ? [`${counted(own.length - MAX_NAMED, 'more pool or ticket has', 'more pools or tickets have')} such rules.`] : [],
    ...outside.length ? [`The rules of the whole show do not hold for ${namesOf(outside, pools)}.`] : [],
  ];
}
