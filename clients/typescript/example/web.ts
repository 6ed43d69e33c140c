// What your web framework would do: escape texts, read bodies, and send pages.

import type { IncomingMessage, ServerResponse } from 'node:http';

const MAX_BODY_BYTES = 1 << 20;

export class Html {
  constructor(readonly text: string) {}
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
  constructor(
    readonly status: number,
    message: string,
  ) {
    super(message);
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
  title: string;
  content: Html;
  reloadSeconds?: number;
}

/** @param base the path at which the links of the page begin */
export function sendPage(response: ServerResponse, page: Page, base: string, status = 200): void {
  response.writeHead(status, {
    'Content-Type': 'text/html; charset=utf-8',
    'Content-Security-Policy':
      "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'",
    'Cache-Control': 'no-store',
    // The address of a basket contains its id, which is a secret.
    'Referrer-Policy': 'no-referrer',
    ...(page.reloadSeconds && { Refresh: page.reloadSeconds }),
  });
  const document = html`<!doctype html>
    <html lang="en">
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <base href="${base}" />
      <title>${page.title}</title>
      <style>
        :root { color-scheme: light dark; font: 1.1rem/1.5 system-ui, sans-serif; }
        main { max-width: 34rem; margin: 2rem auto; padding: 0 0.5rem; overflow-wrap: anywhere; }
        table { width: 100%; margin: 1rem 0; border-collapse: collapse; }
        th, td { padding: 0.5rem 0.25rem; border-bottom: 1px solid #8886; text-align: left; }
        td + td, th + th, th + td { text-align: right; overflow-wrap: normal; }
        form:has(> button:first-child) { display: inline-block; margin: 0 0.5rem 0.5rem 0; }
        button, input { font: inherit; padding: 0.3rem 0.8rem; white-space: nowrap; }
        input { width: 3rem; }
      </style>
      <main>
        <h1>${page.title}</h1>
        ${page.content}
      </main>
    </html>`;
  response.end(document.text);
}
