// Turns the form of a show into changes for the store. It compares the edited fields with the store
// as it is now. So it keeps a colleague's changes, and a second save does only what is still missing.

import {counted, dayAndTime, isUnlimited, listed, saleTime, UNLIMITED} from '../common/format.js';
import {startOf} from '../common/season.js';
import {DAY_MS, localTime} from './dates.js';
import {changed, lastingEffects} from './effects.js';
import {cents, decimal, money, typable} from './money.js';
import {defaultClose, Mistake, nameIn, settingsOf, timeIn, timeValues, WORDS} from './settings.js';
import {bottlenecks, countOf, heldBack, isComing, isUnplanned, isUnsold, MAX_SEATS, MAX_POOLS, namesOf, otherRules, ownSize, QUEUE, sentUnits, takes, titleOf} from './show.js';

/**
 * @typedef {import('./parts.js').Values} Values
 * @typedef {import('./settings.js').Item} Item
 * @typedef {import('./show.js').Show} Show
 * @typedef {import('./show.js').Evening} Evening
 * @typedef {{action: string, name: string}} Change
 * @typedef {{ticket: Item, evening: Evening}} Offer
 */

/** Earlier releases gave the pool of a show's rules a number, and no pool can become unlimited later. */
const OLD_QUEUE_UNITS = 1_000_000_000;

/** @param {Item | undefined} pool */
const isOldQueue = (pool) => pool?.title === QUEUE && !pool.part_of && !isUnlimited(pool.quantity);

/** @type {(text: string, length: number) => string} */
const cut = (text, length) => [...text].slice(0, length).join('').trim();

/** @param {string} typed has at most ten digits, which a number in JSON keeps */
const priceIn = (typed) => Number(decimal(cents(typed)));

/** @type {(evenings: Evening[]) => Offer[]} */
const offersOf = (evenings) => evenings.flatMap((evening) => evening.tickets.map((ticket) => ({ticket, evening})));

/** @param {Evening[]} evenings gives the latest ticket of each kind */
const kindsOf = (evenings) => new Map(offersOf(evenings).map((offer) => [titleOf(offer.ticket), offer]));

/** @param {Evening[]} evenings gives the first one, and the number of the others */
const daysOf = (evenings) => dayAndTime(startOf(evenings[0].hall)) + (evenings.length > 1 ? ` and ${counted(evenings.length - 1, 'other evening')}` : '');

/** @type {(offers: Offer[], word: (offer: Offer) => string) => string[]} each value with its evenings */
const variantsOf = (offers, word) => [...new Set(offers.map(word))].map((value) =>
  `${value} on ${daysOf([...new Set(offers.filter((offer) => word(offer) === value).map(({evening}) => evening))])}`);

/** @param {Offer} offer */
const costOf = ({ticket}) => money(String(ticket.price));

/** @param {Offer} offer */
const seatsOf = ({ticket, evening}) => String(takes(ticket, evening.hall));

/** @type {(field: string, value: string, variants: string[]) => Values} a field for things that differ is empty, and has a text that names them */
const oneOrAll = (field, value, variants) => (variants.length > 1 ? {[field]: '', [`${field}-differs`]: variants.join('; ')} : {[field]: value});

/** @type {(evening: Evening, field: string) => Values} */
function guestValues(evening, field) {
  const [seats, tickets] = [Math.max(0, heldBack(evening)), ownSize(evening.guest)];
  return seats === tickets ? {[field]: evening.guest ? String(tickets) : ''}
    : {[field]: '', [`${field}-differs`]: `${counted(seats, 'seat')} held back, but ${counted(tickets, 'ticket')}`};
}

