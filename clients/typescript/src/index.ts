export type { ClientOptions } from './api.js';
export {
  PlaceLostError,
  RefusedError,
  StoreError,
  UnavailableError,
  UnknownOutcomeError,
} from './errors.js';
export type { components, operations, paths } from './generated.js';
export { fromCents, toCents, type Money } from './money.js';
export { ToyStore, type FeedOptions } from './toy-store.js';
export type {
  AdmissionCount,
  Answer,
  AnyFeedEvent,
  Basket,
  CallOptions,
  Cancellation,
  Checkout,
  CheckoutQuery,
  ConfirmedCheckout,
  ErrorDetails,
  FeedEvent,
  Order,
  Pool,
  Product,
  ProductChange,
  Refund,
  RefundRequest,
  Refusal,
  ReportQuery,
  Restore,
  SalesRow,
  ScannedTicket,
  StreamEvent,
  Ticket,
  WriteOptions,
} from './types.js';
