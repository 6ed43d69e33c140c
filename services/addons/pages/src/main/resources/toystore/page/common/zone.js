// The time zone of the pages, and what its clocks show.

const DAY_MS = 86_400_000;

/** @type {Map<string, Intl.DateTimeFormat>} */
const formats = new Map();

/**
 * @param {number} ms
 * @param {string} zone
 * @return {string} such as UTC+02:00
 * @throws {RangeError} if the browser does not know the zone
 */
export function offsetName(ms, zone = ZONE) {
  const format = formats.get(zone) ?? new Intl.DateTimeFormat('en', {timeZone: zone, timeZoneName: 'longOffset'});
  formats.set(zone, format);
  return `UTC${format.format(ms).split('GMT')[1] || '+00:00'}`;
}

/**
 * An old browser does not know the newest zones.
 *
 * @param {string | undefined} zone
 */
export function isZone(zone) {
  try {
    return Boolean(zone && offsetName(0, zone));
  } catch {
    return false;
  }
}

/** The front end puts the zone of `GET /seller` into the document, so that no page waits for it or draws without it. */
const sellerZone = globalThis.document?.querySelector('meta[name=zone]')?.getAttribute('content') ?? '';

export const ZONE = isZone(sellerZone) ? sellerZone : 'UTC';

/**
 * Without the store's zone the pages use UTC, but somebody on a computer in another zone would type their own time.
 *
 * @param {number} ms
 */
export const isZoneInDoubt = (ms) => !isZone(sellerZone) && new Date(ms).getTimezoneOffset() !== 0;

/** The end of a sentence such as "Times are in …". */
export const ZONE_PHRASE = `the time zone ${ZONE}`;

/** @type {(ms: number, zone: string) => number} */
function offsetMs(ms, zone) {
  const name = offsetName(ms, zone);
  const [hours, minutes, seconds = 0] = name.slice(4).split(':').map(Number);
  return (name[3] === '+' ? 1000 : -1000) * (3600 * hours + 60 * minutes + seconds);
}

/**
 * @param {number} ms
 * @return {string} such as 2027-01-08T10:00:00
 */
export const wallClock = (ms, zone = ZONE) => new Date(ms + offsetMs(ms, zone)).toISOString().slice(0, 19);

/**
 * @param {string} time such as 2027-01-08T10:00
 * @return {number[]} when the clocks show it: never if they skip it, and twice if they go back over it
 */
export function momentsAt(time, zone = ZONE) {
  const asUtc = Date.parse(`${time}Z`);
  const offsets = Number.isNaN(asUtc) ? [] : [...new Set([asUtc - DAY_MS, asUtc + DAY_MS].map((ms) => offsetMs(ms, zone)))];
  return offsets.filter((offset) => offsetMs(asUtc - offset, zone) === offset).map((offset) => asUtc - offset);
}
