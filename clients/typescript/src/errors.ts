import type { ErrorDetails, Refusal, Restore } from './types.ts';

interface Facts {
  status?: number | undefined;
  details?: ErrorDetails | undefined;
  cause?: unknown;
}

/** The store did not do what a call asked for. Each subclass needs its own reaction. */
export class StoreError extends Error {
  override readonly name: string = 'StoreError';
  /** The HTTP status, if an answer has decided the call. */
  readonly status: number | undefined;
  /** The field `error` of that answer. */
  readonly details: ErrorDetails | undefined;

  constructor(message: string, facts: Facts = {}) {
    super(message, 'cause' in facts ? { cause: facts.cause } : {});
    this.status = facts.status;
    this.details = facts.details;
  }
}

/** Status 409 with a reason. */
export class RefusedError extends StoreError {
  override readonly name = 'RefusedError';
  readonly refusal: Refusal;

  constructor(message: string, details: ErrorDetails) {
    super(message, { status: 409, details });
    this.refusal = details as Refusal;
  }
}

/** No front end has answered in time, and the call has had no effect. */
export class UnavailableError extends StoreError {
  override readonly name = 'UnavailableError';
}

/** A write may have happened, or may still happen. Repeat it with the same key and body. */
export class UnknownOutcomeError extends StoreError {
  override readonly name = 'UnknownOutcomeError';
  readonly key: string;

  constructor(message: string, key: string, cause: unknown) {
    super(`${message}; the outcome is unknown, so repeat the request with its key`, { cause });
    this.key = key;
  }
}

/** The reader's cursor in the feed is gone. Read it all again, and compare with your records. */
export class PlaceLostError extends StoreError {
  override readonly name = 'PlaceLostError';
  readonly restores: readonly Restore[];

  /**
   * @param restores all restores of the store, oldest first; any of them can have lost the cursor.
   *   Without one, the orders after the cursor are archived, or it belongs to another store
   */
  constructor(gone: StoreError, restores: readonly Restore[]) {
    super(gone.message, { status: gone.status, details: gone.details });
    this.restores = restores;
  }
}

/**
 * A server can have a copy of this package in each of its bundles, and share one client among them.
 * So `instanceof` looks for a mark that all copies have in common. The caller passes the class's
 * name as a text, because a minifier renames classes.
 */
function recognizeInEveryCopy(name: string, type: { prototype: StoreError }): void {
  const mark = Symbol.for(`toystore-client.${name}`);
  Object.defineProperty(type.prototype, mark, { value: true });
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, error: unknown): boolean {
      // A program's own subclass inherits this method, and keeps the ordinary test.
      return this === type
        ? mark in Object(error)
        : Function.prototype[Symbol.hasInstance].call(this, error);
    },
  });
}

recognizeInEveryCopy('StoreError', StoreError);
recognizeInEveryCopy('RefusedError', RefusedError);
recognizeInEveryCopy('UnavailableError', UnavailableError);
recognizeInEveryCopy('UnknownOutcomeError', UnknownOutcomeError);
recognizeInEveryCopy('PlaceLostError', PlaceLostError);
