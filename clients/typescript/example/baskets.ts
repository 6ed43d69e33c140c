// How many seats a visitor can hold without paying. A reservation lasts over half an hour once its
// payment has begun, and meanwhile nobody else can sell its seats.

import type { Checkout } from 'toystore-client';
import type { Season } from './season.ts';
import { HttpError } from './web.ts';

type Line = { name: string; quantity: number };

/** The lines of the unpaid baskets up to this one. So the older of two simultaneous baskets stays. */
export function unpaidUpTo(id: string, oldestFirst: Checkout[]): Line[] {
  return oldestFirst
    .slice(0, oldestFirst.findIndex((one) => one.id === id) + 1)
    .filter(({ state }) => state === 'reserved' || state === 'waiting')
    .flatMap(({ lines }) => lines);
}

/** Counts by pool, or by product if it has none. One ticket alone fits, however large it is. */
export function fits(lines: Line[], season: Season, most: number): boolean {
  const held = new Map<string, number>();
  for (const { name, quantity } of lines) {
    const pools = season.poolsOf(name).map((pool) => pool.name);
    for (const stock of pools[0] ? pools : [name]) {
      const places = quantity * Math.min(season.offer(name)?.places ?? 1, most);
      held.set(stock, (held.get(stock) ?? 0) + places);
    }
  }
  return [...held.values()].every((places) => places <= most);
}

export const tooMany = (most: number) =>
  new HttpError(
    409,
    `You can hold at most ${most} seats at a time, in all your unpaid baskets together. ` +
      'Choose fewer, or first pay or give up a basket. For a larger group, ask the box office.',
  );
