// Puts a run of three evenings into the new store of `start`, and runs the shop. Without a key for
// Stripe, it also runs the stand-in. Your shop does not need this file.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ToyStore, type ProductChange } from 'toystore-client';
import { StandIn } from './stand-in.js';

const { STORE_URLS = '', STORE_CA, STORE_TOKEN, SHOP_PORT, SHOP_DATA = '' } = process.env;
const { DEMO_OPENS_IN = '30' } = process.env;

const ca = STORE_CA ? readFileSync(STORE_CA) : undefined;
const store = new ToyStore(STORE_URLS.split(','), { ca, token: STORE_TOKEN || undefined });
const opens_at = new Date(Date.now() + 1000 * Number(DEMO_OPENS_IN)).toISOString();

/** 19:30 on a day of the week after next, where 5 is Friday. */
function curtain(weekday: number): string {
  const day = new Date();
  day.setDate(day.getDate() - day.getDay() + 14 + weekday);
  return new Date(day.setHours(19, 30, 0, 0)).toISOString();
}

const evenings = [
  { pool: 'Friday', starts: curtain(5), title: 'Haydn and Beethoven' },
  { pool: 'Saturday', starts: curtain(6), title: 'Schubert: Death and the Maiden' },
  { pool: 'Sunday', starts: curtain(7), title: 'Ravel and Debussy' },
];

/** Each ticket also uses the pool Run, which has the queue and the limit for all evenings. */
function ticket(name: string, price: string, pools: string[], places = 1): ProductChange {
  const uses = [...pools, 'Run'].map((pool) => ({ name: pool, quantity: places }));
  return { action: 'add', name, price, quantity: 100, uses };
}

const allEvenings = evenings.map(({ pool }) => pool);
await store.changeProducts('demo', [
  { action: 'add-pool', name: 'Run', quantity: 1000, limit: 6, queue: true, opens_at },
  ...evenings.flatMap(({ pool, starts }): ProductChange[] => [
    { action: 'add-pool', name: pool, quantity: 7, closes_at: starts },
    ticket(`${pool} adult`, '39.50', [pool]),
    ticket(`${pool} reduced`, '25.00', [pool]),
  ]),
  ticket('Sunday family', '99.00', ['Sunday'], 4),
  ticket('Pass for all three evenings', '96.00', allEvenings),
]);
console.log(`Each evening has 7 places. The sale opens in ${DEMO_OPENS_IN} s, with a draw.`);

const programme = {
  venue: 'Harbour Hall',
  title: 'Three Nights of Strings',
  about: 'A weekend of string quartets in the old customs house. Doors open at 19:00.',
  evenings,
};
const SHOP_PROGRAMME = join(SHOP_DATA, 'programme.json');
mkdirSync(SHOP_DATA, { recursive: true });
writeFileSync(SHOP_PROGRAMME, JSON.stringify(programme, null, 2));
Object.assign(process.env, { SHOP_PROGRAMME, SHOP_POOL: 'Run' });

if (!process.env.STRIPE_SECRET_KEY) {
  const standIn = new StandIn(`http://127.0.0.1:${SHOP_PORT}/stripe`);
  standIn.server.on('refund', ({ amount }: { amount: number }) => {
    console.log(`The stand-in has refunded ${amount} cents.`);
  });
  Object.assign(process.env, await standIn.listen());
  console.log('STRIPE_SECRET_KEY is not set, so a local stand-in takes the payments.');
}

await import('./main.js');