/** @type {(evenings: Evening[]) => Values[]} */
const kindValues = (evenings) => [...kindsOf(evenings)].map(([title, latest], i) => {
  const offers = offersOf(evenings).filter(({ticket}) => titleOf(ticket) === title);
  const lacking = evenings.filter((evening) => !offers.some((offer) => offer.evening === evening));
  return {
    [`kind-${i}`]: title, ...lacking.length > 0 && {[`kind-${i}-lacking`]: daysOf(lacking)},
    ...oneOrAll(`price-${i}`, typable(String(latest.ticket.price)), variantsOf(offers, costOf)), ...oneOrAll(`takes-${i}`, seatsOf(latest), variantsOf(offers, seatsOf)),
  };
});

/** @type {(values: Values, field: string) => number[]} the numbers of the rows that have this field */
export const rowsOf = (values, field) => Object.keys(values).filter((key) => new RegExp(`^${field}-\\d+$`).test(key)).map((_, i) => i);

/**
 * @param {Show} show
 * @param {string | undefined} chosen an evening that the form has even if it is past
 * @param {number} nowMs
 * @return {Values} what the form has at first
 */
export function formOf({evenings, queue, pass}, chosen, nowMs) {
  const rows = evenings.filter((evening) => isComing(evening, nowMs) || (evening.hall.name === chosen && !evening.hall.called_off));
  return Object.assign(
    {title: evenings[0]?.hall.group ?? '', limit: String(queue?.limit || ''), queue: queue?.queue ? 'on' : ''}, timeValues('opens_at', queue?.opens_at),
    pass && {'pass-price': typable(String(pass.price)), passes: ownSize(pass) < MAX_SEATS ? String(ownSize(pass)) : ''},
    ...rows.flatMap(({hall, shares}, i) => [
      {[`hall-${i}`]: hall.name, [`note-${i}`]: hall.title ?? '', [`places-${i}`]: String(ownSize(hall))}, guestValues(rows[i], `guests-${i}`),
      timeValues(`starts-${i}`, hall.starts_at), timeValues(`closes-${i}`, hall.closes_at),
      ...shares.map((share, k) => ({[`part-${i}-${k}`]: share.name, [`share-${i}-${k}`]: String(ownSize(share))})),
    ]),
    ...kindValues(rows.length ? rows : evenings));
}

export class ShowPlan {
  /** @type {Change[][]} the store must get the changes of one part together */
  parts = [[]];
  /** @type {Set<string>} */
  effects = new Set();
  /** @type {import('./show.js').Size[]} */
  sizes = [];
  /** @type {Item[]} the halls and shares of the evenings that get another beginning */
  moved = [];

  /**
   * @param {Show} show as it is now. The plan keeps a copy up to date with its changes
   * @param {Values} first what the form had at first
   * @param {Values} values whose numbers and prices the form has checked
   * @param {number} nowMs
   * @param {string[]} taken names that nothing new may get
   * @throws {Mistake}
   */
  constructor(show, first, values, nowMs, taken = []) {
    this.show = structuredClone(show);
    this.first = first;
    this.values = values;
    this.nowMs = nowMs;
    this.taken = [...taken, ...show.pools.keys(), ...show.products.map(({name}) => name)];
    this.group = (!this.edited('title') && show.evenings[0]?.hall.group) || nameIn(values.title);
    const removals = rowsOf(first, 'hall').filter((i) => values[`remove-${i}`]).map((i) => this.removeEvening(i));
    /** The evenings that the form had at first. */
    this.shown = this.show.evenings.filter(({hall}) => rowsOf(first, 'hall').some((i) => first[`hall-${i}`] === hall.name));
    this.models = kindsOf([...show.evenings, ...this.show.evenings, ...this.shown]);
    this.kinds = this.rows(['kind', 'price'], ['takes']);
    const evenings = this.rows(['starts', 'places'], ['guests', 'closes', 'note']);
    this.correctTitle();
    this.setRules();
    this.kinds.forEach((k) => this.correctKind(k));
    this.kinds.filter((k) => values[`stop-${k}`]).forEach((k) => this.stopKind(k));
    evenings.forEach((i) => this.setEvening(i));
    this.setPass();
    // These come last, because a second save finds the show only through its evening.
    this.parts.push(...removals, removals.length > 0 ? this.removeUnusedQueue() : []);
  }

