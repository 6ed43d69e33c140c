import { callOptions, checkedOptions, fields } from './arguments.ts';
import { Connections } from './connections.ts';
import { eventNames } from './generated.ts';
import { headerText, read, write, type Parts } from './request.ts';
import { Retries, type Reply } from './retries.ts';
import { serverEvents } from './server-events.ts';
import type * as T from './types.ts';

export interface ClientOptions {
  /** The content of the store's `ca.pem`. The client then trusts no other authority. */
  ca?: string | Uint8Array | undefined;
  /** The secret that `toyctl token create` has printed. */
  token?: string | undefined;
  /** How long a call may take with all its retries. The default is 15,000. */
  timeoutMs?: number | undefined;
}

/**
 * Every route of the API by its path, with the types of `openapi.yaml`.
 *
 * Each call repeats its request until a front end answers or the time is up. It throws a
 * `StoreError` unless the status is 200, and a `TypeError` for an argument that it cannot send.
 */
export class Api {
  readonly #retries: Retries;

  /**
   * Opens connections only when they are needed.
   *
   * @param addresses the front ends, such as `http://127.0.0.1:12503`. The address of a proxy can
   *   have a path, which ends with a slash
   */
  constructor(addresses: string | readonly string[], options: ClientOptions = {}) {
    const { ca, token, timeoutMs } = fields('options', options);
    this.#retries = new Retries(
      new Connections([addresses].flat(), ca, token),
      timeoutMs ?? 15_000,
    );
  }

  async get<P extends T.GetPath>(
    route: P,
    ...[options]: T.GetArguments<P>
  ): Promise<T.Answer<T.GetBody<P>>> {
    const parts = partsOfRead(options);
    return answer(await this.#retries.send(read(route, parts), parts));
  }

  /** Like {@link get}, but returns nothing if the answer would still have this `ETag`. */
  async getIfChanged<P extends T.GetPath>(
    route: P,
    etag: string,
    ...[options]: T.GetArguments<P>
  ): Promise<T.Answer<T.GetBody<P>> | undefined> {
    const parts = partsOfRead(options);
    const request = read(route, parts, { 'If-None-Match': headerText('an ETag', etag) });
    const reply = await this.#retries.send(request, parts);
    return reply.response.statusCode === 304 ? undefined : answer(reply);
  }

  /** All attempts have the same key, so the write happens at most once. */
  async post<P extends T.PostPath>(
    route: P,
    options: T.PostOptions<P>,
  ): Promise<T.Answer<T.PostBody<P>>> {
    const parts = checkedOptions(options as Parts);
    return answer(await this.#retries.send(write(route, parts), parts));
  }

  /** The items of all pages of a list. The time limit applies to each page. */
  async *list<P extends T.ListPath>(
    route: P,
    ...[options]: T.GetArguments<P>
  ): AsyncGenerator<T.ListItem<P>, void> {
    let parts = partsOfRead(options);
    for (;;) {
      const reply = await this.#retries.send(read(route, parts), parts);
      const page = answer<{ data: T.ListItem<P>[] }>(reply);
      yield* page.body.data;
      if (page.next === undefined) {
        return;
      }
      parts = {
        ...callOptions(parts),
        path: parts.path,
        query: { ...parts.query, after: page.next },
      };
    }
  }

  /**
   * Yields the events of one connection to a stream, up to the event `end`. If the connection
   * breaks, it throws an `UnavailableError` and does not resume. The time limit applies only to
   * opening the stream. In the feed, it skips the kinds of event that this client does not know.
   */
  async *stream<P extends T.StreamPath>(
    route: P,
    ...[options]: T.GetArguments<P>
  ): AsyncGenerator<T.StreamEvent, void> {
    const parts = partsOfRead(options);
    const request = read(route, parts, { Accept: 'text/event-stream' });
    const { response } = await this.#retries.send(request, parts);
    for await (const event of serverEvents(response, this.#retries.endedBy(parts.signal))) {
      if (route !== '/streams/events' || eventNames.has(event.event)) {
        yield event;
      }
    }
  }

  /**
   * Ends all calls, and closes the connections. Idle connections do not keep a program from
   * exiting.
   */
  close(): void {
    this.#retries.close();
  }

  protected get timeoutMs(): number {
    return this.#retries.timeoutMs;
  }

  protected pause(ms: number, signal: AbortSignal | undefined): Promise<void> {
    return this.#retries.pause(ms, signal);
  }
}

function partsOfRead(options: unknown): Parts {
  return checkedOptions(options as Parts);
}

function answer<Body>({ response: { headers }, body }: Reply): T.Answer<Body> {
  const query = /\?([^>]*)>; rel="next"/.exec(String(headers.link))?.[1];
  return {
    body: body as Body,
    headers,
    next: new URLSearchParams(query).get('after') ?? undefined,
  };
}
