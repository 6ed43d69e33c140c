import type { IncomingMessage } from 'node:http';
import { UnavailableError } from './errors.ts';
import { parse } from './json.ts';
import type { StreamEvent } from './types.ts';

/** A front end sends at least a comment every 10 s. */
const SILENCE_MS = 30_000;

/** Reads server-sent events up to the event `end`, and closes the connection. */
export async function* serverEvents(
  response: IncomingMessage,
  signal: AbortSignal,
): AsyncGenerator<StreamEvent, void> {
  const abort = () => response.destroy();
  signal.addEventListener('abort', abort);
  response.setTimeout(SILENCE_MS, () => response.destroy(new Error('the host is silent')));
  let cause: unknown;
  try {
    signal.throwIfAborted();
    const block: string[] = [];
    for await (const line of linesOf(response)) {
      const event = line === '' ? eventIn(block.splice(0)) : void block.push(line);
      if (event) {
        signal.throwIfAborted();
        yield event;
        if (event.event === 'end') {
          return;
        }
      }
    }
  } catch (error) {
    cause = error;
  } finally {
    signal.removeEventListener('abort', abort);
    response.destroy();
  }
  signal.throwIfAborted();
  throw new UnavailableError('the stream broke off', { cause });
}

/** A line ends with CRLF, LF or CR. The decoder removes a byte order mark. */
async function* linesOf(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string, void> {
  const decoder = new TextDecoder();
  let [rest, afterCr] = ['', false];
  for await (const chunk of chunks) {
    const text = decoder.decode(chunk, { stream: true });
    const lines = (rest + (afterCr ? text.replace(/^\n/, '') : text)).split(/\r\n|\n|\r/);
    [rest, afterCr] = [lines.pop() ?? '', text.endsWith('\r')];
    yield* lines;
  }
}

function eventIn(lines: string[]): StreamEvent | undefined {
  const values = (field: string) =>
    lines.filter((line) => line.startsWith(`${field}:`)).map((line) => line.replace(/^\w+: ?/, ''));
  const [[id], [event], data] = [values('id'), values('event'), values('data')];
  return data.length === 0
    ? undefined
    : ({ id, event, data: parse(data.join('\n')) } as StreamEvent);
}
