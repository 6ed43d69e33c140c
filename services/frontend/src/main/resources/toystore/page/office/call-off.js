// The view that calls a pool off: a choice for each product, what will happen, and the progress.

import {announce, Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {counted, listed, quantity, sentence} from '../common/format.js';
import {readRefunds, refundWith, ticketsLeft} from './account.js';
import {liveOptions, whyNot} from './amounts.js';
import {Failure, forEach, readPage} from '../common/api.js';
import {earlierChoice, isComplete, labelOf, planOf, refundsAgain, usualChoice} from './call-off-plan.js';
import {callOff, forgetWish, readPool, readReservations, runOf, savedWish} from './call-off-run.js';
import {csvButtons, saveCsv} from './csv.js';
import {readPlaces} from './doors.js';
import {beginList, isWhole} from './guests.js';
import {live} from './live.js';
import {AMOUNT, cents, money} from './money.js';
import {actionLink, empty, loaded, paged, progress, Submit, table, tiles, Title, userText} from './parts.js';
import {asking} from './question.js';
import {nameIn} from './settings.js';
import {kept, linkTo, show} from './view.js';

const PAGE = 50;
const ORDERS_IN_A_STEP = 100;
const ACTIONS = [['', 'Please choose'], ['cancel', 'Cancel the tickets'], ['amount', 'Refund an amount'], ['keep', 'Leave as they are']];

/**
 * @typedef {import('./account.js').Account} Account
 * @typedef {import('./call-off-plan.js').Choice} Choice
 * @typedef {{name: string, price?: string, places: string[], accounts: Account[]}} Product
 * @typedef {object} Survey what a call-off finds
 * @property {import('../common/api.js').Pool | undefined} pool undefined if it is retired
 * @property {string} label
 * @property {boolean} isPlace
 * @property {Map<string, Product>} products
 * @property {number} reservations
 * @property {import('./guests.js').GuestList} list how far the orders are read
 */

/** @type {(name: string) => Promise<Survey>} */
async function beginSurvey(name) {
  if (!crypto.subtle) {
    throw new Failure(400, {message: 'a call-off needs this page over HTTPS, or on the computer of the store. “toyctl pool call-off” does the same'});
  }
  const pool = await readPool(name);
  const {products, places} = await readPlaces();
  const users = products.filter(({uses = []}) => uses.some((use) => use.name === name));
  return {
    pool, label: await labelOf(name), isPlace: places.some((place) => place.name === name), list: await beginList({pool: name}),
    reservations: (await readReservations(users.map((user) => user.name))).length,
    products: new Map(users.map((user) => [user.name,
      {name: user.name, price: user.price, places: places.filter((place) => place.products.includes(user.name)).map((place) => place.name), accounts: []}])),
  };
}

/** @type {(name: string, before: Survey | undefined) => Promise<Survey>} reads one step */
async function readSurvey(name, before) {
  const survey = before ?? await beginSurvey(name);
  const {list, products} = survey;
  if (isWhole(list)) {
    return survey;
  }
  const {data, next} = await readPage('/reports/orders', {pool: name, after: list.after, limit: ORDERS_IN_A_STEP});
  /** @type {Account[]} */
  const accounts = [];
  await forEach(data, async (/** @type {import('../common/api.js').Order} */ order) => accounts.push({order, refunds: await readRefunds(order.number)}));
  for (const account of accounts) {
    const product = products.get(account.order.name) ?? {name: account.order.name, places: [], accounts: []};
    products.set(product.name, product);
    product.accounts.push(account);
  }
  list.after = next === undefined ? list.last : Number(next);
  return survey;
}

/** @param {import('./call-off-plan.js').Part} part */
const inShort = ({orders, tickets}) => `${counted(tickets, 'ticket')} in ${counted(orders, 'order')}`;

/** @type {(name: string, survey: Survey, form: import('./csv.js').Form) => void} */
function save(name, {products, label}, form) {
  const accounts = [...products.values()].flatMap((product) => product.accounts).sort((a, b) => a.order.number - b.order.number);
  saveCsv(`refunds of the call-off ${name}`, [
    ['order', 'product', 'customer', 'reference', 'cancelled', 'refunded'],
    ...accounts.flatMap((account) => {
      const [{order}, made] = [account, refundWith(account, label)];
      return made ? [[order.number, order.name, order.customer, order.reference, made.quantity, cents(made.amount)]] : [];
    }),
  ], form);
}

/** @type {(product: Product, choice: Choice, amounts: boolean, choose: (choice: Choice) => void) => unknown} */
const chooser = ({name}, choice, amounts, choose) => h('div', {class: 'chooser'},
  h('select', {
    'aria-label': `Choice for ${name}`, value: choice.action,
    onChange: (/** @type {{target: {value: Choice['action']}}} */ {target}) => choose({...choice, action: target.value}),
  }, ACTIONS.filter(([value]) => (value === 'amount' ? amounts : value !== '' || choice.action === '')).map(([value, text]) => h('option', {value}, text))),
  choice.action === 'amount' && h('input', {
    ...AMOUNT, required: true, 'aria-label': `Amount for each ticket of ${name}`, placeholder: 'For each', value: choice.each,
    onInput: (/** @type {{target: HTMLInputElement}} */ {target}) => choose({...choice, each: target.value}),
  }),
  choice.action === 'amount' && h('span', {class: 'note'}, 'for each ticket'));

/** @param {{name: string, survey: Survey, amounts: boolean, user: import('../common/api.js').Access, mayChange: boolean}} props */
function Choices({name, survey, amounts, user, mayChange}) {
  const {pool, label, reservations, list: {gap}} = survey;
  const chosen = kept('chosen', () => new Map(savedWish(name)?.choices));
  const products = [...survey.products.values()];
  const earlier = new Map(products.map((product) => [product.name, earlierChoice(product.accounts, label)]));
  const choices = new Map(products.map((product) => {
    // The store does not know that an earlier run has left a product as it is.
    const perhapsKept = [...earlier.values()].some(Boolean) && product.accounts.some((account) => ticketsLeft(account) > 0);
    const choice = chosen.get(product.name) ?? earlier.get(product.name) ?? usualChoice(perhapsKept ? undefined : product.price, product.places, name, amounts);
    return [product.name, /** @type {Choice} */ (choice.action === 'amount' && !amounts ? {action: '', each: ''} : choice)];
  }));
  const choiceOf = (/** @type {string} */ product) => /** @type {Choice} */ (choices.get(product));
  const {open, due, done, byHand} = planOf(products.flatMap(({accounts}) => accounts), choiceOf, label);
  const sells = Boolean(pool && pool.state !== 'closed');
  const undecided = products.filter((product) => !isComplete(choiceOf(product.name)));
  const finished = !sells && reservations === 0 && due.orders === 0 && (open.orders === 0 || undecided.length === 0);
  const {ask, question} = asking('call-off');

  /** @type {(action: string) => string[]} */
  const namesWith = (action) => products.filter((product) => choiceOf(product.name).action === action).map((product) => product.name);
  /** @type {(names: string[]) => string} */
  const some = (names) => (names.length > 5 ? counted(names.length, 'product') : listed(names.map((one) => `“${one}”`)));
  const changed = products.map((product) => product.name).filter((product) => {
    const [was, is] = [earlier.get(product), choiceOf(product)];
    return was && (was.action !== is.action || (is.action === 'amount' && was.each !== is.each));
  });
  const again = products.filter((product) => refundsAgain(product.accounts, choiceOf(product.name), label)).map((product) => product.name);
  const passes = namesWith('cancel').filter((product) => Number(survey.products.get(product)?.places.length) > 1);
  const tooHigh = products.filter(({name: product, price}) => price && choiceOf(product).action === 'amount' && isComplete(choiceOf(product))
    && cents(choiceOf(product).each) > cents(price)).map((product) => product.name);
  const review = () => (undecided.length > 0
    ? announce(`Please choose what happens to ${some(undecided.map((product) => product.name))}. An amount must be above 0.`, true)
    : ask({
      title: ['Call off ', userText(name), '?'], yes: 'Call it off now', onYes: () => callOff({pool: name, label, choices: [...choices]}, user),
      effects: [
        sells && `The sale of all its products closes now${pool?.waiting ? `, and ${counted(pool.waiting, 'waiting checkout')} will end` : ''}.`,
        (sells || reservations > 0) && `Open reservations (now ${quantity(reservations)}) are released with all their lines, also those of unfinished exchanges.`,
        namesWith('cancel').length > 0 && `The tickets of ${some(namesWith('cancel'))} are cancelled, also used ones.`,
        passes.length > 0 && `The buyers of ${some(passes)} also lose their other evenings, where those places go back on sale.`,
        namesWith('amount').length > 0 && `The tickets of ${some(namesWith('amount'))} get an amount back, and stay valid.`,
        tooHigh.length > 0 && `The amount for ${some(tooHigh)} is more than the price. Nobody gets more than they paid.`,
        namesWith('keep').length > 0 && `The buyers of ${some(namesWith('keep'))} get nothing.`,
        changed.length > 0 && `An earlier run chose otherwise for ${some(changed)}. Its refunds stay as they are.`,
        again.length > 0 && `The call-off of another pool has already refunded orders of ${some(again)}. They get money again, which is correct only if that was another evening.`,
        [h('strong', {}, money(due.amount)), ` is refunded for ${inShort(due)}, and more if somebody buys before the close. The store moves no money itself.`],
        'This cannot be undone.',
      ].filter(Boolean),
    }));

  const [rows, pager] = paged('products', products, PAGE);
  return [
    finished && h('p', {class: 'outcome', 'data-kind': 'done', role: 'status'},
      `The pool is closed, and nothing is left to do. The call-off has refunded ${money(done.amount)} for ${inShort(done)}.`,
      open.orders > 0 && ` It gave nothing for ${inShort(open)}, which you chose to leave, or which had no money left.`),
    gap && h('p', {class: 'caution'}, `${gap} They get no refund.`),
    !sells && reservations === 0 && Boolean(pool?.reserved) && h('p', {class: 'caution'},
      `${counted(Number(pool?.reserved), 'place')} of this pool may still be reserved through a product that has left it. Choose Update later, to see whether they were bought.`),
    pool && !survey.isPlace && h('p', {class: 'caution'}, 'No door admits at this pool. To call off one evening with all its tickets, choose the pool of that evening.'),
    tiles([['Still to refund', money(due.amount), inShort(due)], ['Refunded so far', money(done.amount), inShort(done)], ['Open reservations', quantity(reservations)]]),
    byHand > 0n && h('p', {class: 'caution'}, `${money(byHand)} of these refunds is for tickets from the counter or from an exchange. Your shop may have no payment for them, so pay them back yourself. The CSV of the refunds names them.`),
    h('form', {class: 'card call-off', 'aria-labelledby': 'choices'},
      h('div', {class: 'panel-head'},
        h('h2', {id: 'choices'}, 'What happens to each product?'), done.orders > 0 && h('div', {class: 'actions'}, csvButtons((form) => save(name, survey, form)))),
      products.length === 0 ? empty('No product uses this pool.') : table('Choices', [
        {title: 'Product', cell: ({product}) => [userText(product.name), product.places.length > 1 && h('p', {class: 'note'}, `Valid at ${product.places.length} doors`)]},
        {title: 'Choice', cell: ({product}) => chooser(product, choiceOf(product.name), amounts, (choice) => chosen.set(product.name, choice) && show())},
        {title: 'Tickets to do', number: true, cell: ({plan}) => quantity(plan.open.tickets)},
        {title: 'To refund', number: true, cell: ({plan}) => money(plan.due.amount)},
        {title: 'Refunded', number: true, cell: ({plan}) => money(plan.done.amount)},
      ], rows.map((product) => ({product, plan: planOf(product.accounts, choiceOf, label)})), ({product}) => product.name),
      pager,
      whyNot('Refunds of an amount'),
      sells && !mayChange && h('p', {class: 'caution'}, 'To close the pool, you need a sign-in with the role “operate”. Once it is closed, you can do the rest.'),
      h('div', {class: 'actions'},
        h(Submit, {onValues: review, disabled: sells && !mayChange}, done.orders > 0 && finished ? 'Repeat the call-off' : 'Review the call-off'),
        savedWish(name) && h(Button, {class: 'quiet', onPress: () => [forgetWish(name), show()]}, 'Remove it from “Unfinished”'))),
    question,
  ];
}

/** @param {import('./office.js').ViewProps} props */
export function CallOff({query: {pool = ''}, user, mayChange}) {
  const name = nameIn(pool);
  const run = runOf(name);
  const readings = kept('readings', () => ({count: 0}));
  const update = () => {
    readings.count++;
    show();
  };
  const running = run && !run.ended;
  const options = liveOptions();
  const upgrading = options.data?.upgrading;
  // The orders are not read during a run, so they are read anew after it.
  const reading = !running && !upgrading && live(`call-off ${readings.count} ${name}`, (/** @type {Survey | undefined} */ before) => readSurvey(name, before),
    {pause: (tookMs, {list}) => (isWhole(list) ? Infinity : tookMs / 10)});
  return [
    h(Title, {title: ['Call off ', userText(name)], note: 'Anybody can repeat a call-off. No order is refunded twice.'},
      !running && h(Button, {class: 'quiet', onPress: update}, 'Update'), actionLink(linkTo('pool', {name}), 'Back to the pool')),
    run?.failure && h('p', {class: 'outcome', 'data-kind': 'refused', role: 'alert'},
      `The call-off has stopped before its end. ${sentence(run.failure.message)} The figures below show what is done. Please repeat it.`),
    upgrading && whyNot('Call-offs'),
    running && [
      progress(`${run.step}${run.of ? `: ${quantity(run.done)} of ${quantity(run.of)}` : ''}…`, run.done, run.of),
      h('p', {class: 'note'}, 'Please keep this tab open. If it closes, you or a colleague can continue on this page.'),
    ],
    reading && loaded(reading, (survey) => (isWhole(survey.list) ? loaded(options, ({amounts}) => h(Choices, {name, survey, amounts, user, mayChange}))
      : progress('Looking through the orders…', survey.list.after - survey.list.first + 1, survey.list.last - survey.list.first + 1)),
    {404: 'There is no pool with this name.', 410: 'Orders were archived while they were read. Please choose Update.'}),
  ];
}
