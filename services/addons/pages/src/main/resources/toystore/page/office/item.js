// One evening, product or pool, with its figures and its rules. Only those who may change pools read about them.

import {availability, sizeOf} from '../common/availability.js';
import {h} from '../common/elements.js';
import {counted, isUnlimited, quantity, saleTime} from '../common/format.js';
import {storeNow} from '../common/requests.js';
import {eveningsOf, isEvening, labelOf, periodOf, unitOf, wordsOf} from '../common/season.js';
import {ZONE} from '../common/zone.js';
import {dayName} from './dates.js';
import {doorLinks} from './doors.js';
import {obstacles} from './effects.js';
import {eveningState, guestNote} from './evenings.js';
import {readItem, readPools} from './items.js';
import {live} from './live.js';
import {money} from './money.js';
import {actionLink, facts, loaded, nameLink, tiles, Title, userText} from './parts.js';
import {isGuest, titleOf} from './show.js';
import {gauge, liveLists, productTable, stateOf, waitingIn} from './stock.js';
import {liveNet} from './takings.js';
import {linkTo} from './view.js';

/**
 * @typedef {'product' | 'pool'} Kind
 * @typedef {import('./settings.js').Item} Item
 * @typedef {Map<string, import('../common/api.js').Pool>} Pools
 */

/** @param {Kind | 'evening'} kind */
export const whyMissing = (kind) => ({404: `There is no ${kind} with this name.`, 410: `This ${kind} is no longer sold. Its orders stay valid.`});

/** @type {(ms: number, cause?: unknown) => unknown} */
const time = (ms, cause) => Number.isFinite(ms) && [`${saleTime(ms)} (${ZONE})`, cause];

/** @type {(item: Item, now: import('../common/availability.js').Availability, more: [string, unknown, unknown?], free?: string) => unknown} */
const figures = (item, now, more, free) => tiles([
  ['Sold', quantity(item.sold)], ['Reserved', quantity(item.reserved), 'not paid yet'], ['Free', quantity(item.quantity), free],
  ['Waiting', waitingIn(now), now.queue ? 'in the whole queue' : 'no queue'], more,
]);

/** @type {(item: Item, pools: Pools, mayChange: boolean, pairs: [string, unknown][]) => unknown} */
const rules = (item, pools, mayChange, pairs) => [
  mayChange && obstacles(item, pools).map((text) => h('p', {class: 'caution'}, text)),
  h('section', {class: 'card', 'aria-label': 'Rules'}, gauge(item), facts(pairs)),
];

/** @type {(product: Item, pools: Pools, mayChange: boolean) => unknown} */
function productDetails(product, pools, mayChange) {
  const {name, limit, uses = []} = product;
  const [now, net, evenings] = [availability(product, pools), liveNet([name]), eveningsOf(product, pools)];
  /** @type {(word: string, pool: string) => unknown} */
  const named = (word, pool) => mayChange && pool !== name && [word, nameLink('pool', pool, labelOf(pools.get(pool) ?? {name: pool}, pools))];
  const limits = [
    ...limit ? [quantity(limit)] : [],
    ...[...pools.values()].filter((pool) => pool.limit).map((pool) => [counted(pool.limit, evenings.length > 0 ? 'seat' : unitOf(pool)), named(' of ', pool.name)]),
  ];
  return [figures(product, now, ['Net revenue', net.of(name), net.from && `since ${dayName(net.from)}`]), rules(product, pools, mayChange, [
    ['Status', stateOf(product, now)],
    ['Price', money(String(product.price))],
    ['Valid on', evenings.length > 0 && evenings.map((hall) => h('p', {}, nameLink('pool', hall.name, wordsOf(hall).beginning), hall.called_off && ' (called off)'))],
    ['Each takes', mayChange && uses.length > 0 && uses.map((use, i) => [i > 0 && ', ', quantity(use.quantity), named(' of ', use.name)])],
    ['Own stock', mayChange && uses.length > 0 && `${isUnlimited(Number(product.own_quantity)) ? 'Unlimited' : `${quantity(product.own_quantity)} free`}, as far as its pools allow`],
    ['When sold out', product.restock === 'auto' ? 'Refills itself' : 'Stays sold out'],
    ['Limit', limits.length ? [limits.map((one, i) => [i > 0 && ' and ', one]), ' for each customer'] : 'None'],
    ['Opens', time(now.opensMs, named(', with ', now.opener.name))], ['Closes', time(now.closesMs, named(', with ', now.closer.name))],
  ])];
}

