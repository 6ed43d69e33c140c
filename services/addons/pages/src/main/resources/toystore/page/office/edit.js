// The form that adds or changes a product or pool.

import {CURRENCY} from '../common/currency.js';
import {h} from '../common/elements.js';
import {isUnlimited, listed, quantity} from '../common/format.js';
import {wholeNumber} from '../common/numbers.js';
import {labelOf} from '../common/season.js';
import {momentsAt, offsetName, ZONE_PHRASE} from '../common/zone.js';
import {cancelLink, discards, drafting} from './draft.js';
import {whyMissing} from './item.js';
import {readItem} from './items.js';
import {eveningLabel, productLabel} from './labels.js';
import {live, liveAt, ONCE} from './live.js';
import {EXAMPLE, priceField, typable} from './money.js';
import {Choice, empty, Field, loaded, REASON, Submit, Title} from './parts.js';
import {saving} from './save.js';
import {differing, settingsOf, valuesOf, WORDS} from './settings.js';
import {MAX_POOLS, ownSize} from './show.js';
import {kept, linkTo, showAndFocus} from './view.js';
import {isWriting} from './writes.js';

const SUGGESTED_POOLS = 100;
const MAX_UNITS = 1_000_000_000;
const MAX_EACH = 1_000_000;
const MAX_PACE = 1_000_000;
const UNLIMITED_MEANS = {product: 'It sells what its pools have.', pool: 'It only has a limit, times and a queue, and admits nobody.'};

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('./office.js').ViewProps & {kind: import('./item.js').Kind}} Props
 */

/** @type {(legend: string, note: string, ...fields: unknown[]) => unknown} */
export const group = (legend, note, ...fields) => h('fieldset', {}, h('legend', {}, legend), note && h('p', {class: 'note'}, note), h('div', {class: 'fields'}, ...fields));

/** @param {number} most gives the attributes of a field for a text, which a browser would cut without a word if it had `maxLength` */
export const text = (most) => ({pattern: `(?=.*\\S).{1,${most}}`, title: `1 to ${most} characters`});

/** @param {Values} first */
function poolFields(first) {
  const rows = kept(`pools ${discards()}`, () => ({count: Math.max(1, Object.keys(first).filter((field) => field.startsWith('pool-')).length)}));
  /** @type {import('../common/api.js').Pool[]} */
  const pools = liveAt('/pools', {limit: SUGGESTED_POOLS}, ONCE).data ?? [];
  const byName = new Map(pools.map((pool) => [pool.name, pool]));
  return group('Pools', 'Each unit of this product can also take units from pools. Leave the name empty for none. Earlier sales stay as they are.',
    h('datalist', {id: 'pools'}, pools.map((pool) => h('option', {value: pool.name, label: labelOf(pool, byName)}))),
    Array.from({length: rows.count}, (_, i) => [
      h(Field, {label: `Pool ${i + 1}`, name: `pool-${i}`, list: 'pools', defaultValue: first[`pool-${i}`]}),
      h(Field, {label: `Units taken from pool ${i + 1}`, name: `takes-${i}`, ...wholeNumber(1, MAX_EACH), required: true, defaultValue: first[`takes-${i}`] ?? '1'}),
    ]),
    rows.count < MAX_POOLS && h('button', {type: 'button', class: 'quiet', onClick: () => showAndFocus(`#pool-${rows.count++}`)}, 'One more pool'));
}

/**
 * A field for a time, and a choice if the clocks show that time twice.
 *
 * @param {{label: string, name: string, hint?: string, required?: boolean, first: Values, typed: Values}} props
 */
export function TimeField({label, name, hint, required, first, typed}) {
  const candidates = momentsAt(typed[name]);
  const options = candidates.map((ms, i) => [String(ms), `${i ? 'After' : 'Before'} they go back (${offsetName(ms)})`]);
  return h('div', {class: 'time'},
    h(Field, {label, name, hint, required, type: 'datetime-local', max: '9999-12-30T00:00', step: /:.*:/.test(first[name]) ? 1 : undefined, defaultValue: first[name]}),
    candidates.length > 1 && h(Field, {
      key: typed[name], label: 'The clocks show this time twice', name: `${name}-which`, options: [['', 'Please choose'], ...options], defaultValue: first[`${name}-which`],
    }));
}

/**
 * The fields keep what the user has seen and typed. So this says what others have changed.
 *
 * @param {import('./settings.js').Settings} first
 * @param {import('./settings.js').Settings} present
 */
function news(first, present) {
  const changes = differing(first, present).map((field) => `the ${WORDS[field][0]} to ${WORDS[field][1](present)}`);
  return h('div', {role: 'status', class: changes.length ? 'caution' : 'hidden'},
    changes.length > 0 && `Since you opened this form, somebody has changed ${listed(changes)}. That stays, unless you change it too.`);
}

/**
 * @param {Props} props
 * @param {import('./settings.js').Item | undefined} item as it is now, or undefined for a new one
 */