  /** @param {string} field */
  edited(field) {
    const which = this.values[`${field}-which`];
    return (this.values[field] ?? '').trim() !== (this.first[field] ?? '') || Boolean(which && which !== this.first[`${field}-which`]);
  }

  /** @type {(needed: string[], optional: string[]) => number[]} the rows that are not empty. The first field tells them apart */
  rows(needed, optional) {
    const text = (/** @type {string} */ field) => (this.values[field] ?? '').trim().toLowerCase();
    const isRemoved = (/** @type {number} */ i) => needed[0] === 'starts' && this.values[`remove-${i}`];
    const rows = rowsOf(this.values, needed[0]).filter((i) => [...needed, ...optional].some((field) => text(`${field}-${i}`)) && !isRemoved(i));
    for (const i of rows) {
      const [key, missing] = [`${needed[0]}-${i}`, needed.find((field) => !text(`${field}-${i}`) && !this.first[`${field}-${i}-differs`])];
      if (missing) {
        throw new Mistake(`${missing}-${i}`, 'Please fill in this field, or empty the others of its row.');
      }
      if (this.edited(key) && rows.some((other) => other !== i && text(`${needed[0]}-${other}`) === text(key))) {
        throw new Mistake(key, 'The show would have this twice.');
      }
    }
    return rows;
  }

  /** @type {(action: string, name: string, fields: object) => void} */
  send(action, name, fields) {
    this.parts.at(-1)?.push({action, name, ...fields});
  }

  /** @type {(wanted: string, fields: {quantity: number} & Record<string, unknown>) => Item} a product if it has a price, or else a pool */
  add(wanted, fields) {
    const plain = (/** @type {string} */ text) => text.toLowerCase().replace(/\s/g, '');
    let name = cut(wanted, 64);
    for (let n = 2; this.taken.map(plain).includes(plain(name)); n++) {
      name = `${cut(wanted, 58)} (${n})`;
    }
    this.taken.push(name);
    this.send('price' in fields ? 'add' : 'add-pool', name, {group: this.group, ...fields, quantity: sentUnits(fields.quantity)});
    return {name, reserved: 0, sold: 0, limit: 0, ...fields};
  }

  /** @type {(item: Item, fields: object, effect?: string) => void} */
  set(item, fields, effect) {
    this.send('set', item.name, fields);
    Object.assign(item, fields);
    this.say(effect);
  }

  /** @param {(string | false | undefined)[]} effects */
  say(...effects) {
    effects.forEach((effect) => effect && this.effects.add(effect));
  }

  /** @type {(item: Item | undefined, more: number, field: string) => void} */
  adjust(item, more, field) {
    if (item && more) {
      const free = item.own_quantity ?? item.quantity;
      if (free + more < 0) {
        throw new Mistake(field, `This takes away ${counted(-more, 'seat')}, but only ${free} of those are free.`);
      }
      this.send('count', item.name, countOf(item, more));
      this.sizes.push({kind: item.uses ? 'product' : 'pool', name: item.name, size: ownSize(item), more});
      item.quantity += more;
    }
  }

  /** @type {(products: Item[], pool: Item) => void} */
  join(products, pool) {
    for (const product of products.filter((one) => !takes(one, pool))) {
      const uses = product.uses ?? [];
      const quantity = product === this.show.pass ? 1 : Math.max(...this.show.evenings.map(({hall}) => takes(product, hall)));
      const wanted = [...uses, {name: pool.name, quantity}];
      // The store would ask for consent, although such a pool limits no seats.
      this.set(product, {uses: wanted, ...isOldQueue(pool) && {allow_oversell: true}});
    }
  }

  /** @type {(pool: Item, rules: object) => string[]} what new rules do to its sale at once */
  effectsOn(pool, rules) {
    return lastingEffects(pool, changed(pool, {settings: {...settingsOf(pool), ...rules}, units: 0, changes: [], notes: []}, this.nowMs), new Map());
  }

