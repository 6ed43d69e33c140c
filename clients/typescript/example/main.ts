// Starts the shop. Its settings are environment variables; docs/guides/example-shop.md lists them.

import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { ToyStore } from 'toystore-client';
import { Payments, SESSION_SECONDS } from './payments.js';
import { recordsIn } from './records.js';
import { Refunds } from './refunds.js';
import { routes } from './routes.js';
import { connectToStripe } from './stripe.js';

const { STORE_CA, STORE_TOKEN, STRIPE_STAND_IN_PORT, SHOP_ZONE } = process.env;

function setting(name: string, otherwise?: string): string {
  const value = process.env[name] || otherwise;
  if (value === undefined) throw new Error(`the shop needs the environment variable ${name}`);
  return value;
}

function count(name: string, otherwise: number, most: number): number {
  const value = Number(setting(name, String(otherwise)));
  if (!(Number.isInteger(value) && value >= 1 && value <= most)) {
    throw new Error(`${name} must be a whole number from 1 to ${most}`);
  }
  return value;
}

/** Returns an address with a slash at the end. */
function address(name: string, otherwise: string): URL {
  const text = setting(name, otherwise);
  if (!URL.canParse(text) || !/^https?:\/\/[^/@?#]+(\/[^/?#;]+)*\/?$/.test(text)) {
    throw new Error(`${name} must be like https://shop.example/ or https://shop.example/tickets/`);
  }
  return new URL(text.replace(/\/?$/, '/'));
}

function timesIn(timeZone: string | undefined): Intl.DateTimeFormat {
  try {
    return new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeStyle: 'long', timeZone });
  } catch (cause) {
    throw new Error('SHOP_ZONE must be a time zone, such as Europe/Berlin', { cause });
  }
}

const store = new ToyStore(setting('STORE_URLS').split(','), {
  ca: STORE_CA ? readFileSync(STORE_CA) : undefined,
  token: STORE_TOKEN || undefined,
});
const stripe = connectToStripe(setting('STRIPE_SECRET_KEY'), STRIPE_STAND_IN_PORT);
const records = recordsIn(setting('SHOP_DATA'));
const refunds = new Refunds(store, stripe, records);
// By default the reservation outlasts the session, with two minutes for the callback. A shorter
// time frees places sooner, but a slow buyer may then pay for places that are gone.
const holdSeconds = count('SHOP_HOLD_SECONDS', SESSION_SECONDS + 120, 86_400);
const payments = new Payments(store, stripe, records, refunds, holdSeconds);

const port = count('SHOP_PORT', 3000, 65_535);
const url = address('SHOP_URL', `http://127.0.0.1:${port}`);
const shop = routes({
  store,
  payments,
  refunds,
  url,
  times: timesIn(SHOP_ZONE || undefined),
  webhookSecret: setting('STRIPE_WEBHOOK_SECRET'),
  pool: setting('SHOP_POOL', 'Hall'),
  turnSeconds: count('SHOP_TURN_SECONDS', 300, 86_400),
});
createServer(shop).listen(port, '127.0.0.1', () => console.log(`The shop is at ${url.href}`));

await Promise.all([refunds.followCancellations(), refunds.payDebts(), payments.sweep()]);
