import { signal } from '@preact/signals';
import type { wire } from 'nervix-client';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { command, link, transaction } from '../live/link';
import { Coloured } from '../nspl/Code';
import { bytesOf, holdsSecret, indexOfByte, type Statement, statements } from '../nspl/text';
import { domain, go, href } from '../shell/route';
import { visible } from '../ui/format';
import { Problem } from '../ui/Problem';
import { openRows } from './state';
import { record, transcript } from './transcript';

const typed = signal('');
/** The texts that have not ended. Each keeps the domain that it was typed for, whatever the page shows when its turn comes. */
const running = signal<{ domain: string }[]>([]);
const history: string[] = [];
let queue = Promise.resolve();

/** Runs the statements of a text after those that were entered before, up to the first that fails. */
function enter(text: string): void {
  const turn = { domain: domain.peek() };
  running.value = [...running.peek(), turn];
  queue = queue.then(async () => {
    for (const statement of statements(text)) {
      const entry = { domain: turn.domain, text: statement.text };
      try {
        record({ ...entry, lines: await run(statement, entry.domain) });
      } catch (error) {
        record({ ...entry, error });
        break;
      }
    }
    running.value = running.peek().slice(1);
  });
}

/** A statement that selects a domain does so for all that follow it. */
function select(name: string): void {
  for (const turn of running.peek()) turn.domain = name;
  go({ domain: name });
}

async function run({ text, words }: Statement, selected: string): Promise<string[]> {
  const { reader } = link.peek()!;
  if (words === 'LIST DOMAINS') return (await reader.domains()).map(({ name, status, pace }) => `${name} status=${status} pace=${pace}`);
  if (words.startsWith('UPLOAD RESOURCE')) throw new Error('A page cannot read a folder by its path. Upload the folder on the Resources screen.');
  if (/^USE \w+$/.test(words)) {
    await reader.use(words.slice(4).toLowerCase());
    select(reader.domain);
    return [`using domain '${reader.domain}'`];
  }
  // Whatever it says, it becomes a tab, which never holds its relay back.
  const [, relay, sample = '1', filtered] = /^CREATE SUBSCRIPTION \w+ TO (\w+)(?: BLOCKING| DROPPING)?(?: BATCH SAMPLE RATE ([\d.]+))?(?:$|( WHERE ))/.exec(words) ?? [];
  if (relay) {
    openRows(selected, relay.toLowerCase(), { sample: Number(sample), where: filtered ? /\bWHERE\b\s*([^]*?);?$/i.exec(text)![1] : '' });
    return [`the rows of ${relay.toLowerCase()} are in a tab of their own`];
  }
  const result = await command(text, selected);
  for (const subscription of result.subscriptions) void subscription.close();
  if (result.selection) select(result.selection.domain);
  return result.lines;
}

interface Offers {
  from: number;
  to: number;
  items: wire.Completion[];
  /** Negative until an arrow key has chosen one. */
  chosen: number;
}