  correctTitle() {
    const {evenings, queue, pass, pools, products} = this.show;
    const own = evenings.flatMap(({hall, open, shares, guest, tickets}) => [hall, open, ...shares, guest, ...tickets]);
    // The queue and the pass belong to the show only while an evening has their title, so these change together.
    const together = [evenings[0]?.hall, queue, pass].flatMap((item) => item ?? []);
    for (const item of this.edited('title') ? [...together, ...pools.values(), ...products] : []) {
      if (item.group !== this.group && (own.includes(item) || item.group === this.first.title || (!item.group && together.includes(item)))) {
        this.parts.push(...together.includes(item) ? [] : [[]]);
        this.set(item, {group: this.group}, `The show is now called “${this.group}”. Printed tickets stay valid.`);
      }
    }
  }

  setRules() {
    const {show, values} = this;
    const present = settingsOf(show.queue ?? {});
    const typed = {...present, limit: Number(values.limit ?? 0), queue: Boolean(values.queue), opens_at: timeIn(values, 'opens_at')};
    const edited = /** @type {const} */ (['limit', 'queue', 'opens_at']).filter((field) => this.edited(field));
    const fields = edited.filter((field) => typed[field] !== present[field]);
    const rules = Object.fromEntries(fields.map((field) => [field, typed[field]]));
    this.parts.push([]);
    const groups = edited.length ? [...show.evenings.map(({tickets}) => tickets), show.pass ? [show.pass] : []] : [];
    const joining = show.queue ? groups.flat().filter((product) => !takes(product, show.queue)) : [];
    this.say(!this.first.title && show.evenings.length === 0 && !(Date.parse(typed.opens_at) > this.nowMs) && 'The sale opens now.',
      ...fields.map((field) => `The ${WORDS[field][0]} of the whole show: ${WORDS[field][1](typed)}.`));
    if (fields.length && show.queue) {
      this.say(...this.effectsOn(show.queue, rules));
      this.set(show.queue, rules);
    } else if (fields.length) {
      show.queue = this.add(`${cut(this.group, 40)}, queue`, {title: QUEUE, quantity: UNLIMITED, ...rules});
      this.say(show.evenings.length > 0 && typed.limit > 0 && 'Earlier sales do not count towards the limit.');
    }
    for (const products of groups) {
      this.parts.push([]);
      this.join(products, /** @type {Item} */ (show.queue));
    }
    this.say(joining.length > 0 && `All rules of the whole show now also hold for ${namesOf(joining, show.pools)}.`, ...edited.length ? otherRules(show, this.nowMs) : []);
    if (isOldQueue(show.queue) && ownSize(show.queue) < OLD_QUEUE_UNITS / 2) {
      this.adjust(show.queue, OLD_QUEUE_UNITS - ownSize(show.queue), 'limit');
    }
  }

  /** @type {(product: Item, field: string, what: string, old?: string) => void} */
  setPrice(product, field, what, old = money(String(product.price))) {
    const price = this.edited(field) ? priceIn(this.values[field]) : Number(product.price);
    if (price !== Number(product.price)) {
      this.send('price', product.name, {price});
      this.say(`${what} now costs ${money(price.toFixed(2))} in place of ${old}. Sold and reserved tickets keep their price.`);
    }
  }

  /** @param {number} k */
  correctKind(k) {
    const [old, title] = [this.first[`kind-${k}`], nameIn(this.values[`kind-${k}`])];
    if (title !== old && this.kinds.some((other) => this.first[`kind-${other}`] === title)) {
      throw new Mistake(`kind-${k}`, 'Another kind still has this title. Please save its new one first.');
    }
    if (Number(this.values[`takes-${k}`]) > (this.show.queue?.limit || Infinity)) {
      throw new Mistake('limit', `Nobody could buy “${title}”, which takes more seats than this.`);
    }
    const offers = offersOf(this.show.evenings).filter(({ticket}) => titleOf(ticket) === old);
    const prices = variantsOf(offers.filter(({evening}) => this.shown.includes(evening)), costOf).join('; ');
    for (const {ticket, evening} of offers) {
      this.parts.push([]);
      if (this.shown.includes(evening)) {
        this.setPrice(ticket, `price-${k}`, `“${title}”`, prices);
      }
      if (title !== old) {
        this.send('set', ticket.name, {title});
        this.say(`“${old}” is now called “${title}”.`);
      }
    }
  }

