// The form that adds or changes a product or pool.

import {announce} from '../controls.js';
import {CURRENCY} from '../currency.js';
import {h} from '../elements.js';
import {quantity} from '../format.js';
import {addition, differences, lastingEffects, Mistake, valuesOf} from './changes.js';
import {ZONE} from './dates.js';
import {liveItem, whyMissing} from './item.js';
import {liveAt, ONCE} from './live.js';
import {actionLink, Choice, empty, Field, loaded, Submit, Title, userText} from './parts.js';
import {Question} from './question.js';
import {kept, linkTo, show, showAndFocus} from './view.js';
import {isWriting, write} from './writes.js';

const MAX_POOLS = 8;
const SUGGESTED_POOLS = 100;
const UNITS = {type: 'number', inputMode: 'numeric', min: 0, max: 1_000_000_000};
const TIME = {type: 'datetime-local', max: '9999-12-30T00:00'};

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('./office.js').ViewProps & {kind: import('./item.js').Kind}} Props
 */

/** @type {(legend: string, note: string, ...fields: unknown[]) => unknown} */
const group = (legend, note, ...fields) => h('fieldset', {}, h('legend', {}, legend), note && h('p', {class: 'note'}, note), h('div', {class: 'fields'}, ...fields));

/** @param {Values} first */
function poolFields(first) {
  const rows = kept('pools', () => ({count: Math.max(1, Object.keys(first).filter((field) => field.startsWith('pool-')).length)}));
  /** @type {import('./api.js').Pool[]} */
  const pools = liveAt('/pools', {limit: SUGGESTED_POOLS}, ONCE).data ?? [];
  return group('Pools', 'Each unit can also take places from pools. Leave the name empty for none. Earlier sales stay as they are.',
    h('datalist', {id: 'pools'}, pools.map(({name}) => h('option', {value: name}))),
    Array.from({length: rows.count}, (_, i) => [
      h(Field, {label: `Pool ${i + 1}`, name: `pool-${i}`, list: 'pools', defaultValue: first[`pool-${i}`]}),
      h(Field, {label: `Places taken from pool ${i + 1}`, name: `takes-${i}`, ...UNITS, min: 1, required: true, defaultValue: first[`takes-${i}`] ?? '1'}),
    ]),
    rows.count < MAX_POOLS && h('button', {type: 'button', class: 'quiet', onClick: () => showAndFocus(`#pool-${rows.count++}`)}, 'One more pool'));
}

/**
 * @param {Props} props
 * @param {import('./changes.js').Item | undefined} item as it is now, or undefined for a new one
 */
function form({kind, user}, item) {
  const first = kept('first values', () => valuesOf(item ?? {}));
  const isProduct = kind === 'product';
  const state = kept('question', () => /** @type {{asked?: {effects: string[], onYes: () => void}}} */ ({}));
  /** @param {typeof state.asked} asked */
  const ask = (asked) => {
    state.asked = asked;
    show();
  };

  /** @type {(values: Values, element: HTMLFormElement) => void} */
  const save = (values, element) => {
    const name = item?.name ?? values.name.trim();
    try {
      const changes = item ? differences(name, first, values) : addition(kind, values);
      if (changes.length === 0) {
        announce('You have changed nothing yet.', true);
        return;
      }
      const send = () => write({
        path: '/product-changes', body: {user: user.name ?? 'box office', changes}, then: linkTo(kind, {name}),
        what: item ? `the change of “${name}”` : `the new ${kind} “${name}”`, done: item ? 'Your changes are saved.' : `The ${kind} is added.`,
      }, user);
      const effects = item ? lastingEffects(item, changes) : [];
      if (effects.length > 0) {
        ask({effects, onYes: send});
      } else {
        send();
      }
    } catch (error) {
      if (!(error instanceof Mistake)) {
        throw error;
      }
      const field = /** @type {HTMLInputElement} */ (element.querySelector(`[name=${error.field}]`));
      field.setCustomValidity(error.message);
      field.reportValidity();
      element.addEventListener('input', () => field.setCustomValidity(''), {once: true});
    }
  };

  return [h('form', {class: 'card form'},
    (!item || isProduct) && group(isProduct ? 'Product' : 'Pool', '',
      !item && h(Field, {label: 'Name', name: 'name', required: true, pattern: '(?=.*\\S).{1,64}', title: '1 to 64 characters', hint: 'It cannot be changed later.'}),
      isProduct && h(Field, {
        label: CURRENCY ? `Price in ${CURRENCY}` : 'Price', name: 'price', required: true, inputMode: 'decimal', defaultValue: first.price,
        pattern: ' *\\d{1,8}([.,]\\d{1,2})? *', title: 'A price such as 39.50', hint: item ? 'Reservations keep their price.' : 'Such as 39.50',
      })),
    group('Stock', item ? `${item.uses?.length ? 'Apart from its pools, it' : 'It'} has ${quantity(item.own_quantity ?? item.quantity)} free. Sales go on while you type, and no change takes sold or reserved units.` : '',
      item ? [
        h(Field, {label: 'Add or remove', name: 'direction', options: [['add', 'Add units'], ['remove', 'Remove units']]}),
        h(Field, {label: 'Number of units', name: 'units', ...UNITS}),
        h(Field, {label: 'Reason (optional)', name: 'reason', maxLength: 500}),
      ] : h(Field, {label: isProduct ? 'Units for sale' : 'Places', name: 'quantity', ...UNITS, required: true}),
      h(Field, {label: 'Limit for each customer', name: 'limit', ...UNITS, min: 1, defaultValue: first.limit, hint: 'Leave it empty for no limit.'}),
      isProduct && h(Choice, {label: 'Refill when sold out', hint: 'Not for tickets: the store would never sell out.', name: 'refills', defaultChecked: Boolean(first.refills)})),
    group('Sale times', `In your time zone, ${ZONE}. Leave a time empty for none.`,
      h(Field, {label: 'Opens', name: 'opens_at', ...TIME, defaultValue: first.opens_at}),
      h(Field, {label: 'Closes', name: 'closes_at', ...TIME, defaultValue: first.closes_at, hint: isProduct ? undefined : 'The close also ends the queue.'})),
    isProduct ? poolFields(first) : group('Queue', '',
      h(Choice, {label: 'Buyers can wait in a queue', hint: 'Before the opening, and when no place is free. Switching it off sends away all who wait.', name: 'queue', defaultChecked: Boolean(first.queue)}),
      h(Field, {label: 'Most turns in a minute', name: 'pace', ...UNITS, min: 1, max: 1_000_000, defaultValue: first.pace, hint: 'Leave it empty for no limit.'})),
    h('div', {class: 'actions'},
      h(Submit, {onValues: save, disabled: isWriting()}, item ? 'Save changes' : `Add the ${kind}`),
      actionLink(item ? linkTo(kind, {name: item.name}) : linkTo(''), 'Cancel'))),
  state.asked && h(Question, {title: 'Change the sale now?', yes: 'Change it now', ...state.asked, onClose: () => ask(undefined)})];
}

const NOT_ALLOWED = 'To add or change products and pools, you need a sign-in with the role “operate”.';

/** @param {Props} props */
export const Add = (props) => [h(Title, {title: `Add a ${props.kind}`}), props.mayChange ? form(props, undefined) : empty(NOT_ALLOWED)];

/** @param {Props} props */
export function Change(props) {
  const {kind, query: {name = ''}, mayChange} = props;
  return [
    h(Title, {title: ['Change ', userText(name)]}),
    mayChange ? loaded(liveItem(kind, name), (item) => form(props, item), whyMissing(kind)) : empty(NOT_ALLOWED),
  ];
}
