// The form that adds an event with all its pools and products.

import {CURRENCY} from '../common/currency.js';
import {h} from '../common/elements.js';
import {counted, listed, quantity, saleTime} from '../common/format.js';
import {wholeNumber} from '../common/numbers.js';
import {ZONE_PHRASE} from '../common/zone.js';
import {forEach} from '../common/api.js';
import {now} from './dates.js';
import {group, NOT_ALLOWED, TimeField} from './edit.js';
import {eventIn, UNCAPPED} from './event-plan.js';
import {AMOUNT, money} from './money.js';
import {actionLink, Choice, empty, Field, Submit, table, Title, userText} from './parts.js';
import {pastOf} from './review.js';
import {reviewing} from './save.js';
import {Mistake} from './settings.js';
import {kept, linkTo, show, showAndFocus} from './view.js';

const MAX_EVENINGS = 31;
const MAX_KINDS = 10;
const MAX_PLACES = 1_000_000;
const PRICE = CURRENCY ? `Price in ${CURRENCY}` : 'Price';

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('./event-plan.js').EventPlan} EventPlan
 */

/** @param {import('./event-plan.js').NewPool} pool */
const rulesOf = ({limit, queue, opens_at: opens, closes_at: closes}) => [
  opens && `opens ${saleTime(Date.parse(opens))}`, closes && `closes ${saleTime(Date.parse(closes))}`, limit && `${counted(limit, 'place')} for each customer`, queue && 'queue',
].filter(Boolean).join(', ');

/** @param {EventPlan} plan */
const preview = ({pools, products}) => [
  table('New pools', [
    {title: 'Pool', cell: ({name}) => userText(name)},
    {title: 'Purpose', cell: (pool) => [pool.purpose, h('p', {class: 'note'}, rulesOf(pool))]},
    {title: 'Places', number: true, cell: (pool) => quantity(pool.quantity)},
  ], pools),
  table('New products', [
    {title: 'Product', cell: (product) => [userText(product.name), product.quantity !== UNCAPPED && h('p', {class: 'note'}, `At most ${quantity(product.quantity)}`)]},
    {title: 'Each takes', cell: ({uses}) => h('span', {class: 'note'}, `${quantity(uses[0].quantity)} of ${listed(uses.map(({name}) => `“${name}”`))}`)},
    {title: 'Price', number: true, cell: ({price}) => money(price.toFixed(2))},
  ], products),
];

/** @param {HTMLFormElement} form gives its plan, or else what is still wrong */
function planOf(form) {
  const fields = [...form.querySelectorAll('input')];
  const values = /** @type {Values} */ (Object.fromEntries(new FormData(form)));
  if (fields.some(({validity, dataset, value}) => validity.valueMissing || validity.patternMismatch || (dataset.max && !/^\d*$/.test(value.trim())))) {
    return undefined;
  }
  try {
    return eventIn(values, now());
  } catch (error) {
    if (error instanceof Mistake) {
      return error;
    }
    throw error;
  }
}

/** @type {(values: Values) => Promise<import('./save.js').Reviewed>} */
async function review(values) {
  const {name, pools, products, changes, hasGuests} = eventIn(values, now());
  // Adding a retired name would bring back its old stock and its sales.
  await forEach(changes, async (change) => {
    const past = await pastOf(change.action === 'add' ? 'product' : 'pool', change.name);
    if (past) {
      throw new Mistake('name', `“${change.name}” ${past === 'retired' ? 'was used before' : 'exists already'}. If this is another event, please choose another name.`);
    }
  });
  const opens = pools.find((pool) => pool.opens_at)?.opens_at;
  const made = `${counted(pools.length, 'pool')} and ${counted(products.length, 'product')}`;
  return {
    changes, then: linkTo(''), what: `the new event “${name}”`, done: `The event “${name}” is added, with ${made}. The page of each evening has the link to its door.`,
    effects: [
      `The store gets ${made}, all or none. Their names cannot be changed later.`,
      opens && Date.parse(opens) > now() ? `The sale opens on ${saleTime(Date.parse(opens))}.` : 'The sale opens now.',
      ...hasGuests ? ['Guest tickets cost nothing, and have no opening, limit or queue. Your shop must not offer them.'] : [],
    ],
  };
}

