import assert from 'node:assert/strict';
import {test} from 'node:test';
import {load} from './page.js';

const {isZone, momentsAt, wallClock} = await load('common/zone');
const {dateAndTime, saleTime} = await load('common/format');

test('A time happens once, twice or never', () => {
  for (const [zone, time, ...moments] of [
    ['Europe/Berlin', '2025-10-26T01:59', '2025-10-25T23:59'],
    ['Europe/Berlin', '2025-10-26T02:00', '2025-10-26T00:00', '2025-10-26T01:00'],
    ['Europe/Berlin', '2025-10-26T03:00', '2025-10-26T02:00'],
    ['Europe/Berlin', '2025-03-30T02:30'],
    ['America/St_Johns', '2024-11-03T01:30', '2024-11-03T04:00', '2024-11-03T05:00'],
    ['Australia/Lord_Howe', '2025-04-06T01:45', '2025-04-05T14:45', '2025-04-05T15:15'],
    ['Pacific/Apia', '2011-12-30T12:00'],
    ['UTC', '2025-10-26T02:30', '2025-10-26T02:30'],
    ['UTC', ''],
  ]) {
    const found = momentsAt(time, zone);
    assert.deepEqual(found, moments.map((utc) => Date.parse(`${utc}Z`)), `${time} in ${zone}`);
    found.forEach((ms) => assert.equal(wallClock(ms, zone), `${time}:00`));
  }
});

test('A repeated time is written with its offset, and a sale time with its seconds', () => {
  assert.deepEqual(['00:30:00', '01:30:00', '02:30:07'].map((time) => saleTime(Date.parse(`2025-10-26T${time}Z`))),
    ['26 Oct 2025, 02:30 UTC+02:00', '26 Oct 2025, 02:30 UTC+01:00', '26 Oct 2025, 03:30:07']);
  assert.equal(dateAndTime(Date.parse('2025-10-26T01:30:07Z')), '26 Oct 2025, 02:30 UTC+01:00');
});

test('What a browser says when it does not know its zone is no zone', () => {
  assert.deepEqual(['Etc/Unknown', undefined, '', 'Asia/Kolkata'].map(isZone), [false, false, false, true]);
});
