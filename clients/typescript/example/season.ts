// The shows, evenings and kinds of ticket, from the descriptions of the store's products and pools.

import type { Money, Pool, Product, Seller, ToyStore } from 'toystore-client';
import { pricesIn } from './currencies.ts';
import type { Programme } from './programme.ts';

export interface SeasonSettings {
  programme: Programme;
  /** With it, the shop sells only the products that use this pool. */
  pool?: string;
  /** Replaces the seller's zone. */
  zone?: string;
}

export type Described = Pick<Pool, 'name' | 'title' | 'group' | 'starts_at'>;

export interface Evening {
  /** The pool that is this evening's door. */
  pool: string;
  /** In ms since 1970. */
  starts: number;
  /** The beginning, as buyers read it. */
  when: string;
  /** What the evening adds to the show's title, such as "Premiere". It can be empty. */
  title: string;
}

/** What buyers read instead of a product's name. The kind is empty if it would repeat the show. */
export interface Words {
  show: string;
  kind: string;
  evenings: Evening[];
}

export interface Offer extends Words {
  product: Product;
  /** How many people one ticket admits. */
  seats: number;
  queue: Pool | undefined;
  /** When the product and all its pools have opened, in ms since 1970. */
  opens: number;
}

export class Catalog {
  last?: Season;
  private lastBegan = 0;
  private readonly store: ToyStore;
  private readonly settings: SeasonSettings;

  constructor(store: ToyStore, settings: SeasonSettings) {
    this.store = store;
    this.settings = settings;
  }

  async read(): Promise<Season> {
    // The products come first, so that none uses a pool which the shop does not know.
    const products = await this.store.products();
    const began = performance.now();
    const [pools, seller] = await Promise.all([this.store.pools(), this.store.seller()]);
    // A slow answer must not replace a newer one, or it could bring back an evening's old start
    // time.
    if (this.last && this.lastBegan > began) return this.last;
    this.lastBegan = began;
    return (this.last = new Season(products, pools, seller, this.settings));
  }

  /**
   * Returns the season as it was last read, unless it lacks one of these products. So the buyers in
   * a queue cause no reads, and the shop can show tickets while the store's catalog is down. `News`
   * reads the season again every few seconds.
   */
  async recent(lines: { name: string }[] = []): Promise<Season> {
    const { last } = this;
    return last && lines.every(({ name }) => last.products.has(name)) ? last : this.read();
  }
}

export class Season {
  readonly products: Map<string, Product>;
  readonly pools: Map<string, Pool>;
  /** Without one, the shop takes no payments. */
  readonly currency: string | undefined;
  readonly price: (amount: Money) => string;
  private readonly days: Intl.DateTimeFormat;
  private readonly clocks: Intl.DateTimeFormat;
  /** The evenings that the store itself knows. */
  private readonly dated: Set<string>;

  private readonly settings: SeasonSettings;

