// The shop's tickets on paper, and before the door's camera.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { chromium, type Page } from 'playwright-core';
import type { Season } from '../example/season.ts';
import { STYLE } from '../example/style.ts';
import { letter, ticketsPage } from '../example/ticket-views.ts';
import type { SoldTicket } from '../example/tickets.ts';
import { executablePath, pixelsOf, type Picture } from './browser.ts';
import { PACKAGE } from './support.ts';

const DOOR_READER = `${PACKAGE}../../services/addons/pages/target/npm/node_modules/qr/decode.js`;
const PAPERS = { A4: [210, 297], A6: [105, 148], 'A6 across': [148, 105], roll: [80, 150] };
const LONGEST = 'The Most Lamentable Comedy of Pyramus and Thisbe, '.repeat(4);
const VENUE = 'The Old Barn';
const season = { price: (amount: string) => `€${amount}` } as Season;

function ticket(unit: number, evenings = 1, words?: string, codeLength = 16): SoldTicket {
  const code = createHash('sha256').update(`${unit}`).digest('hex').toUpperCase();
  const shown: Partial<SoldTicket> = {
    code: code.slice(0, codeLength),
    order_number: 7,
    unit,
    state: 'valid',
    admissions: [],
    refunds: [],
    calledOff: [],
    price: '39.50',
    show: words ?? 'Hamlet',
    kind: words ?? 'Adult',
    evenings: Array.from({ length: evenings }, (_, i) => ({
      pool: `Evening ${i}`,
      starts: i,
      when: 'Wednesday, 22 September 2027 at 19:30 GMT-5',
      title: words ?? 'Premiere',
    })),
  };
  return shown as SoldTicket;
}

const markupOf = (tickets: SoldTicket[]) => ticketsPage('id', tickets, season, VENUE).content.text;

/** What a camera sees of a square picture that leans by 15 degrees, from 2.5 times its side. */
function tilted({ width, data }: Picture): Picture {
  const [frame, side, angle] = [400, 210, Math.PI / 12];
  const seen = new Uint8ClampedArray(4 * frame * frame).fill(255);
  for (let i = 0; i < frame * frame; i++) {
    const x = ((i % frame) - frame / 2) / side;
    const y = (Math.floor(i / frame) - frame / 2) / side;
    const depth = 1 - (y * Math.tan(angle)) / 2.5;
    const column = Math.floor((x / depth + 0.5) * width);
    const row = Math.floor((y / depth / Math.cos(angle) + 0.5) * width);
    if (column >= 0 && column < width) {
      seen.fill(data[4 * (row * width + column)] ?? 255, 4 * i, 4 * i + 3);
    }
  }
  return { width: frame, height: frame, data: seen };
}

async function readsTiltedCodes(page: Page) {
  const reader = (await import(DOOR_READER)) as {
    default: (picture: Picture, options: { effort: number }) => string;
  };
  const read = async (type: string, content: string | Buffer = '') => {
    const picture = await pixelsOf(page, type, Buffer.from(content).toString('base64'));
    try {
      // With a higher effort, the result would depend on the computer's speed.
      return reader.default(tilted(picture), { effort: 1 });
    } catch {
      return undefined;
    }
  };
  const counts = { page: 0, mail: 0 };
  for (let unit = 1; unit <= 20; unit++) {
    const one = ticket(unit);
    const svg = /<svg.*<\/svg>/.exec(markupOf([one]))?.[0];
    const [gif] = letter(['Your tickets'], [one], season, VENUE, '').attachments;
    if ((await read('svg+xml', svg)) === one.code) counts.page++;
    if ((await read('gif', gif?.content)) === one.code) counts.mail++;
  }
  assert.deepEqual(counts, { page: 20, mail: 20 });
}

async function printsOnOnePage(page: Page) {
  const pages = async (tickets: SoldTicket[], paper: keyof typeof PAPERS) => {
    const main = `<main>${markupOf(tickets)}</main>`;
    await page.setContent(`<!doctype html><style>${STYLE}</style>${main}`);
    const [width, height] = PAPERS[paper].map((mm) => `${mm}mm`);
    const folder = process.env.SCREENSHOTS;
    const path = folder && join(folder, `shop-${paper}-${tickets.length}.pdf`);
    const pdf = await page.pdf({ width, height, path });
    return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length;
  };
  const largest = [1, 3, 32].map((evenings) => ticket(evenings, evenings, LONGEST, 26));
  assert.equal(await pages([ticket(1), ticket(2), ticket(3, 3)], 'A4'), 1);
  assert.equal(await pages(largest.slice(-1), 'A4'), 1);
  for (const paper of ['A6', 'A6 across', 'roll'] as const) {
    assert.equal(await pages([ticket(1), ticket(2, 3), ...largest], paper), 5, paper);
  }
}

test('tickets in a browser', { skip: !executablePath && 'needs Chromium' }, async (t) => {
  const browser = await chromium.launch({ executablePath });
  t.after(() => browser.close());
  const page = await browser.newPage({ colorScheme: 'dark' });
  const skip = !existsSync(DOOR_READER) && 'needs a store that was built with npm';

  await t.test('the door reads the shortest codes at a tilt', { skip }, () =>
    readsTiltedCodes(page),
  );
  await t.test('each ticket prints on one page of any paper', () => printsOnOnePage(page));
});