  /** @param {Item} product is only closed if it has buyers, because the pages cannot read the title of a retired one */
  stop(product) {
    if (isUnsold(product)) {
      this.send('retire', product.name, {});
    } else if (!(Date.parse(product.closes_at ?? '') <= this.nowMs)) {
      this.send('set', product.name, {closes_at: new Date(this.nowMs).toISOString()});
    }
  }

  /**
   * Takes an evening and all that uses it out of the plan's show.
   *
   * @param {number} i
   * @return {Change[]} none if it is gone already
   */
  removeEvening(i) {
    const {show} = this;
    const evening = show.evenings.find(({hall}) => hall.name === this.first[`hall-${i}`]);
    if (!evening) {
      return [];
    }
    const {hall} = evening;
    const pools = [evening.open ?? [], evening.shares, hall].flat();
    const products = show.products.filter((product) => pools.some((pool) => takes(product, pool)));
    if (![...products, ...pools].every(isUnsold)) {
      throw new Mistake(`remove-${i}`, 'This evening has buyers. Please choose “Call off” on its page, which refunds them.');
    }
    this.say(`${dayAndTime(startOf(hall))} is removed, with its tickets.`,
      ...evening.passes.map((pass) => `“${titleOf(pass)}” covers it, and is removed too. You can add a new pass afterwards.`));
    const isKept = (/** @type {Item} */ product) => !products.includes(product);
    show.products = show.products.filter(isKept);
    show.pass = show.pass && isKept(show.pass) ? show.pass : undefined;
    show.evenings = show.evenings.filter((other) => other !== evening).map((other) => Object.assign(other, {passes: other.passes.filter(isKept)}));
    pools.forEach(({name}) => show.pools.delete(name));
    // A sale changes the hall's version, so this count makes the store refuse all if a buyer comes first.
    return [{action: 'count', name: hall.name, ...countOf(hall, 0)}, ...[...products, ...pools].map(({name}) => ({action: 'retire', name}))];
  }

  /** @return {Change[]} */
  removeUnusedQueue() {
    const {evenings, queue, products} = this.show;
    return evenings.length === 0 && queue?.title === QUEUE && !products.some((product) => takes(product, queue)) ? [{action: 'retire', name: queue.name}] : [];
  }

  /** @param {number} k */
  stopKind(k) {
    const title = this.first[`kind-${k}`];
    const offers = offersOf(this.shown).filter(({ticket}) => titleOf(ticket) === title);
    for (const {ticket, evening} of offers) {
      this.parts.push([]);
      this.stop(ticket);
      evening.tickets = evening.tickets.filter((other) => other !== ticket);
    }
    this.say(offers.length > 0 && `“${title}” is no longer sold for ${daysOf(offers.map(({evening}) => evening))}. Sold tickets stay valid.`);
  }

