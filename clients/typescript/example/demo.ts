// Puts a small concert into the new store of `start`, and runs the shop. Without a key for Stripe,
// it also runs the stand-in. Your shop does not need this file.

import { readFileSync } from 'node:fs';
import { ToyStore } from 'toystore-client';
import { StandIn } from './stand-in.js';

const { STORE_URLS = '', STORE_CA, STORE_TOKEN, SHOP_PORT, DEMO_OPENS_IN = '30' } = process.env;

const ca = STORE_CA ? readFileSync(STORE_CA) : undefined;
const store = new ToyStore(STORE_URLS.split(','), { ca, token: STORE_TOKEN || undefined });
const opens_at = new Date(Date.now() + 1000 * Number(DEMO_OPENS_IN)).toISOString();
const places = (quantity: number) => [{ name: 'Hall', quantity }];
await store.changeProducts('demo', [
  { action: 'add-pool', name: 'Hall', quantity: 7, limit: 6, queue: true, opens_at },
  { action: 'add', name: 'Adult', price: '39.50', quantity: 500, uses: places(1) },
  { action: 'add', name: 'Reduced', price: '25.00', quantity: 100, uses: places(1) },
  { action: 'add', name: 'Family', price: '99.00', quantity: 50, uses: places(4) },
]);
console.log(`The hall has 7 places. The sale opens in ${DEMO_OPENS_IN} s, with a draw.`);

if (!process.env.STRIPE_SECRET_KEY) {
  const standIn = new StandIn(`http://127.0.0.1:${SHOP_PORT}/stripe`);
  standIn.server.on('refund', ({ amount }: { amount: number }) => {
    console.log(`The stand-in has refunded ${amount} cents.`);
  });
  Object.assign(process.env, await standIn.listen());
  console.log('STRIPE_SECRET_KEY is not set, so a local stand-in takes the payments.');
}

await import('./main.js');
