import { setDiagnostics } from '@codemirror/lint';
import { EditorView } from '@codemirror/view';
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { DomainText } from '../generated/documents';
import { idOf } from '../graph/shape';
import { commands, readDocument } from '../live/link';
import { lacks } from '../live/rights';
import { connected, graph } from '../live/watch';
import { indexOfByte, statements, unified } from '../nspl/text';
import { review, typedOpen, withdraw } from '../review/change';
import { ChangeDrawing } from '../review/ChangeDrawing';
import { noEffect, plannedEffect, waitersOf } from '../review/effect';
import { tell } from '../shell/Ask';
import { route } from '../shell/route';
import { Button, Empty } from '../ui/controls';
import { counted } from '../ui/format';
import { messageOf, Problem } from '../ui/Problem';
import { save } from '../ui/save';
import { Conflict } from './Conflict';
import { definitions, type Draft, keepDraft, keptDraft, storeText } from './draft';
import { assisting, reading, replaceText, reveal, watching } from './editor';
import { laidOut } from './language';
import { type Finding, useCheck } from './useCheck';

const mostBytes = 1 << 20;

/** The definitions that the server has, and their text: that of the last apply, or else the short form. */
type Stored = Draft;

/** The definitions come first, so that a change between the two reads ends in a conflict, and is not overwritten. */
async function load(domain: string): Promise<Stored> {
  const base = await definitions(domain);
  const { text, applied } = base ? await readDocument<DomainText>('SHOW TEXT', domain) : { text: `CREATE DOMAIN ${domain};\n`, applied: true };
  return { base, text, short: !applied };
}