  /** @param {number} i */
  setEvening(i) {
    const {show, first, values} = this;
    const [starts, closes, title] = [timeIn(values, `starts-${i}`), timeIn(values, `closes-${i}`), nameIn(values[`note-${i}`] ?? '')];
    const [name, day] = [first[`hall-${i}`], dayAndTime(Date.parse(starts))];
    // An interrupted save may have added this evening already.
    let evening = show.evenings.find(({hall}) => !hall.called_off
      && (name ? hall.name === name : startOf(hall) === Date.parse(starts) && !this.shown.some((other) => other.hall === hall)));
    const isNew = !evening;
    this.parts.push([]);
    if (evening) {
      this.setTimes(evening, this.edited(`starts-${i}`) ? Date.parse(starts) - startOf(evening.hall) : 0, this.edited(`closes-${i}`) ? closes : undefined);
      if (this.edited(`note-${i}`) && title !== (evening.hall.title ?? '')) {
        this.set(evening.hall, {title}, `${day} has ${title ? `the note “${title}”` : 'no note'}.`);
      }
    } else if (name) {
      throw new Mistake(`starts-${i}`, 'This evening was called off or removed while you typed. Please choose Cancel, and begin again.');
    } else {
      const hall = this.add(`${cut(this.group, 26)}, ${localTime(Date.parse(starts)).replace('T', ' ')}`,
        {quantity: Number(values[`places-${i}`]), starts_at: starts, ...title && {title}, ...closes !== 'none' && {closes_at: closes}});
      evening = {hall, shares: [], tickets: [], passes: []};
      show.evenings.push(evening);
      hall.closes_at ??= defaultClose(starts);
      this.say(`${day} is a new evening with ${counted(hall.quantity, 'seat')}. Its sale closes on ${saleTime(Date.parse(hall.closes_at))}.`, show.pass && 'The pass does not cover a new evening.',
        this.shown.some(({hall: other}) => other.limit || other.queue || other.opens_at)
          && 'A new evening gets only the rules of the whole show, and not the limit, opening or queue of another evening.');
    }
    const closesMs = Date.parse(evening.hall.closes_at ?? '');
    const opensMs = Date.parse(show.queue?.opens_at ?? '');
    if ((isNew && closes !== 'none' && closesMs <= this.nowMs) || (closesMs <= opensMs && ['opens_at', `closes-${i}`, `starts-${i}`].some((field) => this.edited(field)))) {
      throw new Mistake(`closes-${i}`, closesMs <= opensMs ? 'The sale must close after it opens.' : 'This time has passed.');
    }
    this.say(this.edited(`starts-${i}`) && Date.parse(starts) < this.nowMs && `${day} has passed. Please check the date.`);
    this.setSeats(evening, i, day);
    this.kinds.filter((k) => !values[`stop-${k}`] && (isNew || !first[`kind-${k}`])).forEach((k) => this.addTicket(evening, k));
  }

  /** @type {(evening: Evening, shiftMs: number, typedClose: string | undefined) => void} */
  setTimes({hall, open, shares, guest, tickets}, shiftMs, typedClose) {
    const oldMs = startOf(hall);
    const day = dayAndTime(oldMs + shiftMs);
    const moved = (/** @type {string} */ time) => new Date(Date.parse(time) + shiftMs).toISOString();
    if (shiftMs) {
      const end = Date.parse(this.show.queue?.closes_at ?? '');
      const starts = moved(String(hall.starts_at));
      // The store gives a moved evening a close if it has none, unless a restore has stopped its sale.
      typedClose ??= hall.closes_at || hall.state === 'closed' ? undefined : defaultClose(starts);
      this.set(hall, {starts_at: starts}, `${dayAndTime(oldMs)} moves to ${day}. Its tickets stay valid.`);
      this.moved.push(...[hall, open ?? [], shares].flat());
      this.say(end < oldMs + shiftMs && `The sale of the whole show still closes on ${saleTime(end)}.`);
    }
    for (const item of [hall, open, ...shares, guest, ...tickets].flatMap((one) => one ?? [])) {
      const present = settingsOf(item);
      // Sale times from a day before the evening onwards move with it. An earlier time, such as the end of a presale, stays.
      const times = Object.fromEntries(/** @type {const} */ (['opens_at', 'closes_at']).flatMap((field) => {
        const isClose = item === hall && field === 'closes_at';
        const ms = Date.parse(present[field]);
        const isLate = ms >= oldMs - DAY_MS;
        // A sale that somebody has stopped must not open by itself: release 1.2.0 called an evening off in that way.
        const moves = ms > this.nowMs ? isClose || isLate : isLate && field === 'closes_at' && !isUnplanned(present[field]);
        const time = (isClose && typedClose) || (moves && moved(present[field]));
        this.say(isClose && shiftMs !== 0 && !time && ms <= this.nowMs && `The sale for ${day} stays closed. To open it, change its close too.`);
        return time && time !== present[field] ? [[field, time]] : [];
      }));
      if (Object.keys(times).length) {
        const words = Object.entries(times).map(([field, time]) => (time === 'none' ? 'has no close' : `${field.slice(0, -3)} on ${saleTime(Date.parse(time))}`));
        this.set(item, times, [`The sale ${item === hall ? '' : `of “${titleOf(item)}” `}for ${day} ${listed(words)}.`, ...item === hall ? this.effectsOn(hall, times) : []].join(' '));
      }
    }
  }

