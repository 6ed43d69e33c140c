// The views of an exchange: the form that begins it, and the page that says how far it has come.

import {announce, Button} from '../common/controls.js';
import {h} from '../common/elements.js';
import {countdown, listed, quantity} from '../common/format.js';
import {cancelledUnits, readAccount} from './account.js';
import {allowsAmounts, liveOptions, whyNot} from './amounts.js';
import {basket, sumLine} from './basket.js';
import {paymentOf} from './counter.js';
import {moment} from './dates.js';
import {creditFor, releaseOf, repaymentOf, reservationOf} from './exchange-state.js';
import {live} from './live.js';
import {money} from './money.js';
import {paperTickets} from './paper.js';
import {actionLink, empty, facts, loaded, orderLink, Submit, tiles, Title, userText} from './parts.js';
import {asking} from './question.js';
import {usedChoice} from './refund.js';
import {countExchanges, exchangeCustomer, readTask} from './unfinished.js';
import {ticketsNamed, unpacked} from './units.js';
import {linkTo} from './view.js';
import {isWriting, write, writeSteps} from './writes.js';

/**
 * @typedef {import('../common/api.js').Access} Access
 * @typedef {import('./exchange-state.js').Exchange} Exchange
 */

const ARCHIVED = 'The old order is archived, so its tickets can no longer be exchanged.';

/** @type {(difference: bigint) => [string, bigint]} */
const balance = (difference) => (difference < 0n ? ['To return', -difference] : ['To collect', difference]);

/** @param {bigint} difference */
const settlement = (difference) => (difference === 0n ? 'There is nothing to collect or to return.'
  : difference > 0n ? `Collect ${money(difference)} from the buyer.` : `Return ${money(-difference)} to the buyer yourself: the shop pays nothing.`);

/** @param {{name: string, quantity: number}[]} lines */
const inShort = (lines) => listed(lines.map((line) => `${quantity(line.quantity)} × “${line.name}”`));

/** @param {{account: import('./account.js').Account, units: number[], user: Access}} props */
function Form({account, units, user}) {
  const {order} = account;
  const credit = creditFor(account, units.length);
  const count = live('exchanges', countExchanges).data;
  const {ask, question} = asking('exchange');
  const old = `${ticketsNamed(units)} of order ${order.number}`;
  /** @type {(contents: import('./basket.js').Contents, used: boolean) => void} */
  const review = (contents, used) => {
    const difference = contents.total - credit;
    const reservation = reservationOf({order: order.number, units, credit, used}, contents, exchangeCustomer(Number(count) + 1));
    if (!reservation) {
      announce('These are too many scattered tickets for one exchange. Please exchange them in parts.', true);
      return;
    }
    ask({
      title: `Exchange ${old}?`, yes: 'Exchange now',
      effects: [`The buyer gets ${inShort(contents.lines)}.`, 'The old tickets stop working, and go back on sale.', h('strong', {}, settlement(difference)), 'This cannot be undone.'],
      onYes: () => write({
        ...reservation, opens: 'exchange', order: {number: order.number, placedAt: order.placed_at},
        what: `the exchange of ${old}`, done: `The exchange is finished. ${settlement(difference)}`,
      }, user),
    });
  };
  return [basket((contents) => [
    sumLine('New tickets', contents.total), sumLine('Credit for the old ones', credit), contents.lines.length > 0 && sumLine(...balance(contents.total - credit)),
    paymentOf(order) === 'free' && h('p', {class: 'note'}, 'The old tickets were free, so they give no credit. To swap them for free tickets, refund them, and then choose Free under Sell.'),
    usedChoice(),
    h('div', {class: 'actions'}, h(Submit, {
      onValues: (/** @type {import('./parts.js').Values} */ {used}) => review(contents, Boolean(used)),
      disabled: contents.lines.length === 0 || count === undefined || isWriting(),
    }, 'Review the exchange')),
  ]), question];
}

/** @param {import('./office.js').ViewProps} props */
export function NewExchange({query: {number = '', units: ranges = ''}, user}) {
  const units = unpacked(ranges);
  const missing = 'There are no such tickets.';
  if (!/^\d{1,15}$/.test(number) || units.length === 0) {
    return [h(Title, {title: 'Exchange'}), empty(missing)];
  }
  const account = live(`account ${number}`, () => readAccount(Number(number)));
  const options = liveOptions();
  return [
    h(Title, {title: `Exchange ${ticketsNamed(units)} of order ${number}`, note: account.data && ['Choose what the buyer gets instead of ', userText(account.data.order.name), '.']},
      actionLink(linkTo('order', {number}), 'Back to the order')),
    loaded(account, (data) => loaded(options, ({amounts}) => {
      const gone = cancelledUnits(data);
      // This exchange cancels the tickets itself, just before its own page appears.
      const cancelled = isWriting() ? [] : units.filter((unit) => gone.has(unit));
      return !amounts ? whyNot('Exchanges') : units.some((unit) => unit > data.order.quantity) ? empty(missing)
        : cancelled.length > 0 ? h('p', {class: 'caution'}, `Somebody has cancelled ${ticketsNamed(cancelled)}. Please go back to the order.`)
          : h(Form, {account: data, units, user});
    }), {404: missing, 410: ARCHIVED}),
  ];
}

