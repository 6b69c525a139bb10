// What the overview says of a part in words.
import type { ComponentChildren } from 'preact';
import { openTable, show } from '../dock/state';
import type { Endpoint, Graph, Key, Part, Queue, Times } from '../generated/documents';
import type { PartRates, Reading } from '../live/rates';
import { cluster } from '../live/watch';
import { counted, cut, instant, percent, perSecond, sentence, size, span, visible, whole } from '../ui/format';
import { errorCount, keysOf } from './looks';
import { hasTable, idOf } from './shape';

export interface Selection {
  part: Part;
  present: Graph;
  figures: Reading;
  onSelect(id: string): void;
}

/** One without a value is left out. */
export type Fact = [name: string, value: ComponentChildren];

function links(keys: Key[], onSelect: Selection['onSelect']): ComponentChildren {
  return keys.length > 0 && keys.map((key, at) => <>{at > 0 && ', '}<button class="link mono" onClick={() => onSelect(idOf(key))}>{key.name}</button></>);
}

/** The port is that of the node which serves the page. */
function urlsOf({ scheme, hosts, path }: Endpoint): ComponentChildren {
  const port = /:\d+$/.exec((scheme === 'https' || scheme === 'wss' ? cluster.value?.https : cluster.value?.http) ?? '')?.[0] ?? '';
  return hosts.map((host) => <div><code>{scheme}://{host === '*' ? location.hostname : host}{port}<wbr />{visible(path)}</code></div>);
}

function outside({ kind, connector, address, externals = [], endpoint, uses }: Part): Fact[] {
  if (endpoint) return [['URL', urlsOf(endpoint)]];
  const client = uses.find((use) => use.kind === 'client');
  const system = address ? <code>{visible(address)}</code> : connector === 'CLIENT' ? 'programs that connect to it' : client && <>client <code>{client.name}</code></>;
  return [
    [kind === 'emitter' ? 'Writes to' : kind === 'ingestor' ? 'Reads from' : 'Asks', (connector || kind === 'join') && system],
    ...externals.map(({ clause, name }): Fact => [sentence(clause.toLowerCase()), <code>{visible(clause === 'PATH' ? name.replace(/^'([^']*)'$/, '$1') : name)}</code>]),
  ];
}

function ofSource({ lag, facts = [], connection }: Partial<PartRates> = {}): Fact[] {
  // The facts of a source that cannot reach its system may be old.
  const current = connection?.code !== 'source_unavailable';
  const behind = lag && (lag.unit === 'bytes' ? `${size(lag.amount)} of WAL` : counted(lag.amount, lag.unit.slice(0, -1)));
  return [['Lag', behind], ...facts.map(({ name, text }): Fact => [sentence(name), current && visible(cut(text, 300))])];
}

function ofWindow({ width, lateness, emit_each: each, latest_by: latestBy }: Part, rates?: PartRates): Fact[] {
  const standing = rates?.window;
  const { watermark_unix_millis: mark = null, closes_unix_millis: closes = null, lag_seconds: lag = null } = standing ?? {};
  const follows = standing && lateness && lateness !== 'ALL';
  const next = closes === null ? (mark === null ? 'waits for the watermark' : 'no window has rows') : <>{instant(closes)}{mark !== null && closes > mark && <div class="quiet">{span(closes - mark)} after the watermark</div>}</>;
  return [
    ['Window', width && <code>{width}{lateness && ` LATENESS ${lateness}`}</code>],
    ['Watermark', follows && (mark === null ? 'none yet' : instant(mark))],
    ['Lag', follows && lag !== null && `${span(lag * 1000)} behind the clock`],
    ['Next close', follows && next],
    ['Late', standing && (lateness || width?.includes('DURATION')) && counted(standing.late_rows, 'row')],
    ['Latest by', latestBy?.join(', ')],
    ['Emits', each && `changed groups every ${each}`],
  ];
}

function ofJoin({ part: { match }, onSelect }: Selection, rates?: PartRates): Fact[] {
  const join = rates?.join;
  if (!join) return [['Match', match]];
  const sources = links(join.waits_for.map((name) => ({ kind: 'ingestor', name })), onSelect);
  const awaited = match === 'LOOKUP' ? 'answers of the other system' : sources ? <>rows of {sources}</> : 'rows of the right side';
  return [
    ['Match', match],
    ['Waits for', join.waiting_rows > 0 ? <>{awaited}<div class="quiet">{counted(join.waiting_rows, 'left row')} {join.waiting_rows === 1 ? 'waits' : 'wait'}</div></> : 'nothing'],
    ['Left time', join.left_unix_millis !== null && instant(join.left_unix_millis)],
    ['Right time', join.right_unix_millis !== null && instant(join.right_unix_millis)],
    match === 'LOOKUP' ? ['Cache', join.table_keys > 0 && counted(join.table_keys, 'key')] : ['Buffer', `${counted(join.buffer_rows, 'row')}, ${size(join.buffer_bytes)}`],
    ['Missing', counted(join.missing_rows, 'row')],
    ['Late', match !== 'LOOKUP' && counted(join.late_rows, 'row')],
  ];
}

/** What only this kind of part has. It stands first, because it tells why the part gives what it gives. */
export function ownFacts(selection: Selection): Fact[] {
  const { part, present, figures } = selection;
  const rates = figures.parts.get(idOf(part));
  const keys = hasTable(part) ? keysOf(part, rates) : undefined;
  const rows = part.materialized && <> · <button class="link" onClick={() => openTable(present.domain, part.name)}>Show the table</button></>;
  return [
    ...outside(part), ...ofSource(rates), ...ofWindow(part, rates), ...ofJoin(selection, rates),
    [part.materialized ? 'Materialized' : 'Table', keys !== undefined && <>{counted(keys, 'key')}{rows}</>],
  ];
}

function waits({ relays, sink, gate, state }: Times): string {
  const shares: [string, number][] = [...relays.map(({ relay, time }): [string, number] => [`for room in ${relay}`, time]), ['for its sink', sink], ['at a gate', gate], ['for its state', state]];
  return shares.filter(([, share]) => share >= 0.005).map(([what, share]) => `${percent(share)} ${what}`).join(', ');
}

/** The capacity of a relay holds for each of its branches, so their sum may exceed it. */
function queued({ relay, batches, capacity }: Queue, present: Graph): string {
  if (batches === 0) return 'empty';
  const count = `${whole(batches)} ${batches === 1 ? 'batch' : 'batches'}`;
  if (present.parts.find(({ kind, name }) => kind === 'relay' && name === relay)?.branch) return `${count} in all branches; each has room for ${whole(capacity)}`;
  return batches < capacity ? `${count}, with room for ${whole(capacity)}` : `${count}, full`;
}

export function generalFacts({ part, present, figures, onSelect }: Selection): Fact[] {
  const id = idOf(part);
  const rates = figures.parts.get(id);
  const { connection, queue, recent, figures: counts } = rates ?? {};
  const relay = part.kind === 'relay';
  const dropped = figures.traffic.dropped?.find((each) => idOf(each.part) === id);
  const neighbours = (near: 'from' | 'to', far: 'from' | 'to') => {
    const edges = [...new Map(present.edges.filter((edge) => idOf(edge[near]) === id).map((edge) => [idOf(edge[far]), edge])).values()];
    return edges.length > 0 && edges.map((edge) => {
      const rate = figures.edges.get(`${idOf(edge.from)} ${idOf(edge.to)}`);
      return <div>{links([edge[far]], onSelect)} {edges.length > 1 && rate !== undefined && <span class="quiet">{perSecond(rate)}</span>}</div>;
    });
  };
  // What a short statement implies bears the name of its step.
  const uses = part.uses.filter(({ kind, name }) => kind !== 'branch' && (name !== part.name || !/schema$|^codec$|^endpoint$/.test(kind)));
  return [
    ['Waits', recent && waits(recent)],
    ['Held by', rates?.held.join(', ').replaceAll('_', ' ')],
    ['Paused by', links(rates?.paused_by?.map((name) => ({ kind: 'join', name })) ?? [], onSelect)],
    ['Owner', part.owners.join(', ')],
    ['Replicas', part.replicas.join(', ')],
    ['Branch', part.branch],
    ['From', neighbours('to', 'from')],
    ['To', neighbours('from', 'to')],
    ['Queue', queue && queued(queue, present)],
    ['Bytes', rates?.bytesIn !== undefined && `${size(rates.bytesIn)}/s${relay ? '' : ` in, ${size(rates.bytesOut ?? 0)}/s out`}`],
    ['Rows so far', counts && (relay ? whole(counts.rows_in) : `${whole(counts.rows_in)} in, ${whole(counts.rows_out)} out`)],
    ['Retained', counts?.retained_rows && !hasTable(part) ? counted(counts.retained_rows, part.kind === 'deduplicator' ? 'key' : part.emit_each ? 'group' : 'row') : ''],
    ['Skipped', counts?.skipped_rows ? `${counted(counts.skipped_rows, 'row')} without state` : ''],
    ['Dropped', dropped && counted(dropped.rows, 'row')],
    ['Errors', errorCount(rates) > 0 && <button class="link" onClick={() => show('errors')}>{counted(errorCount(rates), 'error')}</button>],
    ['Connection', connection?.ready && 'ready'],
    ['In a pause', part.on_quiesce && <code>{part.on_quiesce.text}</code>],
    ['Uses', uses.length > 0 && uses.map(({ kind, name, version }) => <div>{kind} <code>{name}</code>{version && ` v${version}`}</div>)],
  ];
}
