// Repeats a request at the front ends until one decides it, and works out what a failure means.

import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { NoAnswer, type Connections, type Stall } from './connections.ts';
import { RefusedError, StoreError, UnavailableError, UnknownOutcomeError } from './errors.ts';
import { parse } from './json.ts';
import type { Request } from './request.ts';
import type { CallOptions, ErrorDetails } from './types.ts';

/** If there are several front ends, the next one gets the request after this time. */
const ATTEMPT_MS = 3_000;
/** A sale can wait at the store for up to 5 s, and a copy of it would only add to the backlog. */
const WRITE_PATIENCE_MS = 6_000;
const FIRST_PAUSE_MS = 100;
const MAX_PAUSE_MS = 1_000;
/** Node.js would fire a longer timer at once. */
const MAX_TIMEOUT_MS = 2 ** 31 - 1;

/**
 * With these statuses the store judges the request itself, so a repetition would get the same
 * verdict.
 */
const VERDICTS = [400, 404, 409, 410, 413, 415, 422];

/** A response with its parsed body. The body of a stream is left unread. */
export interface Reply {
  response: IncomingMessage;
  body: unknown;
}

type Result = Reply | NoAnswer;

export class Retries {
  readonly #closed = new AbortController();
  /** The front end at which the next call begins. */
  #current = 0;
  private readonly connections: Connections;
  readonly timeoutMs: number;

  constructor(connections: Connections, timeoutMs: number) {
    this.connections = connections;
    this.timeoutMs = timeoutMs;
    checkTimeout(timeoutMs);
  }

