// The connection to Stripe, and what Stripe does not accept.

import { setTimeout as sleep } from 'node:timers/promises';
import Stripe from 'stripe';
import { toCents, type Checkout, type Money } from 'toystore-client';
import { decimal, unitsOf } from './currencies.ts';
import type { Season } from './season.ts';

const MAX_LINES = 100;

/** @param standInPort the port of a local stand-in that replaces Stripe */
export function connectToStripe(key: string, standInPort?: string): Stripe {
  const http = Stripe.createNodeHttpClient();
  return new Stripe(key, {
    telemetry: false,
    timeout: 20_000,
    httpClient: {
      getClientName: () => http.getClientName(),
      // Stripe allows 25 requests a second for each endpoint. Its package does not retry after
      // status 429, so the shop does.
      async makeRequest(...request) {
        for (let pauseMs = 250; ; pauseMs *= 2) {
          const response = await http.makeRequest(...request);
          if (response.getStatusCode() !== 429 || pauseMs > 8_000) return response;
          response.dispose?.();
          await sleep(pauseMs * (0.5 + Math.random()));
        }
      },
    },
    ...(standInPort && { host: '127.0.0.1', port: standInPort, protocol: 'http' }),
  });
}

/** Why Stripe cannot charge a price, in words for the seller. What is free needs no payment. */
export function whyNotCharged(name: string, price: Money, { currency }: Season) {
  const cents = Number(toCents(price));
  if (cents === 0) return undefined;
  if (!currency) return "the store has no currency. Set `currency` in the store's settings.";
  if (cents % unitsOf(currency).step === 0) return undefined;
  return `${name} costs ${price}, but Stripe takes only whole ${currency}. Change the price.`;
}

/** Why Stripe would not take the payment of a basket, in words for the buyer. */
export function whyUnpayable({ lines, total }: Checkout, season: Season): string | undefined {
  if (lines.some(({ name, unit_price }) => whyNotCharged(name, unit_price, season))) {
    return 'We cannot take the payment for these tickets now. Please tell the seller.';
  }
  const cents = Number(toCents(total));
  const { least, most } = unitsOf(season.currency ?? null);
  if (cents === 0 || (cents >= least && cents <= most)) return undefined;
  const [from, to] = [least, most].map((limit) => season.price(decimal(limit)));
  return `We can only take payments from ${from} to ${to}. Choose other tickets.`;
}

/** A basket with more lines than Stripe takes becomes one line. */
export function lineItems({ lines, total }: Checkout, season: Season) {
  const { currency } = season;
  if (!currency) throw new Error('the store has no currency');
  const each = lines.map((line) => ({ ...line, name: season.label(line.name) }));
  const whole = { name: `Tickets of ${lines.length} kinds`, quantity: 1, unit_price: total };
  return (lines.length > MAX_LINES ? [whole] : each).map(({ name, quantity, unit_price }) => ({
    quantity,
    price_data: {
      currency: currency.toLowerCase(),
      unit_amount: unitsOf(currency).toStripe(Number(toCents(unit_price))),
      product_data: { name },
    },
  }));
}
