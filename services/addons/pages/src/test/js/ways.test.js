import assert from 'node:assert/strict';
import {test} from 'node:test';
import {account, load} from './page.js';

const {readAccount, waysOf} = await load('office/account');
const {refundInstruction} = await load('office/instructions');
const {wishIn} = await load('office/refund-plan');
const {BOTH, shareOf, wayBack} = await load('office/ways');

const line = (number, quantity, price) => ({order_number: number, quantity, unit_price: price});

/** Two cash tickets at 30.00 became order 2 with 17.00 by card. One of those became order 3 with 10.00 in cash. */
function store(refundsOf2, payoutsOf2 = []) {
  const answers = {
    '/checkouts/1': {id: '1', paid_by: 'cash', total: '60.00', lines: [line(1, 2, '30.00')]},
    '/checkouts/2': {id: '2', paid_by: 'card', total: '77.00', lines: [line(2, 2, '38.50')], exchange_of: 1},
    '/checkouts/3': {id: '3', paid_by: 'cash', total: '48.50', lines: [line(3, 1, '48.50')], exchange_of: 2},
    '/orders/1/cancellations': [{amount: '60.00', exchanged_for: '2'}],
    '/orders/2/cancellations': refundsOf2, '/orders/2/payouts': {payouts: payoutsOf2}, '/orders/3/cancellations': [],
  };
  globalThis.fetch = async (url) => {
    const [path, number] = String(url).match(/\/(?:orders|checkouts)\/(\d)[^?]*/);
    return Response.json({data: answers[path] ?? (path.endsWith('tickets') ? [] : {number: Number(number), checkout: number, cancelled: 0, paid_by: 'card'})});
  };
}

const left = async (number) => waysOf(await readAccount(number));
const at = (second, refund) => ({time: `2030-01-01T00:00:0${second}Z`, ...refund});

test('No amount is proposed in a way that has taken less', () => {
  const ways = {card: 850n, cash: 3000n};
  assert.deepEqual([850n, 851n, 3850n, 3851n].map((amount) => wayBack(ways, amount)), ['card', BOTH, BOTH, null]);
  assert.equal(wayBack({card: -1000n, cash: 3000n}, 2000n), 'cash');
  assert.deepEqual(['cash', 'card', 'voucher', undefined].map((label) => wayBack(waysOf(account({paid_by: label})), 100n)), ['cash', 'card', null, null]);
  assert.equal(wayBack(waysOf(undefined), 100n), null);
});

test('A refund goes to the card first, and its request has the parts of its instruction', () => {
  const refund = (amount) => wishIn({units: '0', amount, payment: BOTH}, [], {...account({paid_by: 'card'}), ways: {card: 850n, cash: 3000n}});
  assert.deepEqual(['8.50', '38.50'].map(refund).map((wish) => [wish.body.paid_by, wish.body.by_card, refundInstruction(wish)]),
    [['card', undefined, 'Return 8.50 by card.'], ['cash', '8.50', 'Return 8.50 by card and 30.00 in cash.']]);
});

test('Money that was paid back, or went into another exchange, is not proposed again', async () => {
  store([]);
  assert.deepEqual(await left(2), {card: 1700n, cash: 6000n});
  store([at(1, {amount: '20.00', paid_by: BOTH}), at(2, {amount: '5.00', paid_by: 'cash'})]);
  assert.deepEqual(await left(2), {card: 0n, cash: 5200n});
  store([at(1, {amount: '2.00', paid_by: 'owed'}), at(3, {amount: '38.50', exchanged_for: '3'})], [at(2, {amount: '2.00', paid_by: 'card'})]);
  assert.deepEqual([await left(2), await left(3)], [{card: 0n, cash: 3650n}, {card: 1500n, cash: 3350n}]);
});

test('What an exchange has returned by card stays with neither order', async () => {
  store([at(1, {number: 1, amount: '21.50', exchanged_for: '3'}), at(1, {number: 2, part_of: 1, amount: '17.00', paid_by: 'card'})]);
  assert.deepEqual([await left(2), await left(3)], [{card: 0n, cash: 3850n}, {card: 0n, cash: 4850n}]);
});

test('The orders of one exchange share its payments to the cent', () => {
  const shares = [0n, 1000n, 2000n].map((from) => shareOf({card: 1000n, cash: 2000n}, from, from + 1000n, 3000n));
  assert.deepEqual(shares, [{card: 333n, cash: 667n}, {card: 333n, cash: 667n}, {card: 334n, cash: 666n}]);
});
