import assert from 'node:assert/strict';
import {beforeEach, test} from 'node:test';
import {load} from './page.js';

const {keepNewReceipt, receipts} = await load('shop/customer');
const {forget} = await load('common/saved');

const NOON = Date.parse('2030-01-31T12:00:00Z');
const receipt = (id, time, number) => ({id, time, lines: [{name: 'Seat', quantity: 1, order_number: number}]});
const ids = () => receipts().map(({id}) => id);

/** Without `placedAt`, the store does not say when it placed the order, so the receipt keeps the time of the answer. */
function buy(bought, placedAt) {
  globalThis.fetch = async () => Response.json({data: placedAt && {placed_at: new Date(placedAt).toISOString()}});
  return keepNewReceipt(bought);
}

beforeEach(() => ids().forEach((id) => forget(`receipt.${id}`)));

test('The newest receipt is first, although only one of two has its exact time', async () => {
  await buy(receipt('older', NOON + 999, 0));
  await buy(receipt('newer', NOON + 999, 1), NOON + 700);
  assert.deepEqual(receipts().map(({id, time}) => [id, time]), [['newer', NOON + 700], ['older', NOON + 999]]);
});

test('Receipts follow their orders if the Date header stands still', async () => {
  await buy(receipt('first', NOON + 999, 9), NOON + 1200);
  await buy(receipt('second', NOON + 999, 10));
  await buy(receipt('third', NOON + 999, 11));
  assert.deepEqual(ids(), ['third', 'second', 'first']);
});

test('A purchase whose answer was lost stays below a later one', async () => {
  await buy(receipt('later', NOON + 30_999, 1), NOON + 30_000);
  await buy(receipt('repeated', NOON + 60_999, 0), NOON);
  assert.deepEqual(ids(), ['later', 'repeated']);
});

test('The oldest of 51 receipts is dropped, even if the newer orders have lower numbers', async () => {
  for (let number = 100; number < 150; number++) {
    await buy(receipt(`before ${number}`, NOON + number, number));
  }
  await buy(receipt('after', NOON + 10_000, 0));
  assert.deepEqual([ids().length, ids()[0], ids().at(-1)], [50, 'after', 'before 101']);
});
