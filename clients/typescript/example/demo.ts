// Puts a season of three shows into the new store of `start`, and runs the shop. Your shop does not
// need this file.

import { readFileSync } from 'node:fs';
import { ToyStore, type ProductChange } from 'toystore-client';

const { STORE_URLS = '', STORE_CA, STORE_TOKEN, DEMO_OPENS_IN = '30' } = process.env;
const [STRINGS, HAMLET, WOLF] = ['Three Nights of Strings', 'Hamlet', 'Peter and the Wolf'];

const ca = STORE_CA ? readFileSync(STORE_CA) : undefined;
const store = new ToyStore(STORE_URLS.split(','), { ca, token: STORE_TOKEN || undefined });
const opens_at = new Date(Date.now() + 1000 * Number(DEMO_OPENS_IN)).toISOString();

/** The tickets of one show also use the pool Run, which has its queue and its limit. */
function ticket(group: string, title: string, price: string, evenings: string[], seats = 1) {
  const pools = group === STRINGS ? [...evenings, 'Run'] : evenings;
  const uses = pools.map((name) => ({ name, quantity: seats }));
  const name = `${evenings.join()} ${title.toLowerCase()}`;
  return { action: 'add', name, group, title, price, quantity: 100, uses } as const;
}

/** @param day counts from the week after next, whose Friday is 5 */
function evening(group: string, name: string, day: number, title?: string): ProductChange[] {
  const date = new Date();
  date.setDate(date.getDate() - date.getDay() + 14 + day);
  const starts_at = new Date(date.setHours(19, 30, 0, 0)).toISOString();
  return [
    { action: 'add-pool', name, group, title, starts_at, quantity: 7 },
    ticket(group, 'Adult', '39.50', [name]),
    ticket(group, 'Reduced', '25.00', [name]),
  ];
}

const queue = { queue: true, limit: 6, opens_at, door: false };
await store.changeProducts('demo', [
  { action: 'add-pool', name: 'Run', group: STRINGS, quantity: 1000, ...queue },
  ...evening(STRINGS, 'Friday', 5, 'Haydn and Beethoven'),
  ...evening(STRINGS, 'Saturday', 6, 'Schubert: Death and the Maiden'),
  ...evening(STRINGS, 'Sunday', 7, 'Ravel and Debussy'),
  ticket(STRINGS, 'Family', '99.00', ['Sunday'], 4),
  ticket(STRINGS, 'Pass', '96.00', ['Friday', 'Saturday', 'Sunday']),
  ...evening(HAMLET, 'Hamlet 1', 12, 'Premiere'),
  ...evening(HAMLET, 'Hamlet 2', 13),
  ...evening(WOLF, 'Wolf', 21),
  ticket(WOLF, 'Child', '9.00', ['Wolf']),
]);
console.log(`Each evening has 7 seats. ${STRINGS} opens in ${DEMO_OPENS_IN} s, with a draw.`);

process.env.SHOP_NAME ||= 'Harbour Hall';
await import('./trial.ts');
