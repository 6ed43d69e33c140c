// Gives all pages the words for the store's `availability`, and the times and the queue that a product has from its pools.

/**
 * @typedef {{name: string, quantity: number}} Use
 * @typedef {{name: string, quantity: number, reserved: number, sold: number, held?: number, limit: number, state?: string,
 *     opens_at?: string, closes_at?: string, own_quantity?: number, restock?: string, uses?: Use[], title?: string, group?: string,
 *     listed?: boolean, availability?: string, starts_at?: string, part_of?: string, door?: boolean, door_for_all?: boolean, called_off?: string,
 *     version?: number, own_version?: number}} Stock a product or pool
 * @typedef {Stock & {queue: boolean, pace: number, waiting: number}} Pool
 * @typedef {ReturnType<typeof availability>} Availability
 */

/** @type {Record<string, string>} */
export const STATUS_NAMES = {
  called_off: 'Called off', closed: 'Sale closed', upcoming: 'Not open yet', on_sale: 'On sale', all_reserved: 'All reserved', sold_out: 'Sold out',
};

/** @param {Stock} stock */
export const sizeOf = ({quantity, reserved, sold, held = 0}) => quantity + reserved + sold + held;

/** @param {Stock} stock a pool has no `availability` */
const ownStatus = ({state = 'open', quantity, reserved}) => (state !== 'open' ? state : quantity > 0 ? 'on_sale' : reserved > 0 ? 'all_reserved' : 'sold_out');

/**
 * @param {Stock} stock
 * @param {Map<string, Pool>} pools
 */
export function availability(stock, pools = new Map()) {
  const uses = (stock.uses ?? []).flatMap(({name, quantity: each}) => {
    const pool = pools.get(name);
    return pool ? [{pool, each}] : [];
  });
  /** @type {{pool: Stock, each: number}[]} what one unit takes of the own stock, and of each pool */
  const needs = [{pool: {...stock, quantity: stock.own_quantity ?? stock.quantity}, each: 1}, ...uses];
  const opens = needs.map(({pool}) => (pool.opens_at ? Date.parse(pool.opens_at) : -Infinity));
  const closes = needs.map(({pool}) => (pool.closes_at ? Date.parse(pool.closes_at) : Infinity));
  const [opensMs, closesMs] = [Math.max(...opens), Math.min(...closes)];
  // The call-off of one evening ends the sale of a pass, but the sold ones stay valid for the others.
  const evenings = uses.map(({pool}) => pool).filter((pool) => pool.starts_at);
  const staysValid = evenings.some((pool) => pool.called_off) && evenings.some((pool) => !pool.called_off);
  return {
    status: staysValid ? 'closed' : stock.availability ?? ownStatus(stock), uses, needs,
    plain: uses.length === 0 && !stock.opens_at && !stock.closes_at,
    opensMs, closesMs, opener: needs[opens.indexOf(opensMs)].pool, closer: needs[closes.indexOf(closesMs)].pool,
    total: Math.min(...needs.map(({pool, each}) => Math.floor(sizeOf(pool) / each))),
    queue: /** @type {Pool[]} */ (needs.map(({pool}) => pool)).find((pool) => pool.queue),
  };
}
