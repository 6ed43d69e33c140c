import { ToyStore } from 'toystore-client';

const store = new ToyStore('http://127.0.0.1:12503');
const basket = { customer: 'c-17', lines: [{ name: 'Tux', quantity: 2 }] };
// All lines are reserved, or none. With the same key, a repetition gets the same checkout.
const checkout = await store.createCheckout(basket, { key: 'cart-9' });
if (checkout.state !== 'reserved') throw new Error(`this cart is ${checkout.state}`);
console.log(`Please pay ${checkout.total}`); // an exact text: 31.98
// The payment has arrived. If this throws a RefusedError, refund it.
const sold = await store.confirm(checkout.id, { if_expired: 'retry' });
console.log(`Your order has the number ${sold.lines[0]?.order_number}`);
