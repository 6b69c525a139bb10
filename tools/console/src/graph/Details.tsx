// Everything about the selected part.
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { openRows, show } from '../dock/state';
import { laidOut } from '../edit/language';
import type { Graph, Part, Times } from '../generated/documents';
import { read } from '../live/link';
import type { PartRates, Reading } from '../live/rates';
import { useRead } from '../live/useRead';
import { errors, rates as history } from '../live/watch';
import { Coloured } from '../nspl/Code';
import { href } from '../shell/route';
import { Button, Tabs } from '../ui/controls';
import { clock, counted, cut, percent, perSecond, size, span, whole } from '../ui/format';
import { IconButton } from '../ui/Icon';
import { Problem } from '../ui/Problem';
import { Chart } from './Chart';
import { errorCount, headingOf, unanswered } from './looks';
import { idOf } from './shape';

interface Props {
  part: Part;
  present: Graph;
  figures: Reading;
  onSelect(id: string): void;
}

const tabs = ['Overview', 'NSPL', 'State'].map((id) => ({ id, title: id }));

export function Details(props: Props) {
  const { part, present: { domain }, onSelect } = props;
  const [tab, setTab] = useState('Overview');
  const model = `${part.kind.toUpperCase()} ${part.name}`;
  return (
    <aside class="side" aria-label="Details">
      <div class="heading">
        <div><p class="eyebrow">{headingOf(part)}</p><h2 class="mono">{part.name}</h2></div>
        {part.kind === 'relay' && <Button class="primary" onClick={() => openRows(domain, part.name)}>Rows</Button>}
        <a class="button" href={href({ screen: 'edit' })} aria-label={`Edit ${part.name}`}>Edit</a>
        <IconButton name="close" label="Close the details" onClick={() => onSelect('')} />
      </div>
      <Tabs label="Details" tabs={tabs} current={tab} onSelect={setTab} />
      <div class="body" role="tabpanel" aria-label={tab} tabIndex={0}>
        {tab === 'Overview' && <Overview {...props} />}
        {tab === 'NSPL' && <Definition model={model} domain={domain} revision={props.present.revision} />}
        {tab === 'State' && <Answer statement={`DESCRIBE ${model};`} domain={domain} />}
        {tab === 'State' && part.materialized && <Answer statement={`SHOW ${model} MATERIALIZED STATE;`} domain={domain} />}
      </div>
    </aside>
  );
}

function Definition({ model, domain, revision }: { model: string; domain: string; revision: number }) {
  const { value, error } = useRead(`${model} ${revision}`, async () => laidOut(domain, (await read(`SHOW CREATE ${model};`, domain)).lines.join('\n')), 60_000);
  return error === undefined ? <pre><Coloured text={value ?? ''} /></pre> : <Problem error={error} />;
}

function Answer({ statement, domain }: { statement: string; domain: string }) {
  const { value, error } = useRead(statement, () => read(statement, domain));
  return (
    <>
      <pre><Coloured text={statement} /></pre>
      {error === undefined ? <pre>{cut(value?.lines.join('\n') ?? '', 100_000)}</pre> : <Problem error={error} />}
    </>
  );
}

function waits({ relays, sink, gate, state }: Times): string {
  const shares: [string, number][] = [...relays.map(({ relay, time }): [string, number] => [`for room in ${relay}`, time]), ['for its sink', sink], ['at a gate', gate], ['for its state', state]];
  return shares.filter(([, share]) => share >= 0.005).map(([what, share]) => `${percent(share)} ${what}`).join(', ');
}

