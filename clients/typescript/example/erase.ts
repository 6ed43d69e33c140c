// Erases a buyer who has asked the seller for it, also while the shop runs:
//
//   SHOP_DATA=DIRECTORY node example/erase.ts ada@example.org

import { existsSync } from 'node:fs';
import { basketsOf, erase, isAddress, withAsciiDomain } from './buyers.ts';
import { recordsIn } from './records.ts';

const { SHOP_DATA = '' } = process.env;
const [address = '', ...others] = process.argv.slice(2).map(withAsciiDomain);
if (!existsSync(SHOP_DATA) || !isAddress(address) || others.length > 0) {
  console.error("erase needs one mail address, and the shop's data directory in SHOP_DATA");
  process.exit(2);
}

const records = recordsIn(SHOP_DATA);
const baskets = await basketsOf(records, address);
for (const basket of baskets) await erase(records, basket);
console.log(`Baskets that had this address: ${baskets.length}. Stripe has records of its own.`);
