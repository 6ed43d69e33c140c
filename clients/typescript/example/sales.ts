// The shop's own copy of each sale, and how it differs from the store after a restore.
//
// A basket has the id of its first checkout for ever: in links, at Stripe and in all records. If
// the shop buys it again, another checkout holds its tickets. A restore gives order numbers to
// other buyers, so the shop finds an order only through its checkout and its product.

import { StoreError, toCents, type Checkout, type Refund, type ToyStore } from 'toystore-client';
import type { Records } from './records.js';

export const NO_RESTORE = '0';

/** A basket as the buyer has agreed to it. The time orders the baskets when places are short. */
export type Copy = Checkout & { time: number };

/** The purpose names its refund at Stripe, and stays when the shop repeats the cancellation. */
export type Cancellation = Refund & { purpose: string };

/** What has happened since the sale. Only the follower's loop writes it, so it needs no lock. */
export interface History {
  /** The checkout that held the tickets when the shop last looked. */
  checkout: string;
  cancellations: Cancellation[];
  /** Whether a ticket has been admitted. */
  isUsed?: boolean;
  /** Why the shop has left the basket to a person. It then never buys or cancels for it again. */
  unclear?: string;
}

export class Sales {
  constructor(
    private readonly store: ToyStore,
    private readonly records: Records,
  ) {}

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

  /** Names the last restore. An older backup undoes earlier ones, so their count says nothing. */
  async lastRestore(): Promise<string> {
    return String((await this.store.get('/restores')).body.data.at(-1)?.time_ms ?? NO_RESTORE);
  }

  async askForRepair(basket: string): Promise<void> {
    await this.records.repairs.insert(basket, new Date().toISOString());
  }

  async basketOf(checkout: string): Promise<string> {
    return (await this.records.origins.get(checkout)) ?? checkout;
  }

  /** The baskets of a customer that the store has, each with the state of its last checkout. */
  async listed(customer: string): Promise<Checkout[]> {
    const baskets = new Map<string, Checkout>();
    for (const checkout of await this.store.checkouts({ customer })) {
      if (isSubstitute(checkout) && checkout.state !== 'confirmed') continue;
      const id = await this.basketOf(checkout.id);
      baskets.set(id, { ...checkout, id });
    }
    return [...baskets.values()];
  }

  /** Also those that the store has lost. In your shop, this is a query with an index. */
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
    const first = await this.store.checkout(basket).catch((error: unknown) => {
      if (!isLost(error)) throw error;
    });
    if (first?.state === 'confirmed') return first;
    const copy = await this.copy(basket);
    return copy && (await this.substitutes(copy)).find(({ state }) => state === 'confirmed');
  }

  /** Fails if the order numbers of a checkout no longer hold. */
  async requireKept({ id }: Checkout): Promise<void> {
    const { state } = await this.store.checkout(id);
    if (state !== 'confirmed') throw new Error('the store was restored meanwhile');
  }

  /** The basket's checkout and cancellations in the store, and the cancellations that it lacks. */
  async compare(basket: string) {
    const history = await this.history(basket);
    const checkout = await this.confirmed(basket);
    const stored: Refund[] = [];
    for (const order of checkout?.lines.flatMap((line) => line.order_number ?? []) ?? []) {
      const refunds = await this.store.refunds(order);
      stored.push(...refunds.map((refund) => ({ ...refund, checkout: checkout?.id })));
    }
    if (checkout && stored.length > 0) await this.requireKept(checkout);
    const lost = history.cancellations.filter((one) => !stored.some((other) => isSame(one, other)));
    const differs = checkout?.id !== history.checkout || lost.length > 0;
    return { history, checkout, stored, lost, differs };
  }
}

export const referenceOf = (basket: string) => `restored:${basket}`;

export function isSubstitute({ reference = '' }: Checkout): boolean {
  return reference.startsWith(referenceOf(''));
}

/** Whether a restore has lost the checkout. A proxy's 404 has no details. */
export function isLost(error: unknown): boolean {
  return error instanceof StoreError && error.details?.code === 404;
}

/** The shop repeats the cancellations of a line in their sequence, so each keeps its number. */
export function hasSameNumber(one: Refund, other: Refund): boolean {
  return one.name === other.name && one.number === other.number;
}

export function isSame(one: Refund, other: Refund): boolean {
  const terms = ({ quantity, units = [], amount, pay_back }: Refund) =>
    JSON.stringify([quantity, units, amount, pay_back]);
  return hasSameNumber(one, other) && terms(one) === terms(other);
}

export const sum = (numbers: number[]) => numbers.reduce((a, b) => a + b, 0);

/** The lines that have tickets left after these cancellations, and what the tickets are worth. */
export function remainder({ lines }: Checkout, cancellations: Refund[]) {
  return lines.flatMap(({ name, quantity: bought, unit_price }) => {
    const own = cancellations.filter((one) => one.name === name);
    const quantity = bought - sum(own.map((one) => one.quantity));
    const price = Number(toCents(unit_price));
    const left = bought * price - sum(own.map((one) => Number(toCents(one.amount))));
    return quantity > 0 ? { name, quantity, cents: Math.min(quantity * price, left) } : [];
  });
}
