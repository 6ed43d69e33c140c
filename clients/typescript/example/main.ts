// Starts the shop (docs/guides/example-shop.md). It needs these environment variables:
//
//   STORE_URLS             the front ends, with commas
//   STRIPE_SECRET_KEY      Stripe's key
//   STRIPE_WEBHOOK_SECRET  the secret of the endpoint /stripe
//   SHOP_DATA              the directory of the shop's records
//
// These are optional, and have their defaults in brackets:
//
//   STORE_CA, STORE_TOKEN  the path of ca.pem, and a token with the role sell
//   SHOP_PORT              the port on the loopback interface (3000)
//   SHOP_URL               the address that buyers use, which can have a path (that port)
//   SHOP_NAME              the seller's name on pages and in mails (Ticket shop)
//   SHOP_ZONE              a time zone, such as Europe/Berlin (the store's)
//   SHOP_POOL              sell only the products that use this pool (all shows, and the pool Hall)
//   SHOP_PROGRAMME         the path of a file for evenings that the store lacks; see programme.ts
//   SHOP_SMTP_URL          such as smtps://user:password@mail.example (files in SHOP_DATA/mails)
//   SHOP_MAIL_FROM         the sender's address, which a mail server needs
//   SHOP_TURN_SECONDS      the time from the turn to the beginning of the payment (300)
//   SHOP_HOLD_SECONDS      the time from there to the end of the reservation (1980)
//   SHOP_MOST_PLACES       the seats of an evening that a visitor can hold without paying (10)

import { Resolver } from 'node:dns/promises';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { ToyStore } from 'toystore-client';
import { isAddress } from './buyers.ts';
import { Codes } from './codes.ts';
import { FeedReader } from './feed-reader.ts';
import { Mailer } from './mail.ts';
import { News } from './news.ts';
import { Payments, SESSION_SECONDS } from './payments.ts';
import { parseProgramme } from './programme.ts';
import { recordsIn } from './records.ts';
import { Refunds } from './refunds.ts';
import { Repairs } from './repairs.ts';
import { routes } from './routes.ts';
import { Sales } from './sales.ts';
import { Catalog } from './season.ts';
import { connectToStripe } from './stripe.ts';
import { Tickets } from './tickets.ts';

const { STORE_CA, STORE_TOKEN, STRIPE_STAND_IN_PORT } = process.env;
const { SHOP_POOL, SHOP_ZONE, SHOP_PROGRAMME, SHOP_SMTP_URL } = process.env;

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

/** The error message must not show the URL, because it contains a password. */
function checkedServer(text: string): string {
  if (URL.canParse(text) && /^ *smtps?:\/\/[^/?#]*([/?][^#@]*)?$/i.test(text)) return text;
  throw new Error(
    'SHOP_SMTP_URL must be like smtps://user:password@mail.example; ' +
      'in the user and the password, write # as %23, / as %2F, ? as %3F and % as %25',
  );
}

function checkedZone(timeZone: string): string {
  try {
    return new Intl.DateTimeFormat('en-GB', { timeZone }).resolvedOptions().timeZone;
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
const sales = new Sales(store, records);
const refunds = new Refunds(sales, stripe, records);
// By default the reservation outlasts the session, with two minutes for the callback. A shorter
// time frees seats sooner, but a slow buyer may then pay for seats that are gone.
const holdSeconds = count('SHOP_HOLD_SECONDS', SESSION_SECONDS + 120, 86_400);
const payments = new Payments(store, stripe, records, sales, refunds, holdSeconds);

const port = count('SHOP_PORT', 3000, 65_535);
const url = address('SHOP_URL', `http://127.0.0.1:${port}`);
const programme = parseProgramme(SHOP_PROGRAMME ? readFileSync(SHOP_PROGRAMME, 'utf8') : '{}');
programme.venue = setting('SHOP_NAME', programme.venue);
const zone = SHOP_ZONE ? checkedZone(SHOP_ZONE) : undefined;
const catalog = new Catalog(store, { programme, zone, pool: SHOP_POOL || undefined });
const tickets = new Tickets(store, records, sales, catalog);
const from = setting('SHOP_MAIL_FROM', SHOP_SMTP_URL ? undefined : 'tickets@shop.invalid');
if (!isAddress(from)) throw new Error('SHOP_MAIL_FROM must be like tickets@shop.example');
const dns = SHOP_SMTP_URL ? new Resolver({ timeout: 2_000, tries: 1 }) : undefined;
const codes = new Codes(store, records, sales);
const server = SHOP_SMTP_URL ? checkedServer(SHOP_SMTP_URL) : undefined;
const mailSettings = { server, dns, from, url, venue: programme.venue };
const mailer = new Mailer(sales, refunds, tickets, codes, catalog, records, mailSettings);
const repairs = new Repairs(store, records, sales, refunds, tickets);
const news = new News(catalog, records, sales);
const feedReader = new FeedReader(store, records, sales, payments, refunds, repairs, news);

const shop = routes({
  store,
  records,
  sales,
  feedReader,
  payments,
  refunds,
  tickets,
  codes,
  mailer,
  programme,
  url,
  catalog,
  webhookSecret: setting('STRIPE_WEBHOOK_SECRET'),
  turnSeconds: count('SHOP_TURN_SECONDS', 300, 86_400),
  mostSeats: count('SHOP_MOST_PLACES', 10, 1_000_000),
});
createServer(shop).listen(port, '127.0.0.1', () => console.log(`The shop is at ${url.href}`));

await Promise.all([
  feedReader.run(),
  news.watch(),
  refunds.payDebts(),
  payments.sweep(),
  mailer.sendOutbox(),
]);
