// Exchanges tickets with one request. The store refuses a difference that the cashier has not seen.

import {h} from '../common/elements.js';
import {listed, quantity} from '../common/format.js';
import {paidFor, readAccount, readTickets, valueOf, waysOf} from './account.js';
import {basket, sumLine} from './basket.js';
import {isUnsettled} from './counter.js';
import {instruction} from './instructions.js';
import {nounOf, productLabel, productText, ticketsIn} from './labels.js';
import {live} from './live.js';
import {decimal, least, money} from './money.js';
import {actionLink, empty, loaded, Submit, Title} from './parts.js';
import {choosePayment, chooseRepayment, paymentNote} from './payment.js';
import {asking} from './question.js';
import {usedChoice} from './refund.js';
import {unitsNamed, unpacked} from './units.js';
import {linkTo} from './view.js';
import {labelsFor} from './ways.js';
import {isWriting, write} from './writes.js';

/**
 * @param {{account: import('./account.js').Account, units: number[], value: bigint, paid: bigint, contents: import('./basket.js').Contents,
 *     user: import('../common/api.js').Access}} props
 */
function ExchangeDetails({account, units, value, paid, contents: {lines, total}, user}) {
  const {order} = account;
  const difference = total < value ? least(0n, total - paid) : total - value;
  const [chosen, payments] = difference < 0n ? chooseRepayment('Return it by', account, paid) : choosePayment('Payment', ['cash', 'card'], order.paid_by);
  const labels = labelsFor(waysOf(account), chosen, -difference);
  const [noun, newNoun] = [nounOf([order.name]), nounOf((lines.length > 0 ? lines : [order]).map(({name}) => name))];
  const old = `${unitsNamed(units, noun)} of order ${order.number}`;
  const told = instruction(difference, labels);
  /** @param {import('./parts.js').Values} values */
  const review = ({used}) => asking('exchange').ask({
    title: `Exchange ${old}?`, yes: 'Exchange now',
    effects: [
      `The buyer gets ${listed(lines.map((line) => `${quantity(line.quantity)} × “${productText(line.name)}”`))}.`, `The codes of the old ${noun}s stop working.`,
      ...used && newNoun === 'ticket' ? [h('strong', {}, 'A new ticket gets in again, even if the old one was used. If the guest is inside, scan the new ticket at the door now.')] : [],
      h('strong', {}, told), 'This cannot be undone.',
    ],
    onYes: () => write({
      path: `/orders/${order.number}/exchanges`, body: {units, lines, expected_difference: decimal(difference), ...difference !== 0n && labels, if_unused: !used},
      proof: order.proof, opens: 'sale', tickets: ticketsIn(lines), order: {number: order.number, placedAt: order.placed_at}, what: `the exchange of ${old}`, done: `The exchange is recorded. ${told}`,
    }, user),
  });
  return [
    sumLine(`New ${newNoun}s`, total), sumLine('Value of the old ones', value),
    lines.length > 0 && [difference < 0n ? sumLine('To return', -difference) : sumLine('To collect', difference), difference !== 0n && [paymentNote(account), payments]],
    paid < value && h('p', {class: 'note'}, `${money(value - paid)} of that value was free. It counts towards new ${newNoun}s, but is never returned.`),
    order.paid_by === 'free' && paid === 0n && h('p', {class: 'note'}, `The old ${noun}s were free. To exchange them for free ones, refund them, and then choose Free under Sell.`),
    usedChoice(noun),
    h('div', {class: 'actions'}, h(Submit, {onValues: review, disabled: lines.length === 0 || isWriting()}, 'Review the exchange')),
  ];
}

/** @param {import('./office.js').ViewProps} props */
export function NewExchange({query: {number = '', units: ranges = ''}, user}) {
  const units = unpacked(ranges);
  const missing = 'There is nothing to exchange at this address.';
  if (!/^\d{1,15}$/.test(number) || units.length === 0) {
    return [h(Title, {title: 'Exchange'}), empty(missing)];
  }
  const old = live(`exchange ${number} ${ranges}`, async () => {
    const account = await readAccount(Number(number));
    return {...account, tickets: await readTickets(account.order, units)};
  });
  const noun = nounOf(old.data ? [old.data.order.name] : []);
  return [
    h(Title, {title: `Exchange ${unitsNamed(units, noun)} of order ${number}`, note: old.data && ['Choose what the buyer gets instead of ', productLabel(old.data.order.name), '.']},
      actionLink(linkTo('order', {number}), 'Back to the order')),
    loaded(old, (account) => {
      const [value, paid] = [valueOf(account.tickets), paidFor(account.tickets)];
      // This exchange cancels the tickets itself, just before its own page appears.
      const obstacle = account.tickets.length < units.length ? missing
        : !isWriting() && account.tickets.some(({state}) => state !== 'valid') ? `One of these ${noun}s is cancelled. Please go back to the order.`
          : isUnsettled(account) && 'This free sale was interrupted. Please go back to the order, and finish it.';
      return obstacle ? h('p', {class: 'caution'}, obstacle)
        : [basket((contents) => h(ExchangeDetails, {account, units, value, paid, contents, user})), asking('exchange').question];
    }, {404: missing, 410: 'This order is archived, so it can no longer be exchanged.'}),
  ];
}
