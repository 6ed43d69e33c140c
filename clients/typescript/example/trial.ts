// Runs the shop. With SHOP_PRETEND_PAYMENTS=yes and no key for Stripe, it also runs the stand-in.
// Your shop does not need this file.

import { priceOf, StandIn, type Refund } from './stand-in.ts';

if (!process.env.STRIPE_SECRET_KEY) {
  if (process.env.SHOP_PRETEND_PAYMENTS !== 'yes') {
    console.error('start: the shop needs STRIPE_SECRET_KEY and STRIPE_WEBHOOK_SECRET');
    console.error('  For a trial in which visitors get valid tickets without paying, set');
    console.error('  SHOP_PRETEND_PAYMENTS=yes.');
    process.exit(2);
  }
  const standIn = new StandIn(`http://127.0.0.1:${process.env.SHOP_PORT}/stripe`);
  standIn.server.on('refund', ({ amount, currency }: Refund) => {
    console.log(`The stand-in has refunded ${priceOf(amount, currency)}.`);
  });
  Object.assign(process.env, await standIn.listen());
  console.log('STRIPE_SECRET_KEY is not set, so a local stand-in takes the payments.');
  console.log('No money moves, but the tickets are valid in the store.');
}

await import('./main.ts');