async function contentOf(file: File): Promise<string> {
  if (file.size > mostBytes) throw new Error('The editor takes at most 1 MiB. Use nervix-cli apply.');
  const bytes = await file.arrayBuffer();
  try {
    return unified(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch {
    throw new Error(`${file.name} is not UTF-8, so it was not opened.`);
  }
}

export function EditScreen({ domain }: { domain: string }) {
  const [stored, setStored] = useState<Stored>();
  const [error, setError] = useState<unknown>();
  const [draft, setDraft] = useState(() => keptDraft(domain));
  useEffect(() => {
    let wanted = true;
    load(domain).then((fresh) => wanted && setStored(fresh), setError);
    return () => void (wanted = false);
  }, [graph.value?.revision, connected.value, commands.value]);

  if (!stored) return error === undefined ? null : <div class="sheet"><Problem error={error} /></div>;
  function keep(next?: Draft) {
    if (!keepDraft(domain, next)) tell('The browser has no room for the draft. Download it before you leave.');
    setDraft(next);
  }
  function discard() {
    keep();
    void withdraw(domain);
  }
  async function saveText(statement: string) {
    await withdraw(domain);
    await storeText(domain, statement);
    setStored(await load(domain));
    if (keptDraft(domain)?.text === draft?.text) keep(); // What was typed meanwhile stays.
    tell('The text is saved.');
  }
  if (draft && draft.base !== stored.base) {
    return (
      <Conflict
        domain={domain} theirs={stored} mine={draft}
        onText={(text) => keep({ ...draft, text })} onKeep={() => keep({ ...draft, base: stored.base })} onDiscard={discard}
      />
    );
  }
  const origin = !stored.base ? `There is no domain ${domain} yet. A commit creates it.` : !stored.short || draft ? '' : 'This is the short form, because no applied text equals the domain.';
  return (
    <Editor
      domain={domain} draft={draft ?? stored} origin={origin} onText={(text) => keep(text === stored.text ? undefined : { ...(draft ?? stored), text })}
      onDiscard={draft && discard} onSave={(statement) => void saveText(statement).catch((failed) => tell(messageOf(failed)))}
    />
  );
}

interface EditorProps {
  domain: string;
  draft: Draft;
  /** Where the text comes from, unless the user wrote it. */
  origin: string;
  onText(text: string): void;
  /** Absent while nothing was typed. */
  onDiscard?: () => void;
  onSave(statement: string): void;
}

function Editor({ domain, draft: { base, text }, origin, onText, onDiscard, onSave }: EditorProps) {
  const [host, file] = [useRef<HTMLDivElement>(null), useRef<HTMLInputElement>(null)];
  const view = useRef<EditorView>(undefined);
  const latest = useRef(onText);
  latest.current = onText;
  const barred = base ? lacks('CHANGE', domain) : lacks('ADMIN');
  const check = useCheck(domain, text, base);
  const { planned, findings } = check;
  const effect = useMemo(() => (planned ? plannedEffect(graph.value, planned.plan) : graph.value && noEffect(graph.value)), [planned, graph.value]);

  useLayoutEffect(() => {
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: 'open' });
    const extensions = [reading(`Text of ${domain}`, barred !== ''), assisting(domain), watching((typed) => latest.current(typed))];
    view.current = new EditorView({ doc: text, parent: root, root, extensions });
    return () => view.current!.destroy();
  }, [barred]);
  useLayoutEffect(() => replaceText(view.current!, text), [text]);
  useEffect(() => {
    if (check.text === view.current!.state.doc.toString()) view.current!.dispatch(setDiagnostics(view.current!.state, findings));
  }, [check]);
  useLayoutEffect(() => show(route.value.part), []);

  function show(id: string) {
    if (!id) return;
    const [kind, name] = id.toUpperCase().split('.');
    const creation = new RegExp(`^CREATE (?:(?:OR REPLACE|IF NOT EXISTS|ATTACHED|DETACHED) )*${kind.replaceAll('_', ' ')} ${name}\\b`);
    // Only the server knows which short statement implies a relay.
    const place = planned?.plan.places.find((each) => idOf(each) === id);
    const at = statements(text).find(({ words }) => creation.test(words))?.at ?? (place && indexOfByte(planned!.text, place.span.start));
    if (at !== undefined) reveal(view.current!, at);
  }

  async function format() {
    const formatted = await laidOut(domain, text).catch((error) => void tell(messageOf(error)));
    if (formatted !== undefined && view.current!.state.doc.toString() === text) onText(formatted);
  }

  async function open(chosen?: File) {
    if (chosen) await contentOf(chosen).then(latest.current, (error) => tell(messageOf(error)));
    file.current!.value = '';
  }

  const current = planned?.text === text ? planned.plan : undefined;
  const changes = current?.difference.changes.length;
  const failed = check.text === text && !current;
  // Comments and layout change no model, so they need no review.
  const saving = onDiscard && changes === 0 ? current!.keep : undefined;
  const unready = barred || (typedOpen() && 'Commit or revert the open transaction first') || (failed ? 'Fix the problems first' : !current ? 'The draft is being checked' : changes || saving ? '' : 'Nothing has changed');
  return (
    <>
      <div class="toolbar">
        <h1 class="mono">{domain}.nspl</h1>
        <span role="status" aria-label="Draft" class={`badge ${failed ? 'bad' : changes ? 'accent' : ''}`}>{barred ? 'read-only' : failed ? 'has errors' : !current ? 'checking…' : changes ? counted(changes, 'change') : saving ? 'only the text changes' : 'no changes'}</span>
        {changes ? <span class="quiet">{effect!.waiting.size === 0 ? 'Nothing' : effect!.level === 'DOMAIN_PAUSE' ? 'The whole domain' : counted(...waitersOf(effect!))} would pause.</span> : null}
        {(barred || origin) && <span class="quiet">{barred || origin}</span>}
        <span class="spring" />
        {onDiscard && <Button onClick={onDiscard}>Discard draft</Button>}
        <Button barred={barred} onClick={() => void format()}>Format</Button>
        <Button barred={barred} onClick={() => file.current!.click()}>Open…</Button>
        <input ref={file} type="file" accept=".nspl,.sql,.txt" hidden onChange={(event) => void open(event.currentTarget.files?.[0])} />
        <Button onClick={() => save(`${domain}.nspl`, text)}>Download</Button>
        <Button class="primary" barred={unready} onClick={() => (saving ? onSave(saving) : void review(domain, { base, text }, current!))}>{saving ? 'Save' : 'Review'}</Button>
      </div>
      <div class="split editing">
        <div class="pane">
          <div class="editor" ref={host} />
          {findings.length > 0 && <Findings text={check.text!} findings={findings} onPick={({ from }) => reveal(view.current!, from)} />}
        </div>
        <div class="pane draft">
          {effect?.shape.parts.length ? <ChangeDrawing label="Graph of the draft" effect={effect} narrow onSelect={show} /> : <Empty title="The draft has no graph yet"><p>It is drawn as soon as the text has a step and no error.</p></Empty>}
        </div>
      </div>
    </>
  );
}

function Findings({ text, findings, onPick }: { text: string; findings: Finding[]; onPick(finding: Finding): void }) {
  return (
    <ul class="findings" aria-label="Problems">
      {findings.slice(0, 100).map((finding) => {
        const lines = text.slice(0, finding.from).split('\n');
        return (
          <li>
            <span class={`badge ${finding.severity === 'error' ? 'bad' : 'warn'}`}>{finding.severity}</span>
            <button class="link mono" onClick={() => onPick(finding)}>{lines.length}:{lines.at(-1)!.length + 1}</button>
            <span>{finding.message}</span>
          </li>
        );
      })}
    </ul>
  );
}
