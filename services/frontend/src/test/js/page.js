// Loads the modules of the pages as a browser in Berlin would, and makes what the store would answer.

import process from 'node:process';

process.env.TZ = 'Europe/Berlin';

export const load = (name) => import(`../../main/resources/toystore/page/${name}.js`);

export const pool = (name, fields) =>
  ({name, quantity: 100, reserved: 0, sold: 0, limit: 0, state: 'open', queue: false, pace: 0, waiting: 0, ...fields});

/** `uses` is such as {Hall: 4}. */
export const product = (uses, fields) => ({
  name: 'Ticket', price: '10.00', quantity: 50, own_quantity: 50, reserved: 0, sold: 0, limit: 0, restock: 'never', state: 'open',
  uses: Object.entries(uses).map(([name, quantity]) => ({name, quantity})), ...fields,
});

export const byName = (...pools) => new Map(pools.map((one) => [one.name, one]));
