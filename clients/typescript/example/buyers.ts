// The buyers' mail addresses. They stay in the shop's records, because the store never forgets.

import type { Records } from './records.js';

/** What a browser accepts in a field for an address. It cannot hide a second one, or a header. */
export function isAddress(text: string): boolean {
  return text.length <= 254 && /^[\w.!#$%&'*+/=?^`{|}~-]+@[a-z\d-]+(\.[a-z\d-]+)*$/i.test(text);
}

/** In your shop, this is a query with an index. */
export async function basketsOf({ addresses }: Records, address: string): Promise<string[]> {
  const baskets = [];
  for (const id of await addresses.keys()) {
    if ((await addresses.get(id))?.toLowerCase() === address.toLowerCase()) baskets.push(id);
  }
  return baskets;
}

/** Deletes the address of a basket, and the mails that have it. The tickets stay valid. */
export async function erase({ addresses, mails }: Records, basket: string): Promise<void> {
  // After a crash, a second try needs the address to find the basket. So the mails go first.
  await mails.purge(basket);
  await addresses.purge(basket);
  await mails.purge(basket); // The mailer may have written one in between.
}
