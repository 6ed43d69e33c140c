// How many seats a visitor can hold without paying. A reservation lasts over half an hour once its
// payment has begun, and meanwhile nobody else can sell its seats.

import type { Checkout } from 'toystore-client';
import type { Season } from './season.ts';
import { HttpError } from './web.ts';

type Line = { name: string; quantity: number };

/**
 * Returns the lines of this basket and of the older ones, as far as they are unpaid. Newer baskets
 * do not count, so the older of two simultaneous baskets is the one that stays.
 */
export function unpaidUpTo(id: string, oldestFirst: Checkout[]): Line[] {
  return oldestFirst
    .slice(0, oldestFirst.findIndex((one) => one.id === id) + 1)
    .filter(({ state }) => state === 'reserved' || state === 'waiting')
    .flatMap(({ lines }) => lines);
}

/**
 * Whether the lines hold at most `most` seats of each pool, or of each product without a pool. A
 * single ticket always fits, however many seats it has.
 */
export function fits(lines: Line[], season: Season, most: number): boolean {
  const held = new Map<string, number>();
  for (const { name, quantity } of lines) {
    const pools = season.poolsOf(name).map((pool) => pool.name);
    for (const stock of pools[0] ? pools : [name]) {
      const seats = quantity * Math.min(season.offer(name)?.seats ?? 1, most);
      held.set(stock, (held.get(stock) ?? 0) + seats);
    }
  }
  return [...held.values()].every((seats) => seats <= most);
}

export const tooMany = (most: number) =>
  new HttpError(
    409,
    `You can hold at most ${most} seats at a time, in all your unpaid baskets together. ` +
      'Choose fewer, or first pay or give up a basket. For a larger group, ask the box office.',
  );
