// Short names for the generated types.

import type { components, operations, paths } from './generated.ts';

type Schemas = components['schemas'];
type Json<T> = T extends { content: { 'application/json': infer Body } } ? Body : never;
type With<T, Fields extends keyof T> = T & Required<Pick<T, Fields>>;

export type AdmissionCount = Schemas['AdmissionCount'];
export type Availability = Schemas['Availability'];
export type CallOff = Schemas['CallOff'];
export type Checkout = Schemas['Checkout'];
export type FeedEvent = Schemas['FeedEvent'];
export type Order = Schemas['Order'];
export type OrderTicket = Schemas['OrderTicket'];
export type Payout = Schemas['Payout'];
export type Payouts = Schemas['Payouts'];
export type Pool = Schemas['Pool'];
export type Product = Schemas['Product'];
export type ProductChange = Schemas['ProductChange'];
export type ProductSummary = Pick<Product, 'name' | 'price' | 'quantity'>;
export type Refund = Schemas['Cancellation'];
export type Restore = Schemas['Restore'];
export type SalesRow = Schemas['SalesRow'];
export type Seller = Schemas['Seller'];
export type StreamEvent = Schemas['StreamEvent'];
export type Takings = Schemas['Takings'];
export type Ticket = Schemas['Ticket'];

export type Basket = RequestBody<'/checkouts'>;
export type CallOffRequest = RequestBody<'/pools/{name}/call-off'>;
export type ExchangeRequest = RequestBody<'/orders/{number}/exchanges'>;
export type CheckoutQuery = Omit<Query<operations['listCheckouts']>, 'view'>;
export type ReportQuery = Query<operations['getSalesReport']>;
export type TakingsQuery = Query<operations['getTakings']>;

/** A checkout whose lines have become orders. */
export interface ConfirmedCheckout extends Checkout {
  state: 'confirmed';
  lines: With<Checkout['lines'][number], 'order_number'>[];
}

/** The answer to an admission or its undo. `places` is the number of people. */
export type ScannedTicket = With<Ticket, 'places'>;

/** An order as it is now. An event of the feed shows the order as it was placed. */
export type CurrentOrder = With<Order, 'cancelled'>;

/** The caller collects a positive `difference`, and returns a negative one. */
export type Exchange = Omit<Schemas['Exchange'], 'checkout'> & { checkout: ConfirmedCheckout };

type CancellationBody = RequestBody<'/orders/{number}/cancellations'>;

export type RefundRequest =
  | CancellationBody
  | (Omit<CancellationBody, 'restock'> & { quantity: 0; amount: Schemas['Amount'] });

/** The field `error` of an answer. */
export type ErrorDetails = Schemas['Error']['error'];

type Reason = Schemas['RefusalReason'];

/** The fields that always come with a reason. */
interface FieldsOfReason {
  out_of_stock: 'lines';
  limit_exceeded: 'lines';
  price_changed: 'total';
  too_many: 'remaining';
  not_open: 'opens_at';
  replaced: 'ticket';
  wrong_place: 'ticket';
  not_admitted: 'ticket';
  too_much: 'remaining_amount';
}

/** The fields that come with a reason on some routes. A refused cancellation has no `ticket`. */
interface OptionalFieldsOfReason {
  expired: 'cause';
  cancelled: 'ticket';
  already_admitted: 'ticket';
  too_many: 'ticket';
}

/** Why the status is 409. A test of `reason` narrows it. A later store can add reasons. */
export type Refusal = {
  [R in Reason]: { reason: R; message: string } & (R extends keyof FieldsOfReason
    ? Required<Pick<ErrorDetails, FieldsOfReason[R]>>
    : unknown) &
    (R extends keyof OptionalFieldsOfReason
      ? Pick<ErrorDetails, OptionalFieldsOfReason[R]>
      : unknown);
}[Reason];

type PathsWith<Item> = { [P in keyof paths]: paths[P] extends Item ? P : never }[keyof paths];
type Answering<Success> = PathsWith<{ get: { responses: { 200: Success } } }>;

export type GetPath = Answering<{ content: { 'application/json': unknown } }>;
export type PostPath = PathsWith<{ post: object }>;
export type StreamPath = Answering<{ content: { 'text/event-stream': unknown } }>;
/** The lists that end. The feed always has a next page. */
export type ListPath = Exclude<Answering<{ headers: { Link: unknown } }>, '/events'> & GetPath;

export type RequestBody<P extends PostPath> = Json<NonNullable<paths[P]['post']['requestBody']>>;
export type GetBody<P extends GetPath> = Json<paths[P]['get']['responses'][200]>;
export type PostBody<P extends PostPath> = Json<paths[P]['post']['responses'][200]>;
export type ListItem<P extends ListPath> = GetBody<P> extends { data: (infer T)[] } ? T : never;

type Query<Operation extends { parameters: { query?: unknown } }> = NonNullable<
  Operation['parameters']['query']
>;

export interface CallOptions {
  /** Ends the call. A write that may have arrived then throws an `UnknownOutcomeError`. */
  signal?: AbortSignal | undefined;
  /** How long the call may take with all its retries. The default is that of the client. */
  timeoutMs?: number | undefined;
}

export interface GroupOptions extends CallOptions {
  /** Selects one show or line of goods. */
  group?: string | undefined;
}

export interface CallOffOptions extends CallOptions {
  /** Called with each answer that is not yet `done`. */
  onProgress?: ((state: CallOff) => void) | undefined;
}

export interface WriteOptions extends CallOptions {
  /**
   * The `Idempotency-Key`, by default a random one. A program that must not write twice after its
   * own crash chooses the key, and stores it first.
   */
  key?: string | undefined;
}

export interface OrderWriteOptions extends WriteOptions {
  /**
   * The `proof` that came with the order's number. After a restore, the number can name another
   * buyer's order, which then refuses the write with the reason `wrong_order`. A write to such a
   * number without a proof gets status 428.
   */
  proof?: string | undefined;
}

export interface OrderReadOptions extends CallOptions {
  /**
   * The `proof` that came with the order's number. After a restore, the number can name another
   * buyer's order, which then refuses the read with the reason `wrong_order`. Without a proof, the
   * tickets of such a number have no codes.
   */
  proof?: string | undefined;
}

/** A new order. */
export interface Purchase {
  order_number: number;
  proof: string;
}

export type GetOptions<P extends GetPath | StreamPath> = (P extends '/orders/{number}/tickets'
  ? OrderReadOptions
  : CallOptions) &
  Pick<paths[P]['get']['parameters'], 'path' | 'query'>;
export type PostOptions<P extends PostPath> = (P extends `/orders/${string}`
  ? OrderWriteOptions
  : WriteOptions) &
  Pick<paths[P]['post']['parameters'], 'path'> & { body: RequestBody<P> };

/** The last argument of a read, which may be left out if the route requires no parameter. */
export type GetArguments<P extends GetPath | StreamPath> = paths[P]['get']['parameters'] extends
  | { path: object }
  | { query: object }
  ? [options: GetOptions<P>]
  : [options?: GetOptions<P>];

/** An answer with status 200. */
export interface Answer<Body> {
  body: Body;
  /** The names are in lower case. */
  headers: Record<string, string | string[] | undefined>;
  /** The value of `after` for the next page, if the answer links to one. */
  next: string | undefined;
}
