// The rows of one tab. Its subscription is DROPPING, so what the page does not take costs the graph nothing.
import { signal } from '@preact/signals';
import type { DataType } from '@uwdata/flechette';
import { NervixError, type Subscription, type SubscriptionRows } from 'nervix-client';
import { link, passes, read } from '../live/link';
import { statements } from '../nspl/text';
import { detached, jsonOf, weightOf } from './values';

export interface Wish {
  where: string;
  /** The share of the batches. */
  sample: number;
}

export interface Column {
  name: string;
  type: DataType;
  sensitive: boolean;
  json: boolean;
}

export interface Row {
  /** Counts from 1. */
  number: number;
  /** Its key as JSON; empty without branches. */
  branch: string;
  values: unknown[];
  weight: number;
}

const mostRows = 5000;
const mostBytes = 16 << 20;
/** Nobody reads faster, and each row that is not asked for is one that the server need not encode. */
const rowsPerSecond = 2000;
const bytesPerSecond = 4 << 20;
/** How much may be taken at once, and the most that one batch counts, in seconds of those rates. */
const burst = 0.5;
const longestRest = 2;

/** A row may really hold the text of the mask, so the schema is not read for each batch. */
const doubtMillis = 1000;

let serial = 0;

const rest = (millis: number) => new Promise((resolve) => setTimeout(resolve, millis));

/** Whether the same subscription may work in a moment. */
function resumes(error: unknown): boolean {
  return passes(error) || (error instanceof NervixError && (['DomainStopped', 'SchemaChanged'].includes(error.fields.Reason) || error.has('domain_not_running') || resumes(error.cause)));
}

export class Feed {
  readonly id = `rows-${++serial}`;
  readonly wish;
  readonly paused = signal(false);
  readonly problem = signal<unknown>();
  readonly listening = signal(false);
  /** Changes once a frame while rows come. */
  readonly drawn = signal(0);
  columns: Column[] = [];
  /** The oldest first. */
  rows: Row[] = [];
  received = 0;
  dropped = 0;

  private bytes = 0;
  private drawing?: Promise<void>;
  private life = new AbortController();
  private sensitive = new Set<string>();
  private json = new Set<string>();

  constructor(readonly domain: string, readonly relay: string, wish: Wish = { where: '', sample: 1 }) {
    this.wish = signal(wish);
    void this.follow(this.life.signal);
  }

  statement(name = 'rows'): string {
    const { where, sample } = this.wish.value;
    return `CREATE SUBSCRIPTION ${name} TO ${this.relay} DROPPING${sample < 1 ? ` BATCH SAMPLE RATE ${sample}` : ''}${where.trim() && ` WHERE ${where.trim()}`};`;
  }

  /** Begins anew. */
  change(wish: Wish): void {
    this.wish.value = wish;
    this.clear();
    this.pause(false);
  }

  /** A paused tab has no subscription, so that it goes on with the rows of the present. */
  pause(paused: boolean): void {
    this.close();
    this.paused.value = paused;
    this.life = new AbortController();
    if (!paused) void this.follow(this.life.signal);
  }

  clear(): void {
    [this.rows, this.bytes, this.received, this.dropped] = [[], 0, 0, 0];
    this.drawn.value++;
  }

  close(): void {
    this.life.abort();
    this.listening.value = false;
  }

  jsonl(): string {
    return this.rows.map(({ values }) => `{${this.columns.map(({ name, type }, at) => `${JSON.stringify(name)}:${jsonOf(values[at], type)}`).join(',')}}\n`).join('');
  }

  private async follow(life: AbortSignal): Promise<void> {
    while (!life.aborted) {
      let subscription: Subscription | undefined;
      try {
        const text = this.statement(`console_${++serial}`);
        if (statements(text).length > 1) throw new Error('A filter is one expression, without a semicolon.');
        await this.readSchema();
        subscription = await link.peek()!.reader.subscribe(text, { domain: this.domain });
        life.throwIfAborted();
        [this.problem.value, this.listening.value] = [undefined, true];
        await this.drain(subscription, life);
      } catch (error) {
        if (life.aborted) return;
        [this.problem.value, this.listening.value] = [error, false];
        if (!resumes(error)) return;
      } finally {
        void subscription?.close();
      }
      await rest(2000);
    }
  }

