// Whether the box office may refund an amount, or refund without paying back. The example shop of
// release 1.1.0 pays the whole price for each cancellation, and it may still serve an upgraded store.

import {h} from '../common/elements.js';
import {isNotUpgraded, read} from '../common/api.js';
import {live} from './live.js';

const PAUSE_MS = 15_000;

/** @return {import('./live.js').Live<{amounts: boolean, upgrading?: boolean}>} */
export const liveOptions = () => live('refund options', () => read('/refund-options').catch((error) => {
  if (isNotUpgraded(error)) {
    return {amounts: false, upgrading: true};
  }
  throw error;
}), {pause: () => PAUSE_MS});

export const allowsAmounts = () => liveOptions().data?.amounts === true;

/** @param {string} what is not offered, such as "Exchanges" */
export function whyNot(what) {
  const options = liveOptions().data;
  return options?.amounts === false && h('p', {class: 'note no-amounts'}, options.upgrading ? `${what} are off until all nodes of the store are upgraded.`
    : [`${what} are off, because this store was upgraded, and an older shop would pay the whole price for each of them. `,
      'Once your shop obeys “amount” and “pay_back”, your operator can allow them with the setting “office.amounts: true”.']);
}
