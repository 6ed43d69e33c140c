import assert from 'node:assert/strict';
import {test} from 'node:test';
import {account, load} from './page.js';

const {exchangeOf, paymentOf} = await load('office/account');
const {isUnsettled, saleOf, writeOffs} = await load('office/counter');
const {refundInstruction} = await load('office/instructions');
const {wishIn} = await load('office/refund-plan');

const FREE = {
  state: 'confirmed', reference: 'counter:free',
  lines: [{order_number: 41, proof: 'of 41', quantity: 3, unit_price: '30.00'}, {order_number: 42, quantity: 1, unit_price: '0.00'}],
};
const LOWERED = {...account({}, {amount: '50.00'}), tickets: ['13.33', '13.33', '13.34'].map((value, i) => ({unit: i + 1, state: 'valid', value, shop_took: value, staff_took: '0.00', admissions: []}))};

const sent = (...form) => JSON.parse(JSON.stringify(wishIn(...form).body));

test('A sale is one request, with the total that the seller has seen', () => {
  const lines = [{name: 'Adult', quantity: 2}];
  assert.deepEqual(saleOf({lines, total: 6010n}, 'card', 'c').body, {lines, customer: 'c', paid_by: 'card', reference: 'counter:card', expected_total: '60.10', confirm: true});
  assert.deepEqual(['counter:cash:till 2', 'counter:cashew', undefined].map((reference) => paymentOf({reference})), ['cash', undefined, undefined]);
});

test('A free ticket nets to zero once, and nobody is paid', () => {
  assert.deepEqual(writeOffs(FREE).map(({path, body}) => [path, body]),
    [['/orders/41/cancellations', {quantity: 0, amount: '90.00', pay_back: false, reason: 'free ticket', once: 'free'}]]);
  assert.equal(writeOffs(FREE, [account({}, {units: [3], amount: '30.00'})])[0].body.amount, '60.00');
  assert.deepEqual([writeOffs(FREE)[0].proof, writeOffs(FREE, [account({})])[0].proof], ['of 41', 'of 41']);
  assert.deepEqual(writeOffs(FREE, [account({}, {amount: '90.00'})]), []);
  assert.deepEqual([writeOffs({...FREE, reference: 'counter:cash'}), writeOffs({...FREE, state: 'reserved'})], [[], []]);
});

test('A refund names the amount that the seller has seen, and the refunds that the order had', () => {
  assert.deepEqual(sent({restock: 'yes', payment: 'cash', reason: 'returned'}, [1, 3], LOWERED),
    {quantity: 2, units: [1, 3], restock: true, reason: 'returned', if_unused: true, once: 'office:1', amount: '26.67', pay_back: false, paid_by: 'cash'});
  assert.deepEqual(sent({units: '0', amount: '7,5', restock: 'yes'}, [], account()),
    {quantity: 0, restock: false, if_unused: false, once: 'office:0', amount: '7.50'});
  assert.throws(() => sent({units: '1', amount: '90.01'}, [], account()), /only 90.00 left/);
  assert.throws(() => sent({units: '0', amount: ''}, [], account()), {field: 'amount'});
});

test('A refund takes the values from the store, and guesses none', () => {
  assert.equal(sent({units: '1'}, [], LOWERED).amount, '13.34');
  assert.deepEqual(sent({units: '1'}, [], LOWERED).units, [3]);
  assert.equal(sent({units: '2'}, [], account()).amount, '60.00');
  assert.throws(() => sent({units: '1'}, [], account({}, {amount: '50.00'})), /enter the amount/);
});

test('A refund returns what was paid, and says who pays which part', () => {
  const upgraded = (label, staff) => ({
    ...account({paid_by: label}), exchanged: true,
    tickets: [1, 2, 3].map((unit) => ({unit, state: 'valid', value: '30.00', shop_took: '20.00', staff_took: staff, admissions: []})),
  });
  const told = (values, order) => refundInstruction(wishIn({units: '1', payment: '', ...values}, [], order));

  assert.match(told({}, upgraded('cash', '10.00')), /^The shop pays back 20.00, and the counter 10.00\./);
  assert.match(told({amount: '9'}, upgraded('cash', '10.00')), /^The shop pays back its share of 9.00/);
  assert.equal(told({payment: 'cash'}, upgraded('cash', '10.00')), 'Return 30.00 in cash.');
  assert.equal(told({}, upgraded('free', '0.00')), 'The shop pays back 20.00. Hand out nothing.');
  assert.equal(told({payment: 'cash'}, upgraded('free', '0.00')), 'Return 20.00 in cash.');
  assert.throws(() => told({amount: '30'}, upgraded('free', '0.00')), /has paid only 20.00/);
});

test('Tickets whose difference was waived are no free sale to write off', () => {
  assert.deepEqual([false, true].map((exchanged) => isUnsettled({...account({paid_by: 'free'}), exchanged})), [true, false]);
  assert.deepEqual(writeOffs({...FREE, exchange_of: 7}), []);
});

test('An amount above the value of its tickets is pointed out', () => {
  const exceeded = (amount, units) => wishIn({units: '0', amount}, units, LOWERED).value;
  assert.deepEqual([exceeded('13.34', [1]), exceeded('13.33', [1]), exceeded('', [1]), exceeded('20', [])], [1333n, undefined, undefined, undefined]);
});

test('An exchange names the order that it replaces, also in a reference of release 1.2.0', () => {
  assert.deepEqual([{exchange_of: 0}, {reference: 'exchange:41:1-2:60.00'}, {reference: 'counter:cash'}, {}].map(exchangeOf), [0, 41, undefined, undefined]);
});