  /** A masked value comes as a text that any row could hold. Only the schema tells the two apart. */
  private async readSchema(): Promise<void> {
    const wordsOf = async (model: string) => statements((await read(`SHOW CREATE ${model};`, this.domain)).lines.join('\n'))[0].words;
    const schema = /^CREATE RELAY \w+ SCHEMA (\w+)/.exec(await wordsOf(`RELAY ${this.relay}`))![1];
    // The only other commas are those before the dimensions of an array.
    const fields = (await wordsOf(`SCHEMA ${schema}`)).replace(/^.*?\( | , \d+/g, '').split(' , ');
    const having = (word: RegExp) => new Set(fields.filter((field) => word.test(field)).map((field) => field.split(' ')[0].toLowerCase()));
    this.sensitive = having(/ SENSITIVE\b/);
    this.json = having(/ JSON\b/);
  }

  private async drain(subscription: Subscription, life: AbortSignal): Promise<never> {
    for (let due = 0, schema = '', asked = 0; ; ) {
      const batch = await subscription.receive({ signal: life, repay: false });
      const { fields } = batch.table.schema;
      const present = JSON.stringify(fields);
      if (present !== schema || (performance.now() - asked > doubtMillis && this.contradicts(batch))) {
        asked = performance.now();
        if (schema) await this.readSchema();
        life.throwIfAborted();
        const columns = fields.map(({ name, type }) => ({ name, type, sensitive: this.sensitive.has(name), json: this.json.has(name) }));
        if (JSON.stringify(columns) !== JSON.stringify(this.columns)) this.clear();
        [schema, this.columns] = [present, columns];
      }
      due = Math.max(due, performance.now()) + 1000 * Math.min(longestRest, Math.max(batch.length / rowsPerSecond, this.keep(batch) / bytesPerSecond));
      // A hidden page draws nothing, and so soon takes nothing.
      this.drawing ??= new Promise(requestAnimationFrame).then(() => {
        this.drawing = undefined;
        this.drawn.value++;
      });
      // The credit goes back when the batch is paid for. Resting before the next batch instead would show old rows.
      const ahead = due - performance.now() - 1000 * burst;
      void Promise.all([this.drawing, ahead > 0 && rest(ahead)]).then(() => subscription.repay());
    }
  }

  /** A text that becomes sensitive, or stops being so, keeps its type. Only its values tell that the schema should be read again. */
  private contradicts({ table, length }: SubscriptionRows): boolean {
    return length > 0 && this.columns.some(({ sensitive }, at) => {
      const value = table.getChildAt(at).at(0);
      return typeof value === 'string' && sensitive !== (value === '<masked>');
    });
  }

  /** Returns the weight of the batch. */
  private keep(batch: SubscriptionRows): number {
    const columns = this.columns.map((_, at) => batch.table.getChildAt(at));
    const branches = batch.branches.flatMap(({ key, rows }) => Array<string>(rows).fill(key));
    let added = 0;
    for (let at = Math.max(0, batch.length - mostRows); at < batch.length; at++) {
      const values = columns.map((column) => detached(column.at(at)));
      const weight = weightOf(values) + weightOf(branches[at]);
      this.rows.push({ number: this.received + at + 1, branch: branches[at] ?? '', values, weight });
      added += weight;
    }
    this.received += batch.length;
    this.dropped += batch.dropped;
    this.bytes += added;
    let gone = 0;
    while (this.rows.length - gone > mostRows || (this.bytes > mostBytes && gone < this.rows.length - 1)) this.bytes -= this.rows[gone++].weight;
    this.rows.splice(0, gone);
    return added;
  }
}
