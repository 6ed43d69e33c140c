// What the store does not know about the run: its title, and when each evening begins.

export interface Evening {
  /** The pool at which its doors admit. */
  pool: string;
  title: string;
  /** In ms since 1970. */
  starts: number;
  /** The beginning, as buyers read it. */
  when: string;
}

export interface Programme {
  venue: string;
  title: string;
  about: string;
  evenings: Evening[];
}

/**
 * Reads a text like this, in which only `pool` and `starts` of an evening are required:
 *
 *     {"venue": "Harbour Hall", "title": "Three Nights of Strings", "about": "Doors open at 19:00.",
 *      "evenings": [{"pool": "Friday", "starts": "2027-03-05T19:30+01:00", "title": "Haydn"}]}
 */
export function parseProgramme(json: string, timeZone: string | undefined): Programme {
  const format = { dateStyle: 'full', timeStyle: 'short', timeZone } as const;
  const dates = new Intl.DateTimeFormat('en-GB', format);
  const all = JSON.parse(json) as unknown;
  const list = (all as { evenings?: unknown } | null)?.evenings ?? [];
  if (!Array.isArray(list)) throw new Error('evenings in the programme must be a list');
  const evenings = list.map((evening: unknown) => {
    const [pool, time] = [text(evening, 'pool'), text(evening, 'starts')];
    const starts = /T.*(Z|[+-]\d\d:\d\d)$/.test(time) ? Date.parse(time) : NaN;
    if (Number.isNaN(starts)) {
      throw new Error(`starts in the programme must be like 2027-03-05T19:30+01:00, not ${time}`);
    }
    return { pool, title: text(evening, 'title', pool), starts, when: dates.format(starts) };
  });
  return {
    venue: text(all, 'venue', 'Ticket shop'),
    title: text(all, 'title', 'Tickets'),
    about: text(all, 'about', ''),
    evenings: evenings.sort((a, b) => a.starts - b.starts),
  };
}

function text(object: unknown, field: string, otherwise?: string): string {
  const value = (object as Record<string, unknown> | null)?.[field] ?? otherwise;
  if (typeof value !== 'string') throw new Error(`${field} in the programme must be a text`);
  return value;
}

/** Other pools only carry the queue, or hold places back for guests. Buyers never see those. */
export function eveningsAmong(pools: string[], { evenings }: Programme): Evening[] {
  return evenings.filter(({ pool }) => pools.includes(pool));
}
