import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const SETTINGS = {'meta[name=currency]': 'JPY', 'meta[name=unit-cents]': '100', 'meta[name=zone]': 'Asia/Tokyo'};
globalThis.document = {querySelector: (meta) => ({getAttribute: () => SETTINGS[meta]})};

const {isAmount, money, priceField} = await load('office/money');
const {settingsOf, valuesOf} = await load('office/settings');
const {shareOf} = await load('office/ways');

test('A typed amount has only digits', () => {
  assert.deepEqual(['1200', ' 1200 ', '1.200', '1,200', '12,00', '19.90', '1 200'].filter(isAmount), ['1200', ' 1200 ']);
});

test('A form shows whole yen, and lets a stored fraction stay', () => {
  assert.deepEqual(['2000.00', '19.90'].map((price) => [valuesOf(settingsOf({price})).price, money(price)]), [['2000', '¥2,000'], ['19.90', '¥19.90']]);
  const field = new RegExp(`^${priceField('19.90').pattern}$`, 'v');
  assert.deepEqual(['19.90', '20', '19.80', '19,90'].filter((typed) => field.test(typed)), ['19.90', '20']);
});

test('The orders of one exchange share its payments in whole yen', () => {
  const shares = [0n, 1000n, 2000n].map((from) => shareOf({card: 1000n, cash: 2000n}, from, from + 1000n, 3000n));
  assert.deepEqual(shares, [{card: 300n, cash: 700n}, {card: 300n, cash: 700n}, {card: 400n, cash: 600n}]);
});
