// The shop's own copy of each sale, and how it differs from the store after a restore.
//
// A basket has the id of its first checkout for ever: in links, at Stripe and in all records. If
// the shop buys it again, another checkout holds its tickets. A restore gives order numbers to
// other buyers, so the shop finds an order only through its checkout and its product. The
// tickets of an exchange also belong to the basket, though the store gives them a new checkout.

import { StoreError, toCents, type Checkout, type Refund, type ToyStore } from 'toystore-client';
import type { Records } from './records.ts';

export const NO_RESTORE = '0';
export const UUID = /^[0-9a-f-]{36}$/;

/**
 * A basket as the buyer has agreed to it. If seats are short after a restore, the basket with the
 * earlier time gets them.
 */
export type Copy = Checkout & { time: number };

/** How a checkout belongs to its basket. The basket's first checkout has neither field. */
interface Branch {
  /** The id of the checkout, if an exchange has made it. */
  within?: string;
  /**
   * Whether the shop leaves all refunds of this checkout to staff, because the store does not link
   * an exchange of release 1.2.0 to its payment. In records that release 1.3.0 has written, this
   * field also marks each exchange with a difference in price.
   */
  byStaff?: boolean;
}

export type BasketRefund = Refund & Branch;

/** The purpose names its refund at Stripe, and stays when the shop repeats the cancellation. */
export type Cancellation = BasketRefund & {
  purpose: string;
  /**
   * Whether the buyer gets a mail about it. The records of release 1.3.0 lack this field, so the
   * shop mails no old cancellations when it reads the feed again.
   */
  isNews?: boolean;
};

/** A ticket that has got a new code, and the id of that event in the feed. */
export type Replacement = Branch & { name: string; unit: number; event: string };

/** What has happened since the sale. Only the feed's reader writes it, so it needs no lock. */
export interface History {
  /** The checkout that held the tickets when the shop last looked. */
  checkout: string;
  cancellations: Cancellation[];
  replacements?: Replacement[];
  /** Whether a ticket has been admitted. */
  isUsed?: boolean;
  /** The tickets that were ever admitted. The store no longer shows an admission that is undone. */
  used?: string[];
  /** Why the shop has left the basket to a person. It then never buys or cancels for it again. */
  unclear?: string;
}

export class Sales {
  private readonly store: ToyStore;
  private readonly records: Records;

  constructor(store: ToyStore, records: Records) {
    this.store = store;
    this.records = records;
  }

  async keepCopy(checkout: Checkout, time = Date.now()): Promise<void> {
    await this.records.baskets.set(checkout.id, JSON.stringify({ ...checkout, time }));
  }

  /** The shop of release 1.2.0 kept no copies. */
  async copy(basket: string): Promise<Copy | undefined> {
    const record = await this.records.baskets.get(basket);
    return record ? (JSON.parse(record) as Copy) : undefined;
  }

  async history(basket: string): Promise<History> {
    const record = await this.records.histories.get(basket);
    return record ? (JSON.parse(record) as History) : { checkout: basket, cancellations: [] };
  }

  async amend(basket: string, change: Partial<History>): Promise<void> {
    const before = await this.history(basket);
    const after = JSON.stringify({ ...before, ...change });
    if (after !== JSON.stringify(before)) await this.records.histories.set(basket, after);
  }

  async noteConfirmed(basket: string, { lines }: Checkout): Promise<void> {
    const orders = lines.map((one) => `order ${one.order_number}: ${one.quantity} ${one.name}\n`);
    const text = `Your tickets of basket ${basket}\n${orders.join('')}`;
    await this.records.confirmations.insert(basket, text);
  }

  /**
   * Names the last restore by its time. Counting restores would not work, because restoring an
   * older backup removes the later restores from the list.
   */
  async lastRestore(): Promise<string> {
    return String((await this.store.get('/restores')).body.data.at(-1)?.time_ms ?? NO_RESTORE);
  }

