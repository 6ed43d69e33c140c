import { Api } from './api.ts';
import { callOptions, checkedOptions, checkType, fields, kindOf } from './arguments.ts';
import { PlaceLostError, StoreError, UnavailableError } from './errors.ts';
import { eventNames } from './generated.ts';
import { jitter } from './retries.ts';
import type * as T from './types.ts';

/** How long the feed waits before it asks again, when it is up to date or the store is down. */
const FEED_PAUSE_MS = 500;

/** A call-off that only waits for held units may answer at once. */
const CALL_OFF_PAUSE_MS = 100;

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

/** A client of a store, with a method for each daily task. */
export class ToyStore extends Api {
  /** Returns all fields of a product. The catalog answers each call. */
  async product(name: string, options?: T.CallOptions): Promise<T.Product> {
    return data(
      this.get('/products/{name}', { ...callOptions(options), path: { name }, query: full }),
    );
  }

  /**
   * Returns the name, price and quantity of a product. The front end answers from its cache, unless
   * the product uses a pool. The cache is never out of date.
   */
  async productSummary(name: string, options?: T.CallOptions): Promise<T.ProductSummary> {
    return data(this.get('/products/{name}', { ...callOptions(options), path: { name } }));
  }

  async products(options?: T.GroupOptions): Promise<T.Product[]> {
    if (kindOf((options as { query?: unknown } | undefined)?.query) === 'Object') {
      throw new TypeError("products selects only by group; for a query, use list('/products')");
    }
    const query = { ...full, group: options?.group };
    return all(this.list('/products', { ...callOptions(options), query }));
  }

  async pool(name: string, options?: T.CallOptions): Promise<T.Pool> {
    return data(this.get('/pools/{name}', { ...callOptions(options), path: { name } }));
  }

  async pools(options?: T.GroupOptions): Promise<T.Pool[]> {
    const group = options?.group;
    const filter = group === undefined ? {} : { query: { group } };
    return all(this.list('/pools', { ...callOptions(options), ...filter }));
  }

  /** The seller's currency and time zone, as far as the store's settings name them. */
  async seller(options?: T.CallOptions): Promise<T.Seller> {
    return data(this.get('/seller', callOptions(options)));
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
    return (await this.purchase(purchase, options)).order_number;
  }

  /** Like {@link buy}, but also returns the proof, which a later write to the order should send. */
  async purchase(body: T.RequestBody<'/orders'>, options?: T.WriteOptions): Promise<T.Purchase> {
    const answer = await this.post('/orders', { ...callOptions(options), body });
    return { ...answer.body.data, proof: answer.headers['order-proof'] as string };
  }

  /**
   * Reserves all lines or none. With `wait`, the checkout can get a position in a queue instead. A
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
    return all(this.list('/checkouts', { ...callOptions(options), query }));
  }

  /**
   * Reads a checkout until it no longer waits. The further back the checkout is in its queue, the
   * less often the client asks. If the store becomes unavailable after the first answer, the client
   * keeps asking.
   *
   * @returns the checkout as it was last read: reserved if it has its turn, released or expired if
   *   it has lost its position, and waiting if `longestMs` has passed. It then keeps its position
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

  /** Returns the reserved units, or gives up the position in a queue. */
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

  /** An order, with the number of its units that are `cancelled` by now. */
  async order(number: number, options?: T.CallOptions): Promise<T.CurrentOrder> {
    const parts = callOptions(options);
    const order = await data(
      this.get('/orders/{number}', { ...parts, path: { number }, query: full }),
    );
    if (order.cancelled !== undefined) {
      return { ...order, cancelled: order.cancelled };
    }
    // A replica without a leader leaves the field out. Assuming 0 would hide cancelled units.
    const units = await data(
      this.get('/cancelled-units', { ...parts, query: { orders: [number] } }),
    );
    return { ...order, cancelled: units[0]?.quantity ?? 0 };
  }

  /**
   * Takes back tickets of an order. With the quantity 0, it only gives money back. After it has
   * succeeded, the shop pays the `amount` of the answer, unless `pay_back` is false.
   */
  async refund(
    number: number,
    body: T.RefundRequest,
    options?: T.OrderWriteOptions,
  ): Promise<T.Refund> {
    // The store compares a repeated key's body with the first one. The bodies that it has stored
    // contain `if_unused`, so the client keeps sending this field.
    const { if_unused = body.quantity > 0 } = fields('body', body);
    return this.cancel(number, { ...body, if_unused }, options);
  }

  /** Has the effect and the result of {@link refund}. Repeat a key with the method that sent it. */
  async cancel(
    number: number,
    body: T.RefundRequest,
    options?: T.OrderWriteOptions,
  ): Promise<T.Refund> {
    const request = body as T.RequestBody<'/orders/{number}/cancellations'>;
    const parts = { ...callOptions(options), path: { number }, body: request };
    return data(this.post('/orders/{number}/cancellations', parts));
  }

  /** All refunds of an order, oldest first. */
  async refunds(number: number, options?: T.CallOptions): Promise<T.Refund[]> {
    return all(
      this.list('/orders/{number}/cancellations', { ...callOptions(options), path: { number } }),
    );
  }

  /**
   * Cancels tickets of an order and sells others instead, all or nothing. A difference other
   * than 0 needs `paid_by`.
   */
  async exchange(
    number: number,
    body: T.ExchangeRequest,
    options?: T.OrderWriteOptions,
  ): Promise<T.Exchange> {
    const parts = { ...callOptions(options), path: { number }, body };
    return (await data(this.post('/orders/{number}/exchanges', parts))) as T.Exchange;
  }