function form(props, item) {
  const {kind} = props;
  const isProduct = kind === 'product';
  const isCounted = !isUnlimited(ownSize(item));
  const present = settingsOf(item ?? {});
  const {draft: {settings, size, typed}, opened: first, onInput} = drafting(() => ({settings: present, size: ownSize(item), typed: valuesOf(present)}));
  // A colleague may have added the very units that were typed here.
  const overtaken = kept(`overtaken ${discards()}`, () => Boolean(first.units) && size !== ownSize(item));
  const {save, busy, problem, question} = saving(props, item?.name, settings);

  return [h('form', {class: 'card form', onInput},
    group(isProduct ? 'Product' : 'Pool', '',
      !item && h(Field, {label: 'Name', name: 'name', required: true, ...text(64), defaultValue: first.name, hint: 'It cannot be changed later.'}),
      h(Field, {label: 'Title (optional)', name: 'title', ...text(200), defaultValue: first.title, hint: 'People read it in place of the name.'}),
      h(Field, {label: 'Show or line of goods (optional)', name: 'group', ...text(100), defaultValue: first.group}),
      !isProduct && h(TimeField, {label: 'Begins (optional)', name: 'starts_at', first, typed, hint: 'It makes the pool an evening. Unless you type a close, its sale closes 24 hours later.'}),
      !isProduct && h(Choice, {label: 'No door admits here', name: 'doorless', defaultChecked: Boolean(first.doorless)}),
      isProduct && h(Field, {
        label: CURRENCY ? `Price in ${CURRENCY}` : 'Price', name: 'price', required: true, defaultValue: first.price,
        ...priceField(item && typable(settings.price)), hint: item ? 'Reservations keep their price.' : `Such as ${EXAMPLE}`,
      })),
    group('Stock', !item ? '' : isCounted ? `${item.uses?.length ? 'Apart from its pools, it' : 'It'} has ${quantity(item.own_quantity ?? item.quantity)} free. Sales go on while you type, and no change takes sold or reserved units.`
      : `It is unlimited. ${UNLIMITED_MEANS[kind]}`,
      item ? isCounted && [
        h(Field, {label: 'Add or remove', name: 'direction', options: [['add', 'Add units'], ['remove', 'Remove units']], defaultValue: first.direction}),
        h(Field, {
          label: 'Number of units', name: 'units', ...wholeNumber(0, MAX_UNITS), defaultValue: overtaken ? '' : first.units,
          hint: overtaken ? `You had typed ${first.units}, but units were added or removed since then.` : undefined,
        }),
        h(Field, {...REASON, defaultValue: first.reason}),
      ] : [
        h(Field, {label: isProduct ? 'Units for sale' : 'Units', name: 'quantity', ...wholeNumber(0, MAX_UNITS), required: !typed.unlimited, defaultValue: first.quantity}),
        h(Choice, {label: 'Unlimited', hint: UNLIMITED_MEANS[kind], name: 'unlimited', defaultChecked: Boolean(first.unlimited)}),
      ],
      h(Field, {label: 'Limit for each customer', name: 'limit', ...wholeNumber(1, MAX_UNITS), defaultValue: first.limit, hint: 'Leave it empty for no limit.'}),
      isProduct && h(Choice, {label: 'Refill when sold out', hint: 'Not for tickets: the store would never sell out.', name: 'refills', defaultChecked: Boolean(first.refills)})),
    group('Sale times', `In ${ZONE_PHRASE}. Leave a time empty for none.`,
      h(TimeField, {label: 'Opens', name: 'opens_at', first, typed}),
      h(TimeField, {label: 'Closes', name: 'closes_at', first, typed, hint: isProduct ? undefined : 'The close also ends the queue.'})),
    isProduct ? poolFields(first) : group('Queue', '',
      h(Choice, {label: 'Buyers can wait in a queue', hint: 'Before the opening, and when no unit is free. Switching it off sends away all who wait.', name: 'queue', defaultChecked: Boolean(first.queue)}),
      h(Field, {label: 'Most turns in a minute', name: 'pace', ...wholeNumber(1, MAX_PACE), defaultValue: first.pace, hint: 'Leave it empty for no limit.'})),
    h('div', {class: 'actions'},
      h(Submit, {onValues: save, disabled: busy}, item ? 'Save changes' : `Add the ${kind}`),
      cancelLink(item ? linkTo(kind, {name: item.name}) : linkTo(''))),
    problem,
    news(settings, isWriting() ? settings : present)),
  question];
}

export const NOT_ALLOWED = 'To add or change shows and products, you need a sign-in with the role “operate”.';

/** @param {Props} props */
export const Add = (props) => [h(Title, {title: `Add a ${props.kind}`}), props.mayChange ? form(props, undefined) : empty(NOT_ALLOWED)];

/** @param {Props} props */
export function Change(props) {
  const {kind, query: {name = ''}, mayChange} = props;
  return [
    h(Title, {title: ['Change ', kind === 'pool' ? eveningLabel(name) : productLabel(name)]}),
    mayChange ? loaded(live(`form ${kind} ${name}`, () => readItem(kind, name)), (item) => form(props, item), whyMissing(kind)) : empty(NOT_ALLOWED),
  ];
}
