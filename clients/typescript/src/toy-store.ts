import { Api } from './api.js';
import { callOptions, checkedOptions, checkType, fields, kindOf } from './arguments.js';
import { PlaceLostError, StoreError, UnavailableError } from './errors.js';
import { jitter } from './retries.js';
import type * as T from './types.js';

/** How long the feed waits before it asks again, when it is up to date or the store is down. */
const FEED_PAUSE_MS = 500;

const full = { view: 'full' } as const;

export interface FeedOptions {
  /** The id of the last event that the reader has, or `now`. By default, the feed's beginning. */
  after?: string | undefined;
  /** With false, the iterator ends when it is up to date, and throws if the store is down. */
  follow?: boolean | undefined;
  /** Called each time that the store has not answered within the client's time limit. */
  onUnavailable?: ((error: UnavailableError) => void) | undefined;
  signal?: AbortSignal | undefined;
}

/** A client of a store, with a method for each daily task. Reads return the full view. */
export class ToyStore extends Api {
  async product(name: string, options?: T.CallOptions): Promise<T.Product> {
    return data(
      this.get('/products/{name}', { ...callOptions(options), path: { name }, query: full }),
    );
  }

  async products(options?: T.CallOptions): Promise<T.Product[]> {
    if (kindOf((options as { query?: unknown } | undefined)?.query) === 'Object') {
      throw new TypeError("products returns all products; for a query, use list('/products')");
    }
    return all(this.list('/products', { ...callOptions(options), query: full }));
  }

  async pool(name: string, options?: T.CallOptions): Promise<T.Pool> {
    return data(this.get('/pools/{name}', { ...callOptions(options), path: { name } }));
  }

  async pools(options?: T.CallOptions): Promise<T.Pool[]> {
    return all(this.list('/pools', callOptions(options)));
  }

  /** Makes all changes or none, and returns the states of the changed products and pools. */
  async changeProducts(
    user: string,
    changes: T.ProductChange[],
    options?: T.WriteOptions,
  ): Promise<T.PostBody<'/product-changes'>['data']> {
    return data(
      this.post('/product-changes', { ...callOptions(options), body: { user, changes } }),
    );
  }

  /** Buys one product at once, and returns the number of the order. */
  async buy(purchase: T.RequestBody<'/orders'>, options?: T.WriteOptions): Promise<number> {
    return (await data(this.post('/orders', { ...callOptions(options), body: purchase })))
      .order_number;
  }

  /**
   * Reserves all lines or none. With `wait`, the checkout can get a place in a queue instead. A
   * repeated key returns its checkout even if that has ended, so look at the state.
   */
  async createCheckout(basket: T.Basket, options?: T.WriteOptions): Promise<T.Checkout> {
    return data(this.post('/checkouts', { ...callOptions(options), body: basket }));
  }

  async checkout(id: string, options?: T.CallOptions): Promise<T.Checkout> {
    return data(this.get('/checkouts/{id}', { ...callOptions(options), path: { id } }));
  }

  /** All checkouts of a customer, with a reference, or that are reserved or wait, oldest first. */
  async checkouts(query: T.CheckoutQuery, options?: T.CallOptions): Promise<T.Checkout[]> {
    query = { ...full, ...fields('query', query) };
    return all(this.list('/checkouts', { ...callOptions(options), query }));
  }

  /**
   * Reads a checkout until it no longer waits. The further back it is, the less often this asks. A
   * store that fails after the first answer only delays it.
   *
   * @returns the checkout as it was last read: reserved if it has its turn, released or expired if
   *   it has lost its place, and waiting if `longestMs` has passed. It then keeps its place
   */
  async awaitTurn(
    id: string,
    options: { longestMs?: number; signal?: AbortSignal } = {},
  ): Promise<T.Checkout> {
    const { longestMs = Infinity, signal } = checkedOptions(options);
    if (!(typeof longestMs === 'number' && longestMs >= 0)) {
      throw new TypeError(`longestMs must be a number of 0 or more, not ${longestMs}`);
    }
    const end = performance.now() + longestMs;
    let checkout = await this.checkout(id, { signal });
    while (checkout.state === 'waiting') {
      const { ahead } = checkout;
      const pauseMs = jitter(
        ahead === undefined ? 2_000 : Math.min(Math.max(10 * ahead, 400), 5_000),
      );
      await this.pause(Math.max(0, Math.min(pauseMs, end - performance.now())), signal);
      const timeoutMs = Math.min(this.timeoutMs, end - performance.now());
      if (timeoutMs <= 0) {
        break;
      }
      try {
        checkout = await this.checkout(id, { signal, timeoutMs });
      } catch (error) {
        if (!(error instanceof UnavailableError)) {
          throw error;
        }
      }
    }
    return checkout;
  }