  async askForRepair(basket: string): Promise<void> {
    await this.records.repairs.insert(basket, new Date().toISOString());
  }

  private async basketOf(checkout: string): Promise<string> {
    return (await this.records.origins.get(checkout)) ?? checkout;
  }

  /** Follows exchanges back to the basket that has the payment, if the shop has sold one. */
  async trace(id: string): Promise<{ basket: string } & Branch> {
    const basket = await this.basketOf(id);
    if (await this.records.sessions.get(basket)) return { basket };
    const checkout = await this.store.checkout(id).catch(unlessLost).catch(unlessArchived);
    if (checkout?.exchange_of === undefined) return { basket };
    const old = await this.store.order(checkout.exchange_of).catch(unlessArchived);
    if (!old?.checkout) return { basket };
    await this.requireKept(checkout);
    return { basket: (await this.trace(old.checkout)).basket, ...branchOf(checkout) };
  }

  /** A confirmed checkout and those for which its tickets were exchanged, with their refunds. */
  async withExchanges(first: Checkout | undefined) {
    const checkouts = first ? [first] : [];
    const stored: BasketRefund[] = [];
    for (const checkout of checkouts) {
      const branch = { checkout: checkout.id, ...(checkout !== first && branchOf(checkout)) };
      const refunds: Refund[] = [];
      for (const order of checkout.lines.flatMap((line) => line.order_number ?? [])) {
        refunds.push(...(await this.store.refunds(order)));
      }
      if (refunds.length > 0) await this.requireKept(checkout);
      stored.push(...refunds.map((refund) => ({ ...refund, ...branch })));
      for (const id of refunds.flatMap((refund) => exchangedFor(refund) ?? [])) {
        const next = await this.store.checkout(id).catch(unlessLost).catch(unlessArchived);
        if (next?.state === 'confirmed' && !checkouts.some((one) => one.id === id)) {
          checkouts.push(next);
        }
      }
    }
    return { checkouts, stored };
  }

  /** The baskets of a customer that the store has, each with the state of its last checkout. */
  async listed(customer: string): Promise<Checkout[]> {
    const baskets = new Map<string, Checkout>();
    for (const checkout of await this.store.checkouts({ customer })) {
      if (isSubstitute(checkout) && checkout.state !== 'confirmed') continue;
      if (checkout.exchange_of !== undefined) continue;
      const id = await this.basketOf(checkout.id);
      baskets.set(id, { ...checkout, id });
    }
    return [...baskets.values()];
  }

  /**
   * Returns the ids of a customer's baskets, including those that the store has lost. In your shop,
   * this is a query with an index.
   */
  async basketsOf(customer: string): Promise<Set<string>> {
    const baskets = new Set((await this.store.checkouts({ customer })).map(({ id }) => id));
    for (const id of await this.records.baskets.keys()) {
      if ((await this.copy(id))?.customer === customer) baskets.add(id);
    }
    return baskets;
  }

  /** The checkout of a basket. If the store has lost it, the copy stands in as an expired one. */
  async checkout(basket: string): Promise<Checkout> {
    try {
      return await this.store.checkout((await this.history(basket)).checkout);
    } catch (error) {
      const copy = isLost(error) && (await this.copy(basket));
      if (!copy) throw error;
      const lines = copy.lines.map((line) => ({ ...line, order_number: undefined }));
      return { ...copy, state: 'expired', lines };
    }
  }

  /** The checkouts with which the shop has tried to buy a basket again. */
  async substitutes({ id, customer }: Copy): Promise<Checkout[]> {
    return this.store.checkouts({ reference: referenceOf(id), customer });
  }

  /** The confirmed checkout of a basket. A second restore can bring back any earlier one. */
  async confirmed(basket: string): Promise<Checkout | undefined> {
    const first = await this.store.checkout(basket).catch(unlessLost);
    if (first?.state === 'confirmed') return first;
    const copy = await this.copy(basket);
    return copy && (await this.substitutes(copy)).find(({ state }) => state === 'confirmed');
  }

