import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {readOffered} = await load('office/items');

test('Called-off tickets take no room on a page of offers, however many come first', async () => {
  const all = Array.from({length: 1000}, (_, name) => ({name, availability: [1, 300, 301, 900].includes(name) ? 'sold_out' : 'called_off'}));
  const readPage = async (_, {after = -1, limit}) => ({data: all.slice(after + 1, after + 1 + limit), next: all[after + limit]?.name});
  const offered = async (after) => (await readOffered({after, limit: 3}, readPage)).map(({name}) => name);
  assert.deepEqual([await offered(), await offered(301), await offered(900)], [[1, 300, 301], [900], []]);
});
