// Sends one request to one front end. Unlike fetch, node:http takes a certificate authority, and
// tells whether a request can have left this host.

import { X509Certificate } from 'node:crypto';
import http from 'node:http';
import https from 'node:https';
import type { Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { headerText, type Request } from './request.ts';

/** How long a request waits for its answer before the client checks that the host is alive. */
const PATIENCE_MS = 300;
/** How long the host may take to answer that check, which is a request for its start page. */
const PROBE_MS = 500;
/**
 * After one host was silent, the client gives up no other host for this long, because all of them
 * may just be slow.
 */
const TRUCE_MS = 10_000;

/** A request got no answer. The front end can have received it only if `kind` is `lost`. */
export class NoAnswer extends Error {
  readonly kind: 'unreachable' | 'untrusted' | 'lost';

  constructor(kind: 'unreachable' | 'untrusted' | 'lost', frontEnd: URL, cause: unknown) {
    // The error for a name with several addresses has only a code.
    const { message, code } = Object(cause) as { message?: string; code?: string };
    const plain =
      code === 'ECONNRESET' && frontEnd.protocol === 'http:'
        ? ' (a store with certificates needs https://)'
        : '';
    const help = kind === 'untrusted' ? "; give the store's ca.pem as the option ca" : plain;
    super(`${frontEnd.origin}: ${message || code || String(cause)}${help}`, { cause });
    this.kind = kind;
  }
}

/** Says what to do if a reused connection stays silent. The request on it stays open. */
export interface Stall {
  afterMs: number;
  react: () => unknown;
}

export class Connections {
  readonly frontEnds: URL[];
  readonly #plain = new http.Agent({ keepAlive: true });
  readonly #encrypted = new https.Agent({ keepAlive: true });
  readonly #ca: Buffer | undefined;
  readonly #credentials: Record<string, string> = {};
  #probe?: { frontEnd: URL; begun: number; silent: Promise<boolean>; answered?: boolean };

  constructor(addresses: readonly string[], ca?: string | Uint8Array, token?: string) {
    this.frontEnds = addresses.map(frontEndAt);
    if (addresses.length === 0) {
      throw new TypeError('at least one address of a front end is needed');
    }
    if ((ca ?? token) !== undefined && this.frontEnds.some((url) => url.protocol !== 'https:')) {
      throw new TypeError(
        'with ca or token, each address must begin with https://, because other connections would reveal the token',
      );
    }
    if (token !== undefined) {
      const trimmed = typeof token === 'string' ? token.trim() : token;
      this.#credentials.Authorization = `Bearer ${headerText('a token', trimmed)}`;
    }
    this.#ca = ca === undefined ? ca : pem(ca);
  }

  /**
   * Sends a request, and passes the response to `receive`. The time limit applies until `receive`
   * has finished.
   *
   * @throws NoAnswer also if the signal ends the request
   */
  async send<T>(
    frontEnd: URL,
    request: Request,
    limitMs: number,
    signal: AbortSignal | undefined,
    receive: (response: http.IncomingMessage) => Promise<T>,
    stall?: Stall,
  ): Promise<T> {
    const encrypted = frontEnd.protocol === 'https:';
    const kept = encrypted ? this.#encrypted : this.#plain;
    const sent = (encrypted ? https : http).request(frontEnd, {
      agent: request.isSlow ? false : kept,
      ca: this.#ca,
      method: request.method,
      path: frontEnd.pathname.slice(0, -1) + request.target,
      headers: { ...request.headers, ...this.#credentials },
    });
    let socket: Socket | undefined;
    let connected = false;
    sent.once('socket', (assigned) => {
      socket = assigned;
      connected = sent.reusedSocket;
      if (!connected) {
        assigned.once(encrypted ? 'secureConnect' : 'connect', () => (connected = true));
      }
    });

    let giveUp: (why: unknown) => void = () => {};
    const outcome = new Promise<T>((resolve, reject) => {
      giveUp = reject;
      sent.on('error', reject).on('response', (response) => {
        receive(response).then(resolve, reject);
      });
      sent.end(request.body);
    });
    const abort = () => giveUp(signal?.reason);
    signal?.addEventListener('abort', abort);
    const limit = setTimeout(() => giveUp(new Overdue(limitMs)), limitMs);
    const patience = setTimeout(() => {
      if (this.frontEnds.length > 1 && request.method !== 'HEAD') {
        void this.#isSilent(frontEnd).then((is) => is && giveUp(new Error('the host is silent')));
      }
    }, PATIENCE_MS);
    // A firewall that has silently dropped this connection has dropped the idle ones too.
    const closeIdle = () =>
      Object.values(kept.freeSockets)
        .flat()
        .forEach((idle) => idle?.destroy());
    const stalled =
      stall &&
      setTimeout(() => {
        if (sent.reusedSocket) {
          closeIdle();
          stall.react();
        }
      }, stall.afterMs);
    try {
      return await outcome;
    } catch (cause) {
      sent.destroy();
      if (cause instanceof Overdue) {
        closeIdle();
      }
      const untrusted = (socket as TLSSocket | undefined)?.authorizationError;
      throw new NoAnswer(
        untrusted ? 'untrusted' : connected ? 'lost' : 'unreachable',
        frontEnd,
        cause,
      );
    } finally {
      clearTimeout(limit);
      clearTimeout(patience);
      clearTimeout(stalled);
      signal?.removeEventListener('abort', abort);
    }
  }

  /**
   * Distinguishes a host that is down from a front end that waits for an election. Both leave a
   * request unanswered, but only the front end answers a request for its start page. Requests that
   * wait at the same time share one such probe.
   */
  #isSilent(frontEnd: URL): Promise<boolean> {
    const now = performance.now();
    const last = this.#probe;
    if (last?.frontEnd === frontEnd && now - last.begun < PROBE_MS) {
      return last.silent;
    }
    if (last && last.frontEnd !== frontEnd && now - last.begun < TRUCE_MS && !last.answered) {
      return Promise.resolve(false);
    }
    const page: Request = { method: 'HEAD', target: '/', name: 'HEAD /', headers: {} };
    const silent = this.send(frontEnd, page, PROBE_MS, undefined, (r) => r.toArray()).then(
      () => false,
      (failure: NoAnswer) => failure.cause instanceof Overdue,
    );
    const probe = { frontEnd, begun: now, silent, answered: false };
    void silent.then((is) => (probe.answered = !is));
    this.#probe = probe;
    return silent;
  }

  close(): void {
    this.#plain.destroy();
    this.#encrypted.destroy();
  }
}

class Overdue extends Error {
  constructor(limitMs: number) {
    super(`no answer within ${Math.round(limitMs)} ms`);
  }
}

function frontEndAt(address: string): URL {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || !url.pathname.endsWith('/')) {
    throw new TypeError(
      `the address of a front end must be like http://127.0.0.1:12503, or like https://shop.example/store/ with a slash at the end, not ${address}`,
    );
  }
  return new URL(url.origin + url.pathname);
}

/**
 * Checks that `ca` is a certificate. Node.js would accept any text, such as the name of the file,
 * and would then trust no server.
 */
function pem(ca: string | Uint8Array): Buffer {
  try {
    new X509Certificate(ca);
  } catch (cause) {
    throw new TypeError("ca must be the content of the store's file ca.pem", { cause });
  }
  return Buffer.from(ca);
}
