// Loads the modules of the pages as a browser in Tokyo would for a store in Berlin, and makes what the store would answer.

import process from 'node:process';

process.env.TZ = 'Asia/Tokyo';
globalThis.document = {querySelector: (meta) => (meta.includes('zone') ? {getAttribute: () => 'Europe/Berlin'} : null)};

export const load = (name) => import(`../../main/resources/toystore/page/${name}.js`);

export const pool = (name, fields) =>
  ({name, quantity: 100, reserved: 0, sold: 0, limit: 0, state: 'open', queue: false, pace: 0, waiting: 0, ...fields});

/** `uses` is such as {Hall: 4}. */
export const product = (uses, fields) => ({
  name: 'Ticket', price: '10.00', quantity: 50, own_quantity: 50, reserved: 0, sold: 0, limit: 0, restock: 'never', state: 'open',
  uses: Object.entries(uses).map(([name, quantity]) => ({name, quantity})), ...fields,
});

export const byName = (...pools) => new Map(pools.map((one) => [one.name, one]));

/** An order of three tickets at 30.00. Each refund needs only the fields that matter. */
export function account(fields = {}, ...refunds) {
  const order = {number: 41, name: 'Ticket', quantity: 3, unit_price: '30.00', ...fields};
  let remaining = order.quantity;
  return {
    order, tickets: [],
    refunds: refunds.map(({units = [], ...refund}) => ({quantity: units.length, units, remaining: remaining -= units.length, pay_back: true, ...refund})),
  };
}