export function Prompt() {
  const [log, input] = [useRef<HTMLDivElement>(null), useRef<HTMLTextAreaElement>(null)];
  const [offers, setOffers] = useState<Offers>();
  const walk = useRef({ back: 0, unsent: '' });
  const asking = useRef(0);

  useLayoutEffect(() => log.current!.scrollTo(0, log.current!.scrollHeight), [transcript.value]);
  useEffect(() => document.getElementById(`offer-${offers?.chosen}`)?.scrollIntoView({ block: 'nearest' }), [offers]);

  function set(text: string) {
    typed.value = input.current!.value = text;
    dismiss();
  }

  function dismiss() {
    asking.current++;
    setOffers(undefined);
  }

  async function complete() {
    const { value, selectionStart } = input.current!;
    const turn = ++asking.current;
    const answer = await link.peek()!.reader.complete(value, bytesOf(value.slice(0, selectionStart)), { domain: domain.peek() }).catch(() => undefined);
    if (turn !== asking.current) return;
    const items = answer?.items.filter((item) => item.kind !== 'Slot').slice(0, 100) ?? [];
    setOffers(answer && items.length > 0 ? { from: indexOfByte(value, answer.replaceStart), to: indexOfByte(value, answer.replaceEnd), items, chosen: -1 } : undefined);
  }

  function accept({ from, to, items }: Offers, index: number) {
    input.current!.setRangeText(`${items[index].text} `, from, to, 'end');
    typed.value = input.current!.value;
    dismiss();
    void complete();
  }

  function recall(step: number) {
    const back = walk.current.back + step;
    if (back < 0 || back > history.length) return;
    walk.current = { back, unsent: walk.current.back === 0 ? typed.value : walk.current.unsent };
    set(back === 0 ? walk.current.unsent : history.at(-back)!);
  }

  function submit() {
    const text = typed.value.trim();
    if (text && !holdsSecret(text) && history.at(-1) !== text) history.push(text);
    walk.current.back = 0;
    set('');
    enter(text);
  }

  function onKeyDown(event: KeyboardEvent) {
    const { value, selectionStart } = input.current!;
    const { key } = event;
    const step = { ArrowUp: -1, ArrowDown: 1 }[key];
    if (event.isComposing || event.shiftKey) return;
    if (key === ' ' && event.ctrlKey) void complete();
    else if (offers && key === 'Escape') dismiss();
    else if (offers && step) setOffers({ ...offers, chosen: (Math.max(offers.chosen, step < 0 ? 0 : -1) + step + offers.items.length) % offers.items.length });
    else if (offers && (key === 'Tab' || (key === 'Enter' && offers.chosen >= 0))) accept(offers, Math.max(0, offers.chosen));
    else if (key === 'Enter') submit();
    else if (step && !(step < 0 ? value.slice(0, selectionStart) : value.slice(selectionStart)).includes('\n')) recall(-step);
    else return;
    event.preventDefault();
  }

  function onInput() {
    const { value, selectionStart } = input.current!;
    typed.value = value;
    dismiss();
    if (/\w ?$/.test(value.slice(0, selectionStart))) void complete();
  }

  return (
    <div class="prompt">
      <div class="transcript" ref={log} role="log" aria-label="Statements and answers" tabIndex={0}>
        {transcript.value.length === 0 && <p class="quiet hint">Enter sends a statement, Shift+Enter begins a new line, Tab completes. What the buttons send appears here too.</p>}
        {transcript.value.map(({ id, domain: where, text, lines, error }) => (
          <div key={id} class="entry">
            <pre><span class="quiet">{where}&gt; </span><Coloured text={text} /></pre>
            {lines ? <pre class="answer">{visible(lines.join('\n'), true)}</pre> : <Problem error={error} text={text} />}
          </div>
        ))}
      </div>
      <div class="command">
        {offers && (
          <ul class="offers" id="offers" role="listbox" aria-label="Completions" tabIndex={-1} onMouseDown={(event) => event.preventDefault()}>
            {offers.items.map(({ text, detail }, index) => (
              <li id={`offer-${index}`} role="option" aria-selected={index === offers.chosen} onClick={() => accept(offers, index)}>{text} <span class="quiet">{detail}</span></li>
            ))}
          </ul>
        )}
        <span class="mono quiet">{domain.value}&gt;</span>
        <textarea
          ref={input} id="statement" aria-label="Statement" value={typed.value} rows={Math.min(6, typed.value.split('\n').length)} spellcheck={false} autocapitalize="none" placeholder="SHOW MODELS;"
          aria-autocomplete="list" aria-controls={offers && 'offers'} aria-activedescendant={offers && offers.chosen >= 0 ? `offer-${offers.chosen}` : undefined}
          onKeyDown={onKeyDown} onInput={onInput} onBlur={dismiss}
        />
        {running.value.length > 0 && <span class="quiet">running…</span>}
        {transaction.value && <a class="badge warn" href={href({ screen: 'review', domain: transaction.value.domain })}>in a transaction · {String(transaction.value.pending)} queued</a>}
      </div>
    </div>
  );
}
