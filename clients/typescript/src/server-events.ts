import type { IncomingMessage } from 'node:http';
import { UnavailableError } from './errors.js';
import { parse } from './json.js';
import type { StreamEvent } from './types.js';

/** A front end sends at least a comment every 10 s. */
const SILENCE_MS = 30_000;

/** Reads server-sent events up to the event `end`, and closes the connection. */
export async function* serverEvents(
  response: IncomingMessage,
  signal: AbortSignal,
): AsyncGenerator<StreamEvent, void> {
  signal.addEventListener('abort', () => response.destroy());
  response.setTimeout(SILENCE_MS, () => response.destroy(new Error('the host is silent')));
  let cause: unknown;
  try {
    signal.throwIfAborted();
    let rest = '';
    for await (const chunk of response.setEncoding('utf8') as AsyncIterable<string>) {
      const blocks = (rest + chunk).split('\n\n');
      rest = blocks.pop() ?? '';
      for (const event of blocks.flatMap(eventIn)) {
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
    response.destroy();
  }
  signal.throwIfAborted();
  throw new UnavailableError('the stream broke off', { cause });
}

function eventIn(block: string): StreamEvent[] {
  const lines = block.split('\n');
  const values = (field: string) =>
    lines.filter((line) => line.startsWith(`${field}:`)).map((line) => line.replace(/^\w+: ?/, ''));
  const [[id], [event], data] = [values('id'), values('event'), values('data')];
  return data.length === 0 ? [] : [{ id, event, data: parse(data.join('\n')) } as StreamEvent];
}
