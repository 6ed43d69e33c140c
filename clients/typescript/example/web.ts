// What your web framework would do: escape texts, read bodies, and send pages.

import { createHash } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { STYLE } from './style.ts';

const MAX_BODY_BYTES = 1 << 20;

/**
 * Updates a page. A plain reload that the shop does not answer would end on an error page of the
 * browser or of a proxy, and nothing would reload that.
 */
const UPDATES = `
for (let seconds = document.body.dataset.reload; seconds; ) {
  await new Promise((done) => setTimeout(done, 1000 * seconds));
  const answer = fetch(location.href, { signal: AbortSignal.timeout(60000) });
  const text = await answer.then((one) => one.text()).catch(() => '');
  const { title, body } = new DOMParser().parseFromString(text, 'text/html');
  if ('reload' in body.dataset) Object.assign(document, { title, body });
  else document.getElementById('offline').hidden = false;
  seconds = body.dataset.reload ?? 5;
}`;
const POLICY =
  "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'; connect-src 'self'; " +
  `script-src 'sha256-${createHash('sha256').update(UPDATES).digest('base64')}'`;

export class Html {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }
}

type Part = Html | Html[] | string | number | false | undefined;

/** Escapes each value that is not itself made by this function. */
export function html(markup: TemplateStringsArray, ...parts: Part[]): Html {
  const render = (part: Part): string => {
    if (part instanceof Html) return part.text;
    if (Array.isArray(part)) return part.map(render).join('');
    if (part === false || part === undefined) return '';
    return String(part).replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`);
  };
  return new Html(markup.map((text, i) => text + render(parts[i])).join(''));
}

/** An error whose message is for the visitor. */
export class HttpError extends Error {
  readonly status: number;
  readonly form: Page | undefined;

  /** @param form the refused form with what the visitor has typed */
  constructor(status: number, message: string, form?: Page) {
    super(message);
    this.status = status;
    this.form = form;
  }
}

export async function readBody(request: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    if ((bytes += chunk.length) > MAX_BODY_BYTES)
      throw new HttpError(413, 'The request is too large.');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

export async function readForm(request: IncomingMessage): Promise<URLSearchParams> {
  return new URLSearchParams(String(await readBody(request)));
}

export function redirect(response: ServerResponse, location: string): void {
  response.writeHead(303, { Location: location }).end();
}

export interface Page {
  /** Whose page it is. */
  site?: string;
  title: string;
  /** A sentence or two below the title. */
  lead?: string;
  content: Html;
  reloadSeconds?: number;
}

/** @param base the path at which the links of the page begin */
export function sendPage(response: ServerResponse, page: Page, base: string, status = 200): void {
  response.writeHead(status, {
    'Content-Type': 'text/html; charset=utf-8',
    'Content-Security-Policy': POLICY,
    'Cache-Control': 'no-store',
    // The address of a basket contains its id, which is a secret.
    'Referrer-Policy': 'no-referrer',
  });
  const updates = html`<script type="module">${new Html(UPDATES)}</script>
    <noscript><meta http-equiv="refresh" content="${page.reloadSeconds}" /></noscript>`;
  const document = html`<!doctype html>
    <html lang="en">
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <base href="${base}" />
      <title>${page.title}${page.site && ` – ${page.site}`}</title>
      <style>${new Html(STYLE)}</style>
      ${page.reloadSeconds !== undefined && updates}
      <body data-reload="${page.reloadSeconds}">
        <header>
          <div>
            ${page.site && html`<a href=".">${page.site}</a>`}
            <h1>${page.title}</h1>
            ${page.lead && html`<p>${page.lead}</p>`}
            <p id="offline" hidden><b>The shop does not answer. This page keeps trying.</b></p>
          </div>
        </header>
        <main>${page.content}</main>
      </body>
    </html>`;
  response.end(document.text);
}
