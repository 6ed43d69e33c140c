// Tells a scan from a person's typing, and works out which code it can mean.
//
// A scanner presses the keys of one layout, usually the US one, and the computer applies its own.
// On a German computer both readings look like codes, so only the store can tell which is right.

/** A person needs longer than this for most keys. */
const FAST_MS = 60;
/** A person needs longer than this to get from the keyboard to the scanner. */
const REACH_MS = 250;
/** Fewer characters are stray keys. */
const MIN_LENGTH = 4;
/** The length of the shortest barcode on goods. */
const MIN_LENGTH_IN_FIELD = 8;
/** The form of a ticket's code, as TicketCode.java defines it. */
const CODE = /^[0-9A-HJKMNP-TV-Z]{13}[1-4][0-9A-HJKMNP-TV-Z]{2,12}$/i;
/** Some scanners first name the kind of barcode, such as ]Q1 for a QR code. */
const AIM_PREFIX = /^\][a-z]\w/i;

/**
 * @typedef {object} Stroke a key, or a part of a text
 * @property {number} ms
 * @property {string} [typed] the key's character in the computer's layout
 * @property {string} [us] its character in the US layout
 * @property {string} [inserted] what a field has received, with or without a key
 * @property {boolean} [pasted]
 * @property {boolean} [suffix] whether it is the Enter or Tab at the end
 * @typedef {'none' | 'number' | 'code' | 'text'} FieldKind what the field with the focus is for
 */

/** @type {(key: {key: string, code: string}) => {typed: string, us: string} | undefined} undefined for a key without a character */
export function charactersOf({key, code}) {
  const typed = [...key].length === 1 ? key : '';
  const us = code === 'BracketRight' ? ']' : code.match(/^(?:Key|Digit|Numpad)(.)$/)?.[1] ?? typed;
  return us ? {typed, us} : undefined;
}

/** @type {(strokes: Stroke[], way: 'typed' | 'us' | 'inserted') => string} */
const textOf = (strokes, way) => strokes.map((stroke) => stroke[way] ?? '').join('').normalize('NFKC').replace(/\p{Cc}/gu, '').trim().replace(AIM_PREFIX, '');

/** @param {Stroke[]} strokes */
const codesOf = (strokes) => [textOf(strokes, 'us'), textOf(strokes, 'inserted'), textOf(strokes, 'typed')].filter((text) => CODE.test(text));

/**
 * @param {Stroke[]} strokes all since the last long pause
 * @param {FieldKind} field
 * @return {{readings: string[], first: number, mayPress: boolean}} `readings` is empty unless this is a scan, and ends with the one
 *     to show. `first` is the stroke with which the scan began. `mayPress` says whether its Enter can be trusted to be a person's
 */
export function judge(strokes, field) {
  const gapsMs = strokes.map(({ms}, i) => ms - (strokes[i - 1]?.ms ?? ms));
  // What came before a gap was a person's typing, or else the scanner's radio link has stalled.
  const afterGap = Math.max(0, gapsMs.findLastIndex((ms) => ms > REACH_MS));
  const first = codesOf(strokes.slice(afterGap)).length > 0 ? afterGap : 0;
  const own = strokes.slice(first);
  const codes = [...codesOf(strokes), ...codesOf(own)];
  const text = textOf(own, 'typed') || textOf(own, 'inserted');

  const isCode = codes.length > 0;
  const isFast = gapsMs.slice(first + 1).filter((ms) => ms > FAST_MS).length <= own.length / 5;
  const isEnded = own.some(({suffix}) => suffix);
  const isBarcode = isFast && isEnded && text.length >= MIN_LENGTH_IN_FIELD;
  // A person pastes too, and a password manager fills in an access token.
  const isPersonal = (!isEnded && own.some(({pasted}) => pasted)) || text.includes('toystore_');
  const isScan = !isPersonal && {
    none: isCode || (text.length >= MIN_LENGTH && (isFast || isEnded)),
    number: isCode || isBarcode,
    code: (isCode && (isFast || (isEnded && afterGap === first))) || isBarcode,
    // A phone inserts a suggested word as fast as a scanner, so a text that looks like a word needs a suffix to count as a scan.
    text: isCode && isFast && (isEnded || !/^[A-Z][a-z]{4}/.test(codes[0])),
  }[field];

  // A person's code can have hyphens, or an O for a zero.
  const all = !isCode || /^[a-z\d -]+$/i.test(text) ? [...codes, text] : codes;
  const readings = [...new Map(all.map((reading) => [reading.toUpperCase(), reading])).values()];
  const isSuspect = field === 'none' || (field === 'text' && (isCode || (isBarcode && own.some(({typed}) => typed))));
  return {readings: isScan ? readings : [], first, mayPress: !isScan && !isSuspect};
}
