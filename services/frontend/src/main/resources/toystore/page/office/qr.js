// Draws the code of a ticket as a QR code (ISO/IEC 18004). Every code fits one kind of symbol:
// version 2 in the alphanumeric mode, with the error correction Q, which survives a fold in the paper.

const SIZE = 25;
/** The white margin that a scanner needs, in modules. */
const MARGIN = 4;
const MAX_LENGTH = 29;
const DATA_BYTES = 22;
const CHECK_BYTES = 22;
const LEVEL_Q = 3;

/** @type {((x: number, y: number) => number)[]} a mask inverts the modules for which it gives 0 */
const MASKS = [
  (x, y) => (x + y) % 2, (_, y) => y % 2, (x) => x % 3, (x, y) => (x + y) % 3, (x, y) => (Math.floor(x / 3) + (y >> 1)) % 2,
  (x, y) => x * y % 2 + x * y % 3, (x, y) => (x * y % 2 + x * y % 3) % 2, (x, y) => ((x + y) % 2 + x * y % 3) % 2,
];

/** @type {(value: number, length: number) => string} */
const bitsOf = (value, length) => value.toString(2).padStart(length, '0');

/** @param {string} text */
function dataBytes(text) {
  const pairs = (text.match(/..?/g) ?? []).map(([first, second]) =>
    (second ? bitsOf(45 * parseInt(first, 36) + parseInt(second, 36), 11) : bitsOf(parseInt(first, 36), 6)));
  // The mode, the length, the characters, and the terminator.
  const bits = `0010${bitsOf(text.length, 9)}${pairs.join('')}0000`;
  const bytes = (bits.match(/.{1,8}/g) ?? []).map((byte) => parseInt(byte.padEnd(8, '0'), 2));
  return Array.from({length: DATA_BYTES}, (_, i) => bytes[i] ?? [0xec, 0x11][(i - bytes.length) % 2]);
}

/** @type {(a: number, b: number) => number} the product in the field GF(256) of QR codes */
const times = (a, b) => (b === 0 ? 0 : (b & 1) * a ^ times(a << 1 ^ (a >> 7) * 0x11d, b >> 1));

/** @param {number[]} data is followed by its Reed-Solomon code */
function withCheckBytes(data) {
  let generator = [1];
  for (let root = 1; generator.length <= CHECK_BYTES; root = times(root, 2)) {
    generator = [...generator, 0].map((term, i, terms) => term ^ times(terms[i - 1] ?? 0, root));
  }
  let rest = [...data, ...Array(CHECK_BYTES).fill(0)];
  while (rest.length > CHECK_BYTES) {
    rest = rest.map((term, i, [factor]) => term ^ times(generator[i] ?? 0, factor)).slice(1);
  }
  return [...data, ...rest];
}

/**
 * @param {number} mask
 * @return {(boolean | undefined)[][]} the rows, with only the modules that carry no data
 */
function frame(mask) {
  /** @type {(boolean | undefined)[][]} */
  const rows = Array.from({length: SIZE}, (_, y) => Array.from({length: SIZE}, (__, x) => {
    /** @type {(centre: number[]) => number} */
    const ring = ([cx, cy]) => Math.max(Math.abs(x - cx), Math.abs(y - cy));
    const finder = Math.min(...[[3, 3], [SIZE - 4, 3], [3, SIZE - 4]].map(ring));
    const alignment = ring([SIZE - 7, SIZE - 7]);
    return finder <= 4 ? finder !== 2 && finder !== 4 : alignment <= 2 ? alignment !== 1 : x === 6 || y === 6 ? (x + y) % 2 === 0 : undefined;
  }));
  const format = LEVEL_Q << 3 | mask;
  let check = format;
  for (let i = 0; i < 10; i++) {
    check = check << 1 ^ (check >> 9) * 0x537;
  }
  for (let i = 0; i < 15; i++) {
    const dark = Boolean(((format << 10 | check) ^ 0x5412) >> i & 1);
    if (i < 8) {
      rows[i < 6 ? i : i + 1][8] = rows[8][SIZE - 1 - i] = dark;
    } else {
      rows[8][i === 8 ? 7 : 14 - i] = rows[SIZE - 15 + i][8] = dark;
    }
  }
  rows[SIZE - 8][8] = true;
  return rows;
}

/**
 * @param {string} text digits and capitals
 * @param {number} mask from 0 to 7
 * @return {string[]} the rows, with 1 for a dark module
 */
export function symbolOf(text, mask) {
  if (text.length > MAX_LENGTH || !/^[0-9A-Z]+$/.test(text)) {
    throw new RangeError(`a code has 1 to ${MAX_LENGTH} digits and capitals`);
  }
  const bits = withCheckBytes(dataBytes(text)).map((byte) => bitsOf(byte, 8)).join('');
  const rows = frame(mask);
  let next = 0;
  // The bits run up and down in pairs of columns, from the right, and leave out column 6.
  for (let right = SIZE - 1, upwards = true; right > 0; right -= right === 8 ? 3 : 2, upwards = !upwards) {
    for (let i = 0; i < 2 * SIZE; i++) {
      const [x, y] = [right - i % 2, upwards ? SIZE - 1 - (i >> 1) : i >> 1];
      rows[y][x] ??= (bits[next++] === '1') !== (MASKS[mask](x, y) === 0);
    }
  }
  return rows.map((row) => row.map(Number).join(''));
}

/** @param {string[]} rows are rated for what misleads a scanner: runs, blocks, false finders, and too much of one colour */
function penalty(rows) {
  const lines = [...rows, ...rows.map((_, x) => rows.map((row) => row[x]).join(''))];
  const runs = lines.flatMap((line) => line.match(/0{5,}|1{5,}/g) ?? []).reduce((sum, run) => sum + run.length - 2, 0);
  const blocks = rows.slice(1).flatMap((row, y) => [...row].filter((_, x) => /0000|1111/.test(row.slice(x, x + 2) + rows[y].slice(x, x + 2)))).length;
  const finders = lines.flatMap((line) => `0000${line}0000`.match(/(?=00001011101|10111010000)/g) ?? []).length;
  const darkShare = rows.join('').replaceAll('0', '').length / SIZE ** 2;
  return runs + 3 * blocks + 40 * finders + 10 * Math.floor(20 * Math.abs(darkShare - 0.5));
}

/**
 * @param {string} text digits and capitals
 * @return {{size: number, path: string}} the side of a white square, and the SVG path of its dark modules
 */
export function qrCode(text) {
  const [{rows}] = MASKS.map((_, mask) => symbolOf(text, mask)).map((symbol) => ({rows: symbol, penalty: penalty(symbol)})).sort((a, b) => a.penalty - b.penalty);
  const runs = rows.flatMap((row, y) => [...row.matchAll(/1+/g)].map(({index, 0: {length}}) => `M${MARGIN + index} ${MARGIN + y}h${length}v1h-${length}z`));
  return {size: SIZE + 2 * MARGIN, path: runs.join('')};
}
