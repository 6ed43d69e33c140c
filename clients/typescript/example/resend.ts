// Gives a basket the buyer's right address. The running shop then mails all its codes there:
//
//   SHOP_DATA=DIRECTORY node example/resend.ts BASKET ada@example.org

import { randomUUID } from 'node:crypto';
import { isWellFormed, sendTo, withAsciiDomain } from './buyers.ts';
import { recordsIn } from './records.ts';

const { SHOP_DATA = '' } = process.env;
const [id = '', address = '', ...others] = process.argv.slice(2).map(withAsciiDomain);
const records = recordsIn(SHOP_DATA);
if (!SHOP_DATA || !isWellFormed(address) || others.length > 0) {
  console.error("resend needs a basket's id, one mail address, and the shop's data in SHOP_DATA");
  process.exit(2);
}
const basket = (await records.origins.get(id)) ?? id;
if (!(await records.confirmations.get(basket))) {
  console.error(`${SHOP_DATA} has no such paid basket. After an exchange, name the first sale.`);
  process.exit(2);
}

await sendTo(records, basket, address, `${basket}-resent-${randomUUID()}`);
console.log('The tickets are in the outbox.');