  /**
   * Closes a pool and refunds its orders. It repeats the request until the store is done, and the
   * time limit applies to each request. After an error, call it again: no order is refunded twice.
   */
  async callOff(
    name: string,
    body: T.CallOffRequest,
    options?: T.CallOffOptions,
  ): Promise<T.CallOff> {
    const { onProgress, signal } = checkedOptions(options);
    checkType('onProgress', onProgress, 'function');
    const parts = { ...callOptions(options), path: { name }, body };
    for (; ; await this.pause(CALL_OFF_PAUSE_MS, signal)) {
      const state = await data(this.post('/pools/{name}/call-off', parts));
      if (state.done) {
        return state;
      }
      parts.body = state.number === undefined ? body : { ...body, number: state.number };
      onProgress?.(state);
    }
  }

  /** Records that staff pay all that an order is owed. Hand over its `amount`. */
  async payOut(
    number: number,
    body: T.RequestBody<'/orders/{number}/payouts'>,
    options?: T.OrderWriteOptions,
  ): Promise<T.Payout> {
    return data(
      this.post('/orders/{number}/payouts', { ...callOptions(options), path: { number }, body }),
    );
  }

  /** What staff still owe for an order, and what they have paid. */
  async payouts(number: number, options?: T.CallOptions): Promise<T.Payouts> {
    return data(
      this.get('/orders/{number}/payouts', { ...callOptions(options), path: { number } }),
    );
  }

  /** The tickets of a checkout, by its lines and units. It has none unless it is confirmed. */
  async checkoutTickets(id: string, options?: T.CallOptions): Promise<T.Ticket[]> {
    return all(this.list('/checkouts/{id}/tickets', { ...callOptions(options), path: { id } }));
  }

  /** Returns the tickets of an order. They always have their codes only if you give its proof. */
  orderTickets(number: number, options: T.CallOptions & { proof: string }): Promise<T.Ticket[]>;
  orderTickets(number: number, options?: T.OrderReadOptions): Promise<T.OrderTicket[]>;
  async orderTickets(number: number, options?: T.OrderReadOptions): Promise<T.OrderTicket[]> {
    return all(
      this.list('/orders/{number}/tickets', { ...callOptions(options), path: { number } }),
    );
  }

  /** Reads a ticket without using it. */
  async ticket(code: string, options?: T.CallOptions): Promise<T.Ticket> {
    return data(this.get('/tickets/{code}', { ...callOptions(options), path: { code } }));
  }

  /** Gives a ticket a new code. The old one no longer gets in, and the admissions stay. */
  async replaceTicket(
    number: number,
    unit: number,
    options?: T.OrderWriteOptions,
  ): Promise<T.Ticket> {
    return data(
      this.post('/orders/{number}/tickets/{unit}/replace', {
        ...callOptions(options),
        path: { number, unit },
        body: {},
      }),
    );
  }

  /**
   * Lets the holder of a code in, once at each door. A `RefusedError` has the reason and the
   * ticket, and status 404 means that no ticket has this code.
   *
   * @param at a pool from which the ticket took units, or its product if it took none
   */
  async admit(code: string, at: string, options?: T.WriteOptions): Promise<T.ScannedTicket> {
    return this.#scan({ code, at }, options);
  }

  /** Takes an admission back, so that the ticket can be admitted at that door again. */
  async undoAdmission(
    code: string,
    at: string,
    options?: T.WriteOptions,
  ): Promise<T.ScannedTicket> {
    return this.#scan({ code, at, undo: true }, options);
  }

  async #scan(body: T.RequestBody<'/admissions'>, options: T.WriteOptions | undefined) {
    const scanned = this.post('/admissions', { ...callOptions(options), body });
    return (await data(scanned)) as T.ScannedTicket;
  }

  /** How many are admitted at a door now. The count can lag by 2 s. */
  async admissionCount(at: string, options?: T.CallOptions): Promise<T.AdmissionCount> {
    return data(this.get('/admissions', { ...callOptions(options), query: { at } }));
  }

  /** The sold and cancelled units with their money, by day or by product. */
  async report(query: T.ReportQuery = {}, options?: T.CallOptions): Promise<T.SalesRow[]> {
    return data(this.get('/reports/sales', { ...callOptions(options), query }));
  }

  /** The money of one day, with a row for each `paid_by`, and one without it for the shop. */
  async takings(query: T.TakingsQuery = {}, options?: T.CallOptions): Promise<T.Takings[]> {
    return data(this.get('/reports/takings', { ...callOptions(options), query }));
  }

  /**
   * Yields every event once and in order, also across failures of the store. Save the id of each
   * event together with its effect, and pass the last id as `after` at the next start. The client
   * skips the kinds of event that it does not know.
   *
   * @throws PlaceLostError if a restore has lost the reader's last event, or the next is archived
   */
  async *allEvents(options: FeedOptions = {}): AsyncGenerator<T.FeedEvent, void> {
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
        if (eventNames.has(event.type)) {
          yield event;
        }
      }
      // Even an empty page has a link to the next one, which turns `now` into a cursor.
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
      return await this.get('/events', { signal, query: { after, limit: 1000 } });
    } catch (error) {
      if (!(error instanceof StoreError && error.status === 410)) {
        throw error;
      }
      // The error names the archived order. A store of release 2.0.0 does so only in its message.
      const archived =
        error.details?.requested !== undefined || error.message.includes('is archived');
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