function Overview({ part, present, figures, onSelect }: Props) {
  const id = idOf(part);
  const rates: PartRates | undefined = figures.parts.get(id);
  const { connection, queue, recent, join, figures: counts } = rates ?? {};
  // What cost no row on a connection that is ready again is over.
  const last = errors.value?.errors.find((entry) => entry.part && idOf(entry.part) === id && (entry.rows > 0 || !connection?.ready));
  const relay = part.kind === 'relay';
  const neighbours = (near: 'from' | 'to', far: 'from' | 'to') => {
    const ends = new Map(present.edges.filter((edge) => idOf(edge[near]) === id).map((edge) => [idOf(edge[far]), edge[far].name]));
    return ends.size > 0 && [...ends].map(([end, name], at) => <>{at > 0 && ', '}<button class="link mono" onClick={() => onSelect(end)}>{name}</button></>);
  };
  const links = (kind: string, names: string[]) =>
    names.length > 0 && names.map((name, at) => <>{at > 0 && ', '}<button class="link mono" onClick={() => onSelect(idOf({ kind, name }))}>{name}</button></>);
  const facts: [string, ComponentChildren][] = [
    ['Waits', recent && waits(recent)],
    ['Waits for', join && links('ingestor', join.waits_for)],
    ['Held by', rates?.held.join(', ').replaceAll('_', ' ')],
    ['Paused by', links('join', rates?.paused_by ?? [])],
    ['Owner', part.owners.join(', ')],
    ['Replicas', part.replicas.join(', ')],
    ['Branch', part.branch],
    ['From', neighbours('to', 'from')],
    ['To', neighbours('from', 'to')],
    ['Batches', queue && `${whole(queue.batches)} queued, limit ${whole(queue.capacity)}${part.branch ? ' per branch' : ''}`],
    ['Bytes', rates?.bytesIn !== undefined && `${size(rates.bytesIn)}/s${relay ? '' : ` in, ${size(rates.bytesOut ?? 0)}/s out`}`],
    ['Rows so far', counts && (relay ? whole(counts.rows_in) : `${whole(counts.rows_in)} in, ${whole(counts.rows_out)} out`)],
    ['Retained', counts?.retained_rows ? counted(counts.retained_rows, part.kind === 'deduplicator' ? 'key' : part.emit_each && !part.latest_by ? 'group' : 'row') : ''],
    ['Match', part.match],
    ['Buffer', join && `${counted(join.buffer_rows, 'row')}, ${size(join.buffer_bytes)}`],
    ['Missing', join && counted(join.missing_rows, 'row')],
    ['Late', join && counted(join.late_rows, 'row')],
    ['Skipped', counts?.skipped_rows ? `${counted(counts.skipped_rows, 'row')} without state` : ''],
    ['Latest by', part.latest_by?.join(', ')],
    ['Emits', part.emit_each && `changed groups every ${part.emit_each}`],
    ['Errors', errorCount(rates) > 0 && <button class="link" onClick={() => show('errors')}>{counted(errorCount(rates), 'error')}</button>],
    ['Connection', connection?.ready && 'ready'],
    ['In a pause', part.on_quiesce && <code>{part.on_quiesce.text}</code>],
    ['Uses', part.uses.length > 0 && part.uses.map(({ kind, name, version }) => <div>{kind} <code>{name}</code>{version && ` v${version}`}</div>)],
  ];
  return (
    <>
      {unanswered(rates) && <p class="note warn">No answer from {rates!.silent.join(', ')}.</p>}
      {connection && !connection.ready ? (
        <div class="note bad problem">
          <p>{cut(connection.error ?? 'It is not connected.', 400)}</p>
          <p class="quiet">{connection.hint} {connection.next_try_seconds ? `Next try in ${span(connection.next_try_seconds * 1000)}.` : 'It is trying.'}</p>
        </div>
      ) : rates?.errors && last ? <div class="note bad problem"><p>{cut(last.text, 400)}</p><p class="quiet">Last reported at {clock(last.last_unix_millis)}. {last.hint}</p></div> : null}
      <div class="charts">
        {part.kind !== 'generator' && <Chart title={relay ? 'Rows' : 'Rows in'} series={history.series(id, 'rowsIn')} format={perSecond} />}
        {!relay && <Chart title="Rows out" series={history.series(id, 'rowsOut')} format={perSecond} />}
        {!relay && <Chart title="Works" series={history.series(id, 'working')} format={percent} top={1} />}
        {!relay && <Chart title="Waits" series={history.series(id, 'waiting')} format={percent} top={1} tone="warn" />}
        {errorCount(rates) > 0 && <Chart title="Errors" series={history.series(id, 'errors')} format={perSecond} tone="bad" />}
      </div>
      <dl class="facts">{facts.filter(([, value]) => value).map(([name, value]) => <><dt>{name}</dt><dd>{value}</dd></>)}</dl>
    </>
  );
}
