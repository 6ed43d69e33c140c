// The buyers' mail addresses. They stay in the shop's records, because the store never forgets.

import type { Resolver } from 'node:dns/promises';
import { domainToASCII } from 'node:url';
import type { Records } from './records.ts';
import type { History } from './sales.ts';

export type Dns = Pick<Resolver, 'resolveMx' | 'resolve4' | 'resolve6'>;

/** Some browsers send a domain such as müller.example as it was typed, and others encode it. */
export function withAsciiDomain(text: string): string {
  return text.replace(/(?<=@)[\p{L}\p{M}\d.-]+$/u, (domain) =>
    /^[\w.-]+$/.test(domain) ? domain : domainToASCII(domain) || domain,
  );
}

/**
 * Whether a browser would accept the text as a mail address. Such a text cannot hide a second
 * address or a mail header.
 */
export function isAddress(text: string): boolean {
  return text.length <= 254 && /^[\w.!#$%&'*+/=?^`{|}~-]+@[a-z\d-]+(\.[a-z\d-]+)*$/i.test(text);
}

/** A stricter check: a browser also accepts ada@gmail and ada.@example.org, which get no mail. */
export function isWellFormed(text: string): boolean {
  const form = /^(?=.{1,64}@)[^.]+(\.[^.]+)*@((?!-)[^.]{1,63}(?<!-)\.)+[a-z][^.]+(?<!-)$/i;
  return isAddress(text) && form.test(text);
}

/** Whether the DNS says that the domain gets no mail. A fault of the DNS must not stop a sale. */
export async function hasDeadDomain(address: string, dns: Dns): Promise<boolean> {
  const domain = address.replace(/.*@/, '');
  const orNone = ({ code }: NodeJS.ErrnoException) =>
    code === 'ENOTFOUND' || code === 'ENODATA' ? [] : undefined;
  const servers = await dns.resolveMx(domain).catch(orNone);
  if (!servers) return false;
  // A server without a name says that the domain wants no mail.
  if (servers.length > 0) return servers.every(({ exchange }) => exchange === '');
  // Without a mail server, mail goes to the domain's own host.
  const lookups = [dns.resolve4(domain).catch(orNone), dns.resolve6(domain).catch(orNone)];
  return (await Promise.all(lookups)).every((hosts) => hosts?.length === 0);
}

/** How many replacements of a basket's codes the shop has heard of. */
export async function replacedIn({ histories }: Records, basket: string): Promise<number> {
  const history = JSON.parse((await histories.get(basket)) ?? '{}') as Partial<History>;
  return history.replacements?.length ?? 0;
}

/**
 * Sets the address of a basket, and queues a mail with its tickets. Only the buyer and the seller
 * may do this, because the address also gets the new codes of replaced tickets.
 *
 * @param replaced how many replacements the person who gave the address could know of
 */
export async function sendTo(
  records: Records,
  basket: string,
  address: string,
  key: string,
  replaced?: number,
): Promise<void> {
  replaced ??= await replacedIn(records, basket);
  // The shop writes the address first, so that a crash cannot leave the old address trusted.
  await records.addresses.set(basket, address);
  await records.trusted.set(basket, String(replaced));
  await records.outbox.insert(key, basket);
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