/** @type {(lists: import('./stock.js').LiveLists, data: import('./items.js').Lists, mayChange: boolean) => unknown} */
function poolDetails(lists, {pools: {rows: [pool]}, products: {rows}, used}, mayChange) {
  // An evening's queue, limit and opening are those of the pools that all its tickets take.
  const tickets = isEvening(pool) ? rows.filter((row) => !isGuest(row)) : [];
  const uses = tickets[0]?.uses?.filter(({name}) => tickets.every((ticket) => ticket.uses?.some((use) => use.name === name)));
  const now = availability({...pool, uses}, used);
  const limit = pool.limit || uses?.map(({name}) => used.get(name)?.limit).find(Boolean);
  return [
    figures(pool, now, [`All ${unitOf(pool)}s`, quantity(sizeOf(pool))], guestNote(pool, rows)),
    rules(pool, used, mayChange, [
      ['Status', isEvening(pool) || pool.called_off ? eveningState(pool, rows) : stateOf(pool)],
      ['Pace', Boolean(now.queue?.pace) && `At most ${counted(now.queue?.pace, 'turn')} in a minute`],
      ['Limit', limit ? `${counted(limit, unitOf(pool))} for each customer` : 'None'], ['Opens', time(now.opensMs)], ['Closes', time(now.closesMs)],
    ]),
    h('section', {class: 'card', 'aria-labelledby': 'users'}, h('h2', {id: 'users'}, isEvening(pool) ? 'Tickets' : 'Products'),
      productTable(lists, `Nothing sells these ${unitOf(pool)}s yet.`, isEvening(pool) ? titleOf : (row) => labelOf(row, used))),
  ];
}

/** @param {string} name */
async function readProduct(name) {
  const product = await readItem('product', name);
  return {product, used: await readPools([product])};
}

/** @param {import('./office.js').ViewProps & {kind: Kind}} props */
export function Item({kind, query: {name = ''}, mayChange}) {
  const lists = kind === 'pool' ? liveLists({pool: name}) : undefined;
  const one = lists ? {} : live(`product ${name}`, () => readProduct(name));
  const item = lists?.data?.pools.rows[0] ?? one.data?.product;
  const {show, ...words} = item ? wordsOf(item, (lists ?? one).data?.used) : {show: 'Details'};
  return [
    h(Title, {title: userText(show), note: h('strong', {}, userText(Object.values(words).filter(Boolean).join(' · ')))}, item && [
      isEvening(item) && item.state !== 'closed' && periodOf(item, storeNow()) !== 'past' && actionLink(linkTo('sell', {evening: name}), 'Sell'),
      actionLink(linkTo('door', {[kind]: name}), 'Door list'),
      doorLinks(name),
      item.reserved > 0 && actionLink(linkTo('reservations', {[kind]: name}), 'Reservations'),
      mayChange && actionLink(isEvening(item) ? linkTo('show', {evening: name}) : linkTo(`change-${kind}`, {name}), 'Change'),
      mayChange && lists && actionLink(linkTo('call-off', {pool: name}), 'Call off'),
    ]),
    lists ? loaded(lists, (data) => poolDetails(lists, data, mayChange), whyMissing(mayChange ? kind : 'evening'))
      : loaded(one, ({product, used}) => productDetails(product, used, mayChange), whyMissing(kind)),
    mayChange && item && isEvening(item) && h('p', {}, h('a', {href: linkTo('change-pool', {name})}, 'Change only the pool of this evening')),
  ];
}