  /**
   * Places the orders of a checkout. After a `RefusedError` no confirm can succeed, so the payment
   * can be refunded, unless the reason is `waiting`. Status 404 means that a restore has lost the
   * checkout. After any other error, confirm again.
   *
   * @param body with `if_expired: 'retry'`, an expired checkout takes its units again if it can.
   *   Send that with every confirm or with none
   */
  async confirm(
    id: string,
    body: T.RequestBody<'/checkouts/{id}/confirm'> = {},
    options?: T.CallOptions,
  ): Promise<T.ConfirmedCheckout> {
    const confirmed = this.post('/checkouts/{id}/confirm', {
      ...callOptions(options),
      path: { id },
      body,
    });
    return (await data(confirmed)) as T.ConfirmedCheckout;
  }

  /** Returns the reserved units, or gives up the place in a queue. */
  async release(id: string, options?: T.CallOptions): Promise<T.Checkout> {
    return data(
      this.post('/checkouts/{id}/release', { ...callOptions(options), path: { id }, body: {} }),
    );
  }

  /** Keeps a reservation for at least this many seconds from now, within 24 hours in all. */
  async extend(id: string, seconds: number, options?: T.WriteOptions): Promise<T.Checkout> {
    const body = { expires_in: seconds };
    return data(
      this.post('/checkouts/{id}/extend', { ...callOptions(options), path: { id }, body }),
    );
  }

  async order(number: number, options?: T.CallOptions): Promise<T.Order> {
    return data(
      this.get('/orders/{number}', { ...callOptions(options), path: { number }, query: full }),
    );
  }

  /** Takes back units of an order. Pay the money back only after this has succeeded. */
  async cancel(
    number: number,
    body: T.RequestBody<'/orders/{number}/cancellations'>,
    options?: T.WriteOptions,
  ): Promise<T.Cancellation> {
    return data(
      this.post('/orders/{number}/cancellations', {
        ...callOptions(options),
        path: { number },
        body,
      }),
    );
  }

  async cancellations(number: number, options?: T.CallOptions): Promise<T.Cancellation[]> {
    return all(
      this.list('/orders/{number}/cancellations', { ...callOptions(options), path: { number } }),
    );
  }

  /** The sold and cancelled units with their money, by day or by product. */
  async report(query: T.ReportQuery = {}, options?: T.CallOptions): Promise<T.SalesRow[]> {
    return data(this.get('/reports/sales', { ...callOptions(options), query }));
  }

  /**
   * Every event once and in order, also across failures of the store. Keep the id of each event
   * with its effect, and pass it as `after` at the next start. Ignore types that you do not know.
   *
   * @throws PlaceLostError if a restore has lost the reader's last event, or the next is archived
   */
  async *feed(options: FeedOptions = {}): AsyncGenerator<T.FeedEvent, void> {
    options = checkedOptions(options);
    const { follow = true, onUnavailable, signal } = options;
    checkType('follow', follow, 'boolean');
    checkType('onUnavailable', onUnavailable ?? undefined, 'function');
    for (let { after } = options; ;) {
      const page = await this.#eventsAfter(after, signal).catch((error: unknown) => {
        if (!follow || !(error instanceof UnavailableError)) {
          throw error;
        }
        onUnavailable?.(error);
      });
      const events = page?.body.data ?? [];
      for (const event of events) {
        signal?.throwIfAborted();
        yield event;
      }
      // Also an empty page has a link, which turns `now` into a place.
      after = page?.next ?? events.at(-1)?.id ?? after;
      if (events.length === 0) {
        if (!follow) {
          return;
        }
        await this.pause(jitter(FEED_PAUSE_MS), signal);
      }
    }
  }

  async #eventsAfter(after: string | undefined, signal: AbortSignal | undefined) {
    try {
      return await this.get('/events', { signal, query: { ...full, after, limit: 1000 } });
    } catch (error) {
      if (!(error instanceof StoreError && error.status === 410)) {
        throw error;
      }
      // Only the message tells the two causes apart.
      const archived = error.message.includes('is archived');
      const restores = archived ? [] : await data(this.get('/restores', { signal }));
      throw new PlaceLostError(error, restores);
    }
  }
}

async function data<Data>(answer: Promise<T.Answer<{ data: Data }>>): Promise<Data> {
  return (await answer).body.data;
}

async function all<Item>(items: AsyncIterable<Item>): Promise<Item[]> {
  const list: Item[] = [];
  for await (const item of items) {
    list.push(item);
  }
  return list;
}
