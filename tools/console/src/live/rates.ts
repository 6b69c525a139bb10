// Rates from the counters of SHOW TRAFFIC, and their last 15 minutes.
import type { PartTraffic, Times, Traffic } from '../generated/documents';
import { idOf } from '../graph/shape';

export const measures = ['rowsIn', 'rowsOut', 'errors', 'working', 'waiting'] as const;
export type Measure = (typeof measures)[number];

/** What is not known is undefined, and never 0. */
export type PartRates = PartTraffic & Partial<Record<Measure | 'bytesIn' | 'bytesOut', number>>;

export interface Reading {
  traffic: Traffic;
  /** By the clock of the page. */
  arrived: number;
  parts: Map<string, PartRates>;
  /** Rows a second, by the ids of both ends. */
  edges: Map<string, number | undefined>;
}

/** Rows come in batches, so one second alone would make a steady flow flicker. */
const windowMillis = 5500;

const waitingOf = ({ relay, sink, gate, state }: Times) => relay + sink + gate + state;

export class Rates {
  /** The newest first. */
  private counted: { time: number; counters: Map<string, number> }[] = [];
  private history: { time: number; places: Map<string, number>; values: Float32Array }[] = [];

  constructor(private readonly historyMillis = 15 * 60_000) {}

  take(traffic: Traffic): Reading {
    const time = traffic.unix_millis;
    const counters = new Map<string, number>();
    const before = this.counted.filter((each) => each.time < time).filter((each, at) => time - each.time <= windowMillis * (at === 0 ? 3 : 1));
    this.counted = [{ time, counters }, ...before];
    // A sum over nodes jumps when one of them comes back.
    const answering = traffic.silent.join();
    const rate = (name: string, value: number) => {
      const key = `${name} ${answering}`;
      counters.set(key, value);
      // What is held up has stopped now, and should not fade for five seconds.
      if (traffic.causes.length > 0 && before[1]?.counters.get(key) === value) return 0;
      let since = { time, value };
      for (const each of before) {
        const earlier = each.counters.get(key);
        if (earlier === undefined || earlier > since.value) break; // A counter that falls has begun anew.
        since = { time: each.time, value: earlier };
      }
      return since.time < time ? ((value - since.value) * 1000) / (time - since.time) : undefined;
    };

    const parts = new Map(traffic.parts.map((part): [string, PartRates] => {
      const [id, { figures, recent }] = [idOf(part), part];
      return [id, {
        ...part,
        ...(recent && { working: recent.working, waiting: waitingOf(recent) }),
        ...(figures && {
          rowsIn: rate(`${id} in`, figures.rows_in), rowsOut: rate(`${id} out`, figures.rows_out),
          bytesIn: rate(`${id} bytes in`, figures.bytes_in), bytesOut: rate(`${id} bytes out`, figures.bytes_out),
          errors: rate(`${id} errors`, figures.message_errors + figures.general_errors),
        }),
      }];
    }));
    const edges = new Map(traffic.edges.map(({ from, to, rows }) => {
      const ends = `${idOf(from)} ${idOf(to)}`;
      return [ends, rate(ends, rows)];
    }));
    this.remember(time, parts);
    return { traffic, arrived: performance.now(), parts, edges };
  }

  /** The times and values of a measure, the oldest first. NaN is a gap. */
  series(id: string, measure: Measure): [time: number, value: number][] {
    const offset = measures.indexOf(measure);
    return this.history.map(({ time, places, values }) => [time, values[places.get(id)! * measures.length + offset] ?? NaN]);
  }

  private remember(time: number, parts: Map<string, PartRates>): void {
    const [ids, last] = [[...parts.keys()], this.history.at(-1)?.places];
    const places = last?.size === ids.length && ids.every((id, at) => last.get(id) === at) ? last : new Map(ids.map((id, at) => [id, at]));
    const values = Float32Array.from([...parts.values()].flatMap((part) => measures.map((measure) => part[measure] ?? NaN)));
    this.history = [...this.history.filter((each) => each.time < time && time - each.time < this.historyMillis), { time, places, values }];
  }
}
