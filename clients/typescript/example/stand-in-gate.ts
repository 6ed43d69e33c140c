// What Stripe does with each request before its endpoint runs: the rate limit, the idempotency key
// and the check of the parameters. A part of the stand-in; your shop does not need this file.

const REQUESTS_PER_SECOND = 25;
const KEY_MS = 24 * 3_600_000;

interface Answer {
  status: number;
  json: string;
}

export class ApiError extends Error implements Answer {
  readonly json: string;
  readonly status: number;

  constructor(
    status: number,
    message: string,
    type = status >= 500 ? 'api_error' : 'invalid_request_error',
  ) {
    super(message);
    this.json = JSON.stringify({ error: { type, message } });
    this.status = status;
  }
}

/** Stripe refuses these before the endpoint runs, so it stores no answer for the key. */
class InvalidParameters extends ApiError {}

export class Gate {
  /** The clock, in ms. A test can move it. */
  now = () => Date.now();
  /** Runs an endpoint. A test can throw an ApiError before or after the work, or do it later. */
  run = (_route: string, _parameters: string, work: () => object): object => work();

  private readonly arrivals = new Map<string, number[]>();
  private readonly answers = new Map<string, Answer & { asked: string; time: number }>();

  /** A key gets its first answer again for a day, also if that was an error. */
  pass(route: string, key: string | undefined, parameters: string, work: () => object): Answer {
    const time = this.now();
    const recent = (this.arrivals.get(route) ?? []).filter((arrival) => time - arrival < 1_000);
    if (recent.length >= REQUESTS_PER_SECOND) throw new ApiError(429, 'too many requests');
    this.arrivals.set(route, [...recent, time]);
    if (key && key.length > 255) throw new ApiError(400, 'a key has at most 255 characters');

    const asked = `${route} ${parameters}`;
    const stored = key && this.answers.get(key);
    if (stored && time - stored.time < KEY_MS) {
      if (stored.asked === asked) return stored;
      throw new ApiError(400, 'this key had other parameters', 'idempotency_error');
    }
    let answer: Answer;
    try {
      answer = { status: 200, json: JSON.stringify(this.run(route, parameters, work)) };
    } catch (error) {
      if (!(error instanceof ApiError) || error instanceof InvalidParameters) throw error;
      answer = { status: error.status, json: error.json };
    }
    if (key) this.answers.set(key, { ...answer, asked, time });
    return answer;
  }
}

export function checkParameters(form: URLSearchParams, needed: string[], optional: string[] = []) {
  const missing = needed.find((name) => !form.get(name));
  if (missing) throw new InvalidParameters(400, `the parameter ${missing} is missing`);
  const unknown = [...form.keys()].find((name) => ![...needed, ...optional].includes(name));
  if (unknown) throw new InvalidParameters(400, `the stand-in knows no parameter ${unknown}`);
}