  /** Returns an answer with status 200, or 304 for a conditional request. */
  async send(request: Request, options: CallOptions): Promise<Reply> {
    const deadline = performance.now() + checkTimeout(options.timeoutMs ?? this.timeoutMs);
    const { frontEnds } = this.connections;
    const attempts = new Attempts(request);
    const signal = this.endedBy(options.signal);
    try {
      for (let pauseMs = FIRST_PAUSE_MS; ; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
        for (const frontEnd of [
          ...frontEnds.slice(this.#current),
          ...frontEnds.slice(0, this.#current),
        ]) {
          signal.throwIfAborted();
          const leftMs = deadline - performance.now();
          if (leftMs <= 0) {
            throw attempts.outOfTime();
          }
          for (const result of await this.#attempt(frontEnd, request, leftMs, signal)) {
            const reply = attempts.judge(result);
            if (reply) {
              return reply;
            }
          }
          signal.throwIfAborted();
          if (frontEnds[this.#current] === frontEnd) {
            this.#current = (this.#current + 1) % frontEnds.length;
          }
        }
        // The pause is random, so that the clients of a store that was down do not return together.
        const waitMs = attempts.endRound() + jitter(pauseMs);
        if (performance.now() + waitMs >= deadline) {
          throw attempts.outOfTime();
        }
        await this.pause(waitMs, signal);
      }
    } catch (error) {
      throw signal.aborted && error === signal.reason ? attempts.aborted(error) : error;
    }
  }

  /**
   * Makes one attempt at a front end. If the client has only one front end and it stays silent, it
   * may be slow, or a firewall may have dropped the reused connection. So the request stays open,
   * and the client sends a copy on a new connection.
   *
   * @returns the result that settles the request, or else all results, with a refusal last
   */
  async #attempt(frontEnd: URL, request: Request, leftMs: number, call: AbortSignal) {
    const { connections } = this;
    const send = (limitMs: number, signal: AbortSignal, stall?: Stall): Promise<Result> =>
      connections
        .send(frontEnd, request, limitMs, signal, (response) => receive(request, response), stall)
        .catch((failure: NoAnswer) => failure);
    if (connections.frontEnds.length > 1) {
      return [await send(request.isSlow ? leftMs : Math.min(leftMs, ATTEMPT_MS), call)];
    }
    const end = performance.now() + leftMs;
    const settled = new AbortController();
    const signal = AbortSignal.any([call, settled.signal]);
    let winner: Result | undefined;
    const race = async (limitMs: number, stall?: Stall) => {
      const result = await send(limitMs, signal, stall);
      if (winner && !(result instanceof NoAnswer)) {
        result.response.destroy();
      } else if (settles(request, result)) {
        winner = result;
        settled.abort('settled');
      }
      return result;
    };
    let copy: Promise<Result> | undefined;
    const first = await race(leftMs, {
      afterMs: patienceMs(request, leftMs),
      react: () => (copy = race(end - performance.now())),
    });
    const results = copy ? [first, await copy] : [first];
    const rank = (result: Result) => Number(statusOf(result) === 409);
    return winner ? [winner] : results.sort((a, b) => rank(a) - rank(b));
  }

  /**
   * Waits for this time. Throws the signal's reason if it aborts, or an error if the client is
   * closed.
   */
  async pause(ms: number, callers: AbortSignal | undefined): Promise<void> {
    const signal = this.endedBy(callers);
    await setTimeout(ms, undefined, { signal }).catch(() => {});
    signal.throwIfAborted();
  }

  /**
   * Returns a signal that aborts with the caller's signal, or when the client is closed. That
   * signal stays in memory as long as it has a listener.
   */
  endedBy(callers: AbortSignal | undefined): AbortSignal {
    return AbortSignal.any(callers ? [callers, this.#closed.signal] : [this.#closed.signal]);
  }

  close(): void {
    this.#closed.abort(new StoreError('the client is closed'));
    this.connections.close();
  }
}

/** What the attempts of one call have shown. */
class Attempts {
  /** Whether an attempt may have had an effect. */
  #inDoubt = false;
  /** Whether an attempt may still be under way at a front end. */
  #lost = false;
  #notBefore = 0;
  #untrusted?: NoAnswer;
  #last?: Error;
  /**
   * The last answer, for the error message. The final attempt may have too little time to get an
   * answer, and must not hide an earlier one.
   */
  #lastAnswer?: string;
  private readonly request: Request;

  constructor(request: Request) {
    this.request = request;
  }

  /** Returns a success, throws if the call has failed, and returns nothing if it goes on. */
  judge(result: Result): Reply | undefined {
    if (result instanceof NoAnswer) {
      this.#last = result;
      this.#lost ||= result.kind === 'lost';
      this.#inDoubt ||= this.#lost;
      this.#untrusted = result.kind === 'untrusted' ? result : this.#untrusted;
      return undefined;
    }
    const { statusCode: status = 0, headers } = result.response;
    if (isSuccess(this.request, result)) {
      return result;
    }
    const details = errorIn(result.body);
    const said = details?.message ?? `the answer with status ${status} is not one of the store`;
    const message = `${this.request.name}: ${said}`;
    const error =
      status === 409 && details?.reason
        ? new RefusedError(message, details)
        : new StoreError(message, { status, details });

    // Only a proxy sends 502 and 504. Its front end may have received the request.
    this.#lost ||= status === 502 || status === 504;
    this.#inDoubt ||= status < 300 || status >= 500;
    if ([429, 502, 503, 504].includes(status)) {
      this.#notBefore = Math.max(this.#notBefore, performance.now() + retryAfterMs(headers));
      this.#last = error;
      this.#lastAnswer = details?.message ?? `status ${status}`;
      return undefined;
    }
    // Some errors, such as a revoked token, do not show whether an earlier attempt had an effect.
    const decided =
      details &&
      VERDICTS.includes(status) &&
      (details.reason === 'wrong_order' ||
        !(status === 409 && this.#lost && this.request.canOutliveRefusal));
    throw (!decided && this.#unknown(message, error)) || error;
  }

  /** Called when all front ends have failed. Returns how long they want the client to wait. */
  endRound(): number {
    if (this.#untrusted && !this.#inDoubt && !this.#lastAnswer) {
      const cause = this.#untrusted;
      throw new StoreError(`${this.request.name}: ${cause.message}`, { cause });
    }
    return Math.max(0, this.#notBefore - performance.now());
  }

  outOfTime(): StoreError {
    const cause = this.#last;
    const why = [
      cause instanceof NoAnswer && cause.message,
      this.#lastAnswer && `the last answer was: ${this.#lastAnswer}`,
    ];
    const message = `${this.request.name}: ${why.filter(Boolean).join('; ') || 'the time is up'}`;
    return this.#unknown(message, cause) ?? new UnavailableError(message, { cause });
  }

  aborted(reason: unknown): unknown {
    return this.#unknown(`${this.request.name} was aborted`, reason) ?? reason;
  }

  #unknown(message: string, cause: unknown): UnknownOutcomeError | undefined {
    const { key } = this.request;
    return key && this.#inDoubt ? new UnknownOutcomeError(message, key, cause) : undefined;
  }
}

/**
 * How long to wait before sending a copy of a request. If the request can outlive a refusal, an
 * unanswered copy turns that refusal into an unknown outcome. So a short time limit does not make
 * the client send such a copy sooner.
 */
function patienceMs({ key, canOutliveRefusal }: Request, leftMs: number): number {
  const longestMs = key ? WRITE_PATIENCE_MS : ATTEMPT_MS;
  return canOutliveRefusal ? longestMs : Math.min(longestMs, leftMs / 2);
}

/** Whether this result is final, whatever happens to a copy of the request. */
function settles(request: Request, result: Result): boolean {
  if (result instanceof NoAnswer) {
    return false;
  }
  const status = statusOf(result);
  const isVerdict = VERDICTS.includes(status) && errorIn(result.body) !== undefined;
  return isVerdict ? !(status === 409 && request.canOutliveRefusal) : isSuccess(request, result);
}

function statusOf(result: Result): number {
  return result instanceof NoAnswer ? 0 : (result.response.statusCode ?? 0);
}

async function receive(request: Request, response: IncomingMessage): Promise<Reply> {
  if (isStream(request, response)) {
    return { response, body: undefined };
  }
  const json = await text(response);
  try {
    return { response, body: request.target === '/openapi' ? JSON.parse(json) : parse(json) };
  } catch {
    return { response, body: undefined };
  }
}

function isStream(request: Request, response: IncomingMessage): boolean {
  const type = response.headers['content-type']?.split(';')[0]?.trim().toLowerCase();
  return (
    response.statusCode === 200 && type === 'text/event-stream' && type === request.headers.Accept
  );
}

function isSuccess(request: Request, { response, body }: Reply): boolean {
  if (response.statusCode !== 200) {
    return response.statusCode === 304 && 'If-None-Match' in request.headers;
  }
  if (request.headers.Accept === 'text/event-stream') {
    return isStream(request, response);
  }
  const hasEnvelope = !['GET /status', 'GET /openapi'].includes(request.name);
  const content = hasEnvelope ? (body as { data?: unknown } | undefined)?.data : body;
  return typeof content === 'object' && content !== null;
}

/**
 * Reads the header `Retry-After`. A date in it is compared with the answer's header `Date`, because
 * this host's clock can differ from the server's.
 */
function retryAfterMs({ 'retry-after': after = '', date = '' }: IncomingHttpHeaders): number {
  // Date.parse guesses at any text, and takes the oldest of HTTP's three forms as local time.
  const time = (text: string) =>
    /^[A-Z][a-z]{2}.* \d\d:\d\d:\d\d /.test(text)
      ? Date.parse(text.replace(/( GMT)?$/, ' GMT'))
      : NaN;
  return /^\d+$/.test(after) ? 1000 * Number(after) : time(after) - (time(date) || Date.now()) || 0;
}

function errorIn(body: unknown): ErrorDetails | undefined {
  const error = (body as { error?: ErrorDetails } | undefined)?.error;
  return typeof error?.message === 'string' ? error : undefined;
}

function checkTimeout(ms: number): number {
  if (!(typeof ms === 'number' && ms > 0 && ms <= MAX_TIMEOUT_MS)) {
    throw new TypeError(
      `timeoutMs must be a number above 0 and at most ${MAX_TIMEOUT_MS}, not ${ms}`,
    );
  }
  return ms;
}

/** A random time from half of this time to all of it. */
export function jitter(ms: number): number {
  return (ms * (1 + Math.random())) / 2;
}