/** @param {{user: import('../common/api.js').Access}} props */
function Form({user}) {
  const state = kept('event', () => ({evenings: 1, kinds: 1, typed: /** @type {Values} */ ({}), plan: /** @type {EventPlan | Mistake | undefined} */ (undefined)}));
  const {typed, plan} = state;
  const {save, busy, problem, question} = reviewing(user, review, {title: 'Add this event?', yes: 'Add it now'});
  /** @param {{target: HTMLInputElement, currentTarget: HTMLFormElement}} event */
  const onInput = ({target, currentTarget}) => {
    typed[target.name] = target.value;
    state.plan = planOf(currentTarget);
    show();
  };
  /** @type {(rows: 'evenings' | 'kinds', most: number, field: string, text: string) => unknown} */
  const more = (rows, most, field, text) =>
    state[rows] < most && h('button', {type: 'button', class: 'quiet', onClick: () => showAndFocus(`#${field}-${state[rows]++}`)}, text);

  return [h('form', {class: 'card form event', onInput},
    group('Event', '', h(Field, {label: 'Name', name: 'name', required: true, pattern: '.*\\S.*', hint: 'Such as Hamlet. The name of each ticket begins with it.'})),
    group('Evenings', `The name of an evening is printed on its tickets, so give it the date, as in “Fri 6 March”. The places for guests are a part of all places. Times are in ${ZONE_PHRASE}.`,
      Array.from({length: state.evenings}, (_, i) => h('div', {class: 'row'},
        h(Field, {label: `Evening ${i + 1}`, name: `evening-${i}`, required: i === 0}),
        h(TimeField, {label: 'Its sale closes', name: `closes-${i}`, first: {}, typed}),
        h(Field, {label: 'All places', name: `places-${i}`, ...wholeNumber(1, MAX_PLACES), required: i === 0}),
        h(Field, {label: 'For guests', name: `guests-${i}`, ...wholeNumber(0, MAX_PLACES)}))),
      more('evenings', MAX_EVENINGS, 'evening', 'One more evening')),
    group('Kinds of ticket', 'Each kind, such as Adult, is sold for each evening. A family ticket can take several places.',
      Array.from({length: state.kinds}, (_, i) => h('div', {class: 'row'},
        h(Field, {label: `Kind ${i + 1}`, name: `kind-${i}`, required: i === 0}),
        h(Field, {label: PRICE, name: `price-${i}`, ...AMOUNT, required: i === 0}),
        h(Field, {label: 'Places it takes', name: `takes-${i}`, ...wholeNumber(1, MAX_PLACES), placeholder: '1'}))),
      more('kinds', MAX_KINDS, 'kind', 'One more kind')),
    group('Pass', 'A pass takes one place of every evening.',
      h(Field, {label: 'Price of a pass', name: 'pass-price', ...AMOUNT, hint: 'Leave it empty for no pass.'}),
      h(Field, {label: 'Most passes', name: 'passes', ...wholeNumber(1, MAX_PLACES), hint: 'Leave it empty to sell them while places are free.'})),
    group('Sale', 'These rules hold for all evenings together.',
      h(TimeField, {label: 'Opens', name: 'opens_at', first: {}, typed, hint: 'Leave it empty to open at once.'}),
      h(Field, {label: 'Limit for each customer', name: 'limit', ...wholeNumber(1, MAX_PLACES), hint: 'In places. A pass counts as one.'}),
      h(Choice, {label: 'Buyers can wait in a queue', hint: 'All who come before the opening get their places by a draw.', name: 'queue'})),
    h('section', {class: 'preview', 'aria-labelledby': 'preview'},
      h('h2', {id: 'preview'}, 'What the store will get'),
      !plan ? empty('Fill in the name, an evening and a kind of ticket.') : plan instanceof Mistake ? empty(`The form is not complete. ${plan.message}`) : preview(plan)),
    h('div', {class: 'actions'}, h(Submit, {onValues: save, disabled: busy}, 'Add the event'), actionLink(linkTo(''), 'Cancel')),
    problem),
  question];
}

/** @param {import('./office.js').ViewProps} props */
export const AddEvent = ({user, mayChange}) => [h(Title, {title: 'Add an event'}), mayChange ? h(Form, {user}) : empty(NOT_ALLOWED)];