  /** @type {(evening: Evening, i: number, day: string) => void} */
  setSeats(evening, i, day) {
    const {hall, guest, tickets} = evening;
    /** @type {(field: string, item: Item | undefined) => number} */
    const growth = (field, item) => (this.edited(field) ? Number(this.values[field]) - ownSize(item) : 0);
    const [more, moreGuests] = [growth(`places-${i}`, hall), growth(`guests-${i}`, guest)];
    const [seats, guests] = [ownSize(hall) + more, ownSize(guest) + moreGuests];
    const setsGuests = this.edited(`guests-${i}`);
    // The guests' tickets and the seats that are held back can differ. A typed number sets both.
    const moreHeld = setsGuests ? guests - heldBack(evening) : 0;
    if ((moreGuests || moreHeld || (more && evening.open)) && guests >= seats) {
      throw new Mistake(`guests-${i}`, 'The seats for guests are a part of all seats, and must leave at least one for the public.');
    }
    this.say(more !== 0 && `${day} has ${counted(seats, 'seat')} in place of ${seats - more}.`,
      (moreGuests !== 0 || moreHeld !== 0) && tickets.length > 0 && `${day} holds ${counted(guests, 'seat')} back for guests.`,
      evening.open && moreHeld !== moreGuests && `“${titleOf(evening.open)}” of ${day} has ${counted(seats - guests, 'seat')} in place of ${ownSize(evening.open)}.`);
    this.adjust(hall, more, `places-${i}`);
    this.adjust(evening.open, more - moreHeld, more < 0 ? `places-${i}` : `guests-${i}`);
    this.adjust(guest, moreGuests, `guests-${i}`);
    if (moreHeld && !evening.open) {
      // Refunds of earlier sales would not return to a new share, so nobody could buy their seats again.
      if (hall.quantity < seats) {
        throw new Mistake(`guests-${i}`, 'This evening began to sell without seats for guests. Please give them free tickets under Sell.');
      }
      evening.open = this.add(`${hall.name}, public`, {title: 'Public', part_of: hall.name, quantity: seats - guests});
      this.join([...tickets, ...evening.passes], evening.open);
    }
    if (moreGuests && !guest) {
      this.add(`${hall.name}: Guest`, {title: 'Guest', listed: false, price: 0, quantity: guests, uses: [{name: hall.name, quantity: 1}]});
    }
    for (const k of rowsOf(this.first, `part-${i}`)) {
      const [field, share] = [`share-${i}-${k}`, this.show.pools.get(this.first[`part-${i}-${k}`])];
      this.say(share && growth(field, share) !== 0 && `“${titleOf(share)}” of ${day} has ${counted(Number(this.values[field]), 'seat')}.`);
      this.adjust(share, growth(field, share), field);
    }
    this.say(...more > 0 ? bottlenecks(tickets, this.show.pools, hall, (evening.open ?? hall).quantity) : []);
  }

  /** @type {(evenings: Evening[], quantity: number) => import('../common/api.js').Use[]} */
  usesOf(evenings, quantity) {
    return [...evenings.flatMap(({hall, open}) => [hall, open]), this.show.queue].flatMap((pool) => (pool ? [{name: pool.name, quantity}] : []));
  }