  constructor(
    products: Product[],
    pools: Pool[],
    { currency, zone }: Seller,
    settings: SeasonSettings,
  ) {
    this.settings = settings;
    const inFile = ({ name, starts_at }: Pool) =>
      !starts_at && settings.programme.evenings.find((one) => one.name === name);
    this.products = new Map(products.map((product) => [product.name, product]));
    this.pools = new Map(pools.map((pool) => [pool.name, { ...inFile(pool), ...pool }]));
    this.dated = new Set(pools.filter((pool) => pool.starts_at).map(({ name }) => name));
    const timeZone = settings.zone ?? zone;
    const clock = { hour: '2-digit', minute: '2-digit', timeZoneName: 'short' } as const;
    this.days = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeZone });
    this.clocks = new Intl.DateTimeFormat('en-GB', { ...clock, timeZone });
    this.currency = currency;
    this.price = pricesIn(currency);
  }

  clock = (ms: number) => this.clocks.format(ms);
  time = (ms: number) => `${this.days.format(ms)} at ${this.clock(ms)}`;

  poolsOf(product: string): Pool[] {
    return (
      this.products.get(product)?.uses?.flatMap(({ name }) => this.pools.get(name) ?? []) ?? []
    );
  }

  /**
   * Describes a product for buyers. It leaves out the pools without a start time, which only stand
   * for a queue or a share.
   */
  words(product: Described, pools: Described[]): Words {
    const dated = pools.filter(({ starts_at }) => starts_at);
    const groups = new Set(dated.map(({ group }) => group));
    const common = groups.size === 1 ? dated[0]?.group : undefined;
    const show = product.group ?? common ?? this.settings.programme.title;
    const besideShow = (...texts: (string | undefined)[]) =>
      [...new Set(texts)].filter((text) => text && text !== show).join(': ');
    const evenings = dated.map(({ name, group, title, starts_at }) => {
      const starts = msOf(starts_at);
      return { pool: name, starts, when: this.time(starts), title: besideShow(group, title) };
    });
    evenings.sort((a, b) => a.starts - b.starts);
    return { show, kind: besideShow(product.title ?? product.name), evenings };
  }

  wordsOf(name: string): Words {
    return this.words(this.products.get(name) ?? { name }, this.poolsOf(name));
  }

  /** Names a product or a pool in one line. */
  label(name: string): string {
    const pool = this.pools.get(this.pools.get(name)?.part_of ?? name);
    if (pool) return labelOf({ ...this.words(pool, [pool]), kind: '' });
    return labelOf(this.wordsOf(name));
  }

  /**
   * Returns nothing if the shop does not sell this product. The shop stops selling a product when
   * its first evening begins.
   */
  offer(name: string): Offer | undefined {
    const [product, pools] = [this.products.get(name), this.poolsOf(name)];
    if (!product || product.listed === false) return undefined;
    // The guest tickets of release 1.2.0 are free, and they are listed until somebody describes
    // them. So the shop does not offer a free product without a title just because it has a date.
    const mayBeForGuests = Number(product.price) === 0 && !product.title;
    const isDated = pools.some((pool) => this.dated.has(pool.name));
    const isDescribed = product.group ?? (isDated && !mayBeForGuests);
    const isChosen = pools.some((pool) => pool.name === (this.settings.pool ?? 'Hall'));
    if (!isChosen && (this.settings.pool || !isDescribed)) return undefined;
    const words = this.words(product, pools);
    if (hasBegun(words)) return undefined;

    const queue = pools.find((pool) => pool.queue);
    // The queue's pool may count a family ticket as one, so an evening tells the number of people.
    const hall = words.evenings[0]?.pool ?? queue?.name;
    const seats = product.uses?.find((use) => use.name === hall)?.quantity ?? 1;
    const opens = Math.max(...[product, ...pools].map(({ opens_at }) => msOf(opens_at)));
    return { ...words, product, seats, queue, opens };
  }

  /** The offers of each show. The earliest come first, and those without an evening last. */
  shows(): Map<string, Offer[]> {
    const offers = [...this.products.keys()].flatMap((name) => this.offer(name) ?? []);
    const first = ({ evenings }: Offer) => evenings[0]?.starts ?? Number.MAX_VALUE;
    offers.sort((a, b) => first(a) - first(b));
    return Map.groupBy(offers, ({ show }) => show);
  }

  /** Tells the buyer of a ticket that this evening, or this share of it, is called off. */
  callOff(name: string, { show, evenings }: Words): string {
    const { part_of: hall, title } = this.pools.get(name) ?? {};
    const when = evenings.find(({ pool }) => pool === (hall ?? name))?.when;
    const what = hall
      ? `${title ? `"${title}"` : 'a part of the hall'} is closed${when ? ` on ${when}` : ''}`
      : `${when ? `the evening of ${when}` : show} is called off`;
    return `We are sorry: ${what}.`;
  }

  /** Returns the text about a call-off that affects these products, or nothing if there is none. */
  callOffIn(lines: { name: string }[]): string | undefined {
    for (const { name } of lines) {
      const pools = this.poolsOf(name).filter((pool) => pool.called_off);
      const pool = pools.find(({ part_of }) => !part_of) ?? pools[0];
      if (pool) return this.callOff(pool.name, this.wordsOf(name));
    }
  }

  queueOf(lines: { name: string }[]): Pool | undefined {
    return lines.flatMap(({ name }) => this.poolsOf(name)).find(({ queue }) => queue);
  }

  hasQueue(lines: { name: string }[]): boolean {
    return this.queueOf(lines) !== undefined;
  }
}

export const msOf = (time: string | undefined) => (time ? Date.parse(time) : 0);

export function labelOf({ show, kind, evenings }: Words): string {
  return [show, whenOf(evenings), kind].filter(Boolean).join(' · ');
}

export function whenOf([first, ...others]: Evening[]): string {
  if (!first) return '';
  return others.length > 0 ? `${others.length + 1} evenings from ${first.when}` : first.when;
}

export function hasBegun({ evenings }: Words): boolean {
  return evenings.some(({ starts }) => starts <= Date.now());
}
