// Decides what the shop can offer of each kind of ticket.

import type { Pool, Product } from 'toystore-client';
import { eveningsAmong, type Evening, type Programme } from './programme.js';

export type Offer = { product: Product; places: number; evenings: Evening[] } & (
  { state: 'on sale' | 'all reserved' | 'sold out' | 'closed' } | { state: 'later'; opens: number }
);

/** @param queue the pool with the queue, which buyers can join before it opens */
export function offerOf(product: Product, queue: Pool, pools: Pool[], programme: Programme): Offer {
  const unitsOf = (pool: Pool) =>
    product.uses?.find(({ name }) => name === pool.name)?.quantity ?? 0;
  const used = pools.filter((pool) => unitsOf(pool) > 0);
  const names = used.map(({ name }) => name);
  const evenings = eveningsAmong(names, programme);
  // The queue's pool may count a family ticket as one, so an evening tells the number of people.
  const hall = used.find(({ name }) => name === evenings[0]?.pool) ?? queue;
  const offer = { product, places: unitsOf(hall), evenings };
  if (product.state === 'closed') return { ...offer, state: 'closed' };

  // A product opens when it and all its pools have opened.
  const opens = Math.max(...[product, ...used].map(opening));
  const opensWithQueue = queue.state === 'upcoming' && opens <= opening(queue);
  if (product.state === 'upcoming' && !opensWithQueue) return { ...offer, state: 'later', opens };

  if (product.quantity > 0) return { ...offer, state: 'on sale' };
  // Reserved places can become free again, so only paid ones make a ticket sold out.
  const mayReturn =
    (product.own_quantity ?? 0) + (product.reserved ?? 0) > 0 &&
    used.every((pool) => pool.quantity + pool.reserved >= unitsOf(pool));
  return { ...offer, state: mayReturn ? 'all reserved' : 'sold out' };
}

export function opening({ opens_at }: { opens_at?: string }): number {
  return opens_at ? Date.parse(opens_at) : 0;
}