  /**
   * Throws if a restore has undone the checkout, because its order numbers may then name other
   * orders.
   */
  async requireKept({ id }: Checkout): Promise<void> {
    const { state } = await this.store.checkout(id);
    if (state !== 'confirmed') throw new Error('the store was restored meanwhile');
  }

  /** The basket's checkout and cancellations in the store, and the cancellations that it lacks. */
  async compare(basket: string) {
    const history = await this.history(basket);
    const checkout = await this.confirmed(basket);
    const { checkouts, stored } = await this.withExchanges(checkout);
    const lost = history.cancellations.filter((one) => !stored.some((other) => isSame(one, other)));
    const differs = checkout?.id !== history.checkout || lost.length > 0;
    return { history, checkout, checkouts, stored, lost, differs };
  }
}

/** Names a ticket without its order's number. */
export const ticketKey = (checkout: string, name: string, unit: number) =>
  `${checkout} ${unit} ${name}`;

export const referenceOf = (basket: string) => `restored:${basket}`;

export function isSubstitute({ reference = '' }: Checkout): boolean {
  return reference.startsWith(referenceOf(''));
}

/**
 * Returns the checkout for which the tickets were exchanged. The box office of release 1.2.0 named
 * it in the label `once`.
 */
export function exchangedFor({ exchanged_for, once = '' }: Refund): string | undefined {
  return exchanged_for ?? /^exchange:([\da-f]{8}(-[\da-f]{4}){4}[\da-f]{8})$/.exec(once)?.[1];
}

/** Whether a cancellation is a part of an exchange. Release 1.2.0 made an exchange in two steps. */
export function isOfExchange(refund: Refund): boolean {
  return Boolean(exchangedFor(refund) ?? refund.once?.startsWith('exchange-amount:'));
}

export function isStaffs({ paid_by, reference = '' }: Checkout): boolean {
  return paid_by !== undefined || reference.startsWith('exchange:');
}

function branchOf({ id, exchange_of }: Checkout): Branch {
  return { within: id, byStaff: exchange_of === undefined };
}

/** Whether a restore has lost the checkout. A proxy's 404 has no details. */
export function isLost(error: unknown): boolean {
  return error instanceof StoreError && error.details?.code === 404;
}

function unlessLost(error: unknown): undefined {
  if (!isLost(error)) throw error;
}

/** Ignores the error for an archived order, which has no tickets, and throws any other. */
export function unlessArchived(error: unknown): undefined {
  if (!(error instanceof StoreError && error.details?.code === 410)) throw error;
}

export function hasSameLine(one: BasketRefund, other: BasketRefund): boolean {
  return one.within === other.within && one.name === other.name;
}

/** The shop repeats the cancellations of a line in their sequence, so each keeps its number. */
export function hasSameNumber(one: BasketRefund, other: BasketRefund): boolean {
  return hasSameLine(one, other) && one.number === other.number;
}

export function isSame(one: BasketRefund, other: BasketRefund): boolean {
  const details = ({ quantity, units = [], amount, pay_back, exchanged_for }: Refund) =>
    JSON.stringify([quantity, units, amount, pay_back, exchanged_for]);
  return hasSameNumber(one, other) && details(one) === details(other);
}

export const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);

/** The lines that have tickets left after these cancellations, and what the tickets are worth. */
export function remainder({ lines }: Checkout, cancellations: BasketRefund[]) {
  return lines.flatMap(({ name, quantity: bought, unit_price }) => {
    const own = cancellations.filter((one) => !one.within && one.name === name);
    const quantity = bought - sum(own.map((one) => one.quantity));
    const price = Number(toCents(unit_price));
    const left = bought * price - sum(own.map((one) => Number(toCents(one.amount))));
    return quantity > 0 ? { name, quantity, cents: Math.min(quantity * price, left) } : [];
  });
}
