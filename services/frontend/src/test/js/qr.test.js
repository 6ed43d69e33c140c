import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {test} from 'node:test';
import {load} from './page.js';

const {qrCode, symbolOf} = await load('office/qr');

/** For each mask, a code and the beginning of the SHA-256 of the rows that qrcode-generator 2.0.4 draws for it. */
const DRAWN = [
  ['5Q40130PXWHAM4JQH82RQSD', '6ed0a973839ab112'], ['SEKDKQBBGTAJQ5GM', '9ebe0285255061ae'], ['XZGW7KMSHJWVDKQ0ZHC', '416784b170e7645e'],
  ['3YFFQCHJEHK7BYFDP1HQ5TREE', '061ed9cba39814b5'], ['3PXEPVD89BM9KRBWZ6N', '7931061b9cff37d8'], ['RGCRWYS7E2G6C1JY3A2D', '9e8f9e7b2f13959d'],
  ['H820BPMEFVJ5FTGA', '35c0dc50ef15233c'], ['2RWS2P5KKNV6BV02W', '40b428aeb6f01838'],
];

test('With each mask, the symbol equals that of an independent library', () => {
  DRAWN.forEach(([code, hash], mask) =>
    assert.equal(createHash('sha256').update(symbolOf(code, mask).join('\n')).digest('hex').slice(0, 16), hash, code));
});

test('The path draws one of these symbols within a margin of four modules', () => {
  const code = 'Z'.repeat(26);
  const {size, path} = qrCode(code);
  const rows = Array.from({length: size - 8}, () => Array(size - 8).fill(0));
  for (const [x, y, length] of [...path.matchAll(/M(\d+) (\d+)h(\d+)v1h-\3z/g)].map((run) => run.slice(1).map(Number))) {
    rows[y - 4].fill(1, x - 4, x - 4 + length);
  }
  assert.ok(DRAWN.some((_, mask) => symbolOf(code, mask).join() === rows.map((row) => row.join('')).join()));
});

test('A text that is no bare code is refused', () => {
  for (const text of ['', 'abcd', 'ABCD-EFGH', 'A'.repeat(30)]) {
    assert.throws(() => qrCode(text), RangeError);
  }
});