  /** @param {Offer} model is tested for rules that the form does not show, and that a copy would lack */
  isSpecial({ticket, evening}) {
    return Boolean(!ticket.title || ticket.limit || ticket.opens_at || ticket.closes_at || ticket.listed === false)
      || ownSize(ticket) * takes(ticket, evening.hall) < ownSize(evening.open ?? evening.hall)
      || Boolean(ticket.uses?.some((use) => !this.usesOf([evening], 1).some(({name}) => name === use.name)));
  }

  /** @type {(evening: Evening, k: number) => void} */
  addTicket(evening, k) {
    const [title, typedPrice] = [nameIn(this.values[`kind-${k}`]), this.values[`price-${k}`].trim()];
    const model = this.models.get(this.first[`kind-${k}`]);
    // What differs between the evenings comes from the last one. An interrupted save may have given its ticket the new title.
    const last = model ?? this.models.get(title);
    if (!typedPrice && !last) {
      throw new Mistake(`price-${k}`, 'Please type the price for the new evening.');
    }
    const price = priceIn(typedPrice || String(last?.ticket.price));
    const each = Number(last && this.first[`takes-${k}-differs`] ? seatsOf(last) : this.values[`takes-${k}`] || 1);
    if (each > ownSize(evening.open ?? evening.hall)) {
      throw new Mistake(`takes-${k}`, 'Nobody could buy this ticket, because an evening has fewer seats.');
    }
    if (model && this.isSpecial(model)) {
      this.say(`A new evening does not get “${title}”, which has rules of its own.`);
    } else if (!evening.tickets.some((ticket) => ticket.title === title)) {
      this.add(`${evening.hall.name}: ${title}`, {title, price, quantity: UNLIMITED, uses: this.usesOf([evening], each)});
      this.say(`“${title}” goes on sale for ${money(price.toFixed(2))}${last && !typedPrice ? `, as on ${daysOf([last.evening])}` : ''}.`);
    }
  }

  setPass() {
    const {values, show: {pass}} = this;
    const most = Number(values.passes || UNLIMITED);
    this.parts.push([]);
    if (values['stop-pass']) {
      if (pass) {
        this.stop(pass);
        this.say(`“${titleOf(pass)}” is no longer sold. Sold passes stay valid.`);
      }
    } else if (!values['pass-price']?.trim()) {
      if (values.passes || (pass && this.first['pass-price'])) {
        throw new Mistake('pass-price', `Please type the price of a pass${pass ? ', or tick “Stop selling the pass”' : ''}.`);
      }
    } else if (pass) {
      const more = this.edited('passes') ? most - ownSize(pass) : 0;
      this.setPrice(pass, 'pass-price', `“${titleOf(pass)}”`);
      this.adjust(pass, more, 'passes');
      this.say(more !== 0 && `The number of passes: ${values.passes || 'unlimited'}.`);
    } else if (this.edited('pass-price')) {
      const evenings = this.show.evenings.filter((evening) => isComing(evening, this.nowMs) && !(Date.parse(evening.hall.closes_at ?? '') <= this.nowMs));
      const uses = this.usesOf(evenings.sort((a, b) => startOf(a.hall) - startOf(b.hall)), 1);
      if (evenings.length < 2 || uses.length > MAX_POOLS) {
        throw new Mistake('pass-price', evenings.length < 2 ? 'A pass needs at least two coming evenings.'
          : `A pass can cover ${MAX_POOLS - (this.show.queue ? 1 : 0)} evenings, and one with seats for guests counts twice.`);
      }
      this.add(`${cut(this.group, 40)}: Pass`, {title: 'Pass', price: priceIn(values['pass-price']), quantity: most, uses});
      this.say(`A pass for ${evenings.length} evenings goes on sale for ${money(cents(values['pass-price']))}.`);
    }
  }
}