/** @type {(checkout: import('../common/api.js').Checkout, exchange: Exchange) => string} */
function story({state, expires_in: seconds}, {stage, credit, settled}) {
  const held = state === 'confirmed' ? 'The new tickets are bought.' : `The new tickets are reserved for ${countdown(seconds ?? 0)}.`;
  const ended = state === 'expired' ? 'The reservation of the new tickets has expired.' : 'The reservation of the new tickets was given up.';
  const when = settled?.time ? ` on ${moment(settled.time)}${settled.by ? ` by “${settled.by}”` : ''}` : '';
  return {
    begun: `This exchange is not finished. ${held} The old ones are still valid. Finish it only if their buyer still wants it.`,
    blocked: `This exchange cannot be finished, because an old ticket was cancelled in another way. ${held}`,
    halfway: `This exchange is not finished. The old tickets are cancelled. ${held}`,
    owed: `The buyer is owed ${money(credit)}. The old tickets are cancelled. ${ended}`,
    finished: `This exchange was finished${when}.`,
    repaid: `${ended} The old tickets are cancelled, and ${settled ? `${money(credit)} was refunded${when}` : 'nothing is owed for them'}.`,
    dropped: `${ended} This exchange has not changed the old order.`,
  }[stage];
}

/** @param {{checkout: import('../common/api.js').Checkout, exchange: Exchange, user: Access}} props */
function Progress({checkout, exchange, user}) {
  const {id} = checkout;
  const {stage, steps, credit, difference} = exchange;
  const {ask, question} = asking('exchange');
  const old = `${ticketsNamed(exchange.units)} of order ${exchange.order}`;
  const off = isWriting() || !allowsAmounts();
  const finish = () => ask({
    title: `Finish the exchange of ${old}?`, yes: 'Finish it now',
    effects: [`The buyer gets ${inShort(checkout.lines)}${stage === 'owed' ? ', if they are still free' : ''}.`, h('strong', {}, settlement(difference)), 'This cannot be undone.'],
    onYes: () => writeSteps(steps, {checkout: id, what: `the exchange of ${old}`, done: `The exchange is finished. ${settlement(difference)}`}, user),
  });
  const giveUp = () => write({...releaseOf(id), what: 'the release of the new tickets', done: 'The new tickets are no longer reserved.'}, user);
  /** @param {boolean} payBack */
  const repay = (payBack) => {
    const how = payBack ? `Pay back ${money(credit)} with your payment provider, unless your shop does that itself.` : `Hand over ${money(credit)} yourself: the shop pays nothing.`;
    ask({
      title: `Refund ${money(credit)} for ${old}?`, yes: `Refund ${money(credit)}`, effects: ['The buyer gets no new tickets.', how, 'This cannot be undone.'],
      onYes: () => writeSteps(repaymentOf(id, exchange, payBack), {checkout: id, what: `the refund for ${old}`, done: `The refund is recorded. ${how}`}, user),
    });
  };
  const buttons = [
    steps.length > 0 && h(Button, {onPress: finish, disabled: off}, stage === 'owed' ? 'Try the new tickets again' : 'Finish the exchange'),
    checkout.state === 'reserved' && h(Button, {class: 'quiet', onPress: giveUp, disabled: isWriting()}, 'Give up the new tickets'),
    ...stage === 'owed' ? [
      h(Button, {class: 'quiet', onPress: () => repay(true), disabled: off}, 'Refund through the shop'),
      h(Button, {class: 'quiet', onPress: () => repay(false), disabled: off}, 'Refund at the counter'),
    ] : [],
  ];
  const open = buttons.some(Boolean);
  return [h('div', {class: `task ${open ? 'caution' : ''}`},
    h('p', {}, story(checkout, exchange)), open && [h('div', {class: 'actions'}, buttons), whyNot('Exchanges')]), question];
}

/** @param {import('./office.js').ViewProps} props */
export function ExchangeView({query: {id = ''}, user}) {
  const missing = 'There is no such exchange.';
  return [
    h(Title, {title: 'Exchange'}),
    loaded(live(`task ${id}`, () => readTask(id)), ({checkout, exchange, old}) => {
      if (!exchange) {
        return empty(missing);
      }
      const [label, amount] = exchange.stage === 'owed' ? ['Owed', exchange.credit] : balance(exchange.difference);
      return [
        h(Progress, {checkout, exchange, user}),
        !['blocked', 'dropped', 'repaid'].includes(exchange.stage) && tiles([
          ['New tickets', money(checkout.total)], ['Credit for the old ones', money(exchange.credit)],
          exchange.stage === 'finished' ? ['Difference', money(amount), exchange.difference < 0n ? 'for the buyer' : 'from the buyer'] : [label, money(amount)],
        ]),
        h('section', {class: 'card swap', 'aria-label': 'Details'}, facts([
          ['Old', [userText(old?.name), `, ${ticketsNamed(exchange.units)} of order `, orderLink(exchange.order)]],
          ['New', checkout.lines.map((line) => h('p', {}, `${quantity(line.quantity)} × `, userText(line.name),
            line.order_number !== undefined && [', order ', orderLink(line.order_number)]))],
        ])),
        checkout.state === 'confirmed' && paperTickets(`/checkouts/${id}`),
      ];
    }, {404: missing, 410: ARCHIVED}),
  ];
}
