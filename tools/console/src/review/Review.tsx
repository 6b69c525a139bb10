// What a change pauses, moves and discards, drawn on the graph before COMMIT.
import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Graph, QuiesceMode } from '../generated/documents';
import { idOf } from '../graph/shape';
import { transaction, uncertain } from '../live/link';
import type { Reading } from '../live/rates';
import { lacks } from '../live/rights';
import { reading } from '../live/watch';
import { go, href, route } from '../shell/route';
import { Button, Empty } from '../ui/controls';
import { counted, short, span } from '../ui/format';
import { Icon } from '../ui/Icon';
import { messageOf, Problem } from '../ui/Problem';
import { adopt, type Change, change, commit, revert, underWay } from './change';
import { ChangeDrawing } from './ChangeDrawing';
import { type Effect, evicting, plannedEffect, reportedEffect, waitersOf } from './effect';
import { Statements } from './Statements';

const senders: Record<QuiesceMode, string> = {
  SUSPEND: 'The source is not read, and keeps the records.',
  REJECT: 'Senders are told to try again.',
  BUFFER: 'Records wait in memory. If the buffer fills up, records are dropped.',
  DROP: 'Records that arrive during the pause are lost.',
};

export function Review() {
  useEffect(() => void adopt(), [transaction.value?.id, transaction.value?.pending, underWay()]);
  const of = change.value?.domain;
  // The header names the selected domain, and Commit must change no other.
  if (of && of !== route.value.domain) return <Empty title={`The change under review is of ${of}`}><p><a href={href({ domain: of })}>Review the change of {of}</a></p></Empty>;
  if (change.value) return <Reviewed shown={change.value} />;
  return <Empty title="Nothing to review"><p>Change the text in the editor, or type BEGIN at the prompt.</p></Empty>;
}

/** The rows a second that enter the waiting parts from outside. */
function inflow({ shape, waiting }: Effect, figures?: Reading): number {
  const ways = new Set(shape.edges.filter(({ from, to }) => (waiting.has(from) ? from.startsWith('ingestor.') : waiting.has(to))).map(({ from, to }) => `${from} ${to}`));
  return [...ways].reduce((sum, way) => sum + (figures?.edges.get(way) ?? 0), 0);
}

/** What becomes of the domain as a whole matters more than any pause. */
function summary(shown: Change, effect: Effect, figures?: Reading): string {
  const verbs = shown.described?.report.operations.map(({ summary: text }) => text.split(' ')[0]) ?? shown.plan!.difference.changes.map(({ action }) => action.toUpperCase());
  const last = verbs.findLast((verb) => verb === 'START' || verb === 'STOP');
  if (!last || (last === 'START' && verbs.includes('STOP'))) return pauseOf(shown, effect, figures);
  if (shown.stage === 'committed') return `Committed. ${shown.domain} ${last === 'STOP' ? 'is stopped' : 'runs'}.`;
  return last === 'STOP' ? `${shown.domain} stops, and takes no records until it is started again.` : `${shown.domain} starts.`;
}

function pauseOf({ stage, millis = 0, before }: Change, effect: Effect, figures?: Reading): string {
  const [size, noun] = waitersOf(effect);
  if (stage === 'committed') return size > 0 ? `Committed. ${counted(size, noun)} waited for at most ${span(millis)}.` : `Committed in ${span(millis)}. Nothing paused.`;
  if (size === 0) return 'Nothing pauses.';
  const [rate, others] = [inflow(effect, figures), before?.parts.filter((part) => part.kind !== 'relay' && !effect.waiting.has(idOf(part))).length ?? 0];
  const who = effect.level === 'DOMAIN_PAUSE' ? 'The whole domain pauses' : `${counted(size, noun)} ${size === 1 ? 'waits' : 'wait'}`;
  return `${who}${rate > 0 ? `, about ${short(rate)} rows/s` : ''}.${others > 0 ? ` ${counted(others, 'step')} ${others === 1 ? 'goes' : 'go'} on.` : ''}`;
}

/** The state grows while the review is open, so the traffic counts before the report. It alone has the keys of a deduplicator. */
function extent(loss: Effect['losses'][number], figures?: Reading): string {
  const live = figures?.parts.get(idOf(loss))?.figures?.retained_rows;
  if (loss.kind === 'deduplicator' && live) return `: ${counted(live, 'remembered key')}`;
  const rows = live || loss.rows;
  return rows ? `: ${counted(rows, 'retained row')}` : '';
}

function Reviewed({ shown }: { shown: Change }) {
  const { domain, stage, plan, before, described, preview } = shown;
  const effect = useMemo(() => (described ? reportedEffect(before, described.report, plan) : plan?.preparations.length ? plannedEffect(undefined, plan) : undefined), [described, plan]);
  const [ticked, setTicked] = useState<string[]>([]);
  const [selected, setSelected] = useState('');
  useEffect(() => setTicked([]), [preview]);
  const figures = reading.value?.traffic.domain === domain ? reading.value : undefined;
  const ending = effect && figures && stage !== 'committed' ? evicting(effect, figures.traffic.branches, plan) : [];
  const losses = [
    ...(effect?.losses ?? []).map((loss) => ({ id: idOf(loss), text: <>Discard the state of {loss.kind} <code>{loss.name}</code>{extent(loss, stage === 'committed' ? undefined : figures)}</> })),
    ...ending.map(({ name, live }) => ({ id: `branch.${name}`, text: <>Branch <code>{name}</code> has {counted(live, 'live instance')}. Discard the state of the instances that exceed its new limits</> })),
  ];
  const reason = described?.report.complete === false ? described.report.reason : '';
  const unready = lacks('CHANGE', domain) || (stage !== 'ready' ? 'The change is not ready' : reason || (losses.some(({ id }) => !ticked.includes(id)) ? 'Tick the state that is lost first' : ''));
  const failure = uncertain(shown.error) ? 'Outcome unknown. SHOW TRANSACTIONS tells whether it was committed.' : 'The change has failed.';
  const waits = { preparing: 'Asking the server what the change would do…', committing: 'Committing…', unknown: 'Outcome unknown. Asking again…', failed: failure }[stage as string];

  function leave() {
    change.value = undefined;
    go({ screen: 'graph', domain });
  }

  return (
    <>
      <div class="toolbar">
        {losses.length > 0 && <span class="badge bad">{stage === 'committed' ? 'State was discarded' : 'Discards state'}</span>}
        <h1 class="spring"><span role="status" aria-label="Summary">{waits ?? (effect && summary(shown, effect, figures))}</span></h1>
        {stage === 'committed' ? <Button class="primary" onClick={leave}>Show the graph</Button> : (
          <>
            <Button barred={underWay() ? 'Wait for the server' : ''} onClick={() => void revert()}>{stage === 'failed' ? 'Back' : 'Revert'}</Button>
            <Button class="primary" barred={unready} onClick={() => void commit()}>Commit</Button>
          </>
        )}
      </div>
      <div class="split">
        <div class="pane reviewing">
          {shown.error !== undefined && <Problem error={shown.error} />}
          {stage === 'unknown' && <p class="note warn banner"><Icon name="warning" />The connection to the leader was lost. The page repeats the commit under its reference, so it is applied at most once.</p>}
          {shown.stale && <p class="note warn banner" role="alert"><Icon name="warning" />The cluster has changed since the preview, so nothing was committed. This is what the change would do now.</p>}
          {shown.unstored !== undefined && <p class="note warn banner" role="alert"><Icon name="warning" />The change is committed, but its text was not stored: {messageOf(shown.unstored)}</p>}
          {reason && <p class="note bad banner" role="alert"><Icon name="warning" />{reason}</p>}
          {effect && stage !== 'committed' && <Stuck effect={effect} figures={figures} />}
          {effect && (effect.shape.parts.length > 0 ? <ChangeDrawing label="Graph of the change" effect={effect} past={stage === 'committed'} selected={selected} onSelect={setSelected} /> : <Empty title="The domain has no steps" />)}
          {effect && <Legend />}
        </div>
        {effect && (
          <aside class="side steps" aria-label="What the change does">
            <div class="body" tabIndex={0}>
              <section>
                <h2>State that is lost</h2>
                {losses.length === 0 && <p class="quiet">None.</p>}
                {losses.map(({ id, text }) => (
                  <label class="note bad">
                    <input type="checkbox" disabled={stage !== 'ready'} checked={stage === 'committed' || ticked.includes(id)} onChange={({ currentTarget }) => setTicked(currentTarget.checked ? [...ticked, id] : ticked.filter((other) => other !== id))} />
                    <span>{text}</span>
                  </label>
                ))}
                {effect.incomplete.map(({ kind, name }) => <p class="note warn"><span>The rows of {kind} <code>{name}</code> stay, with null in place of a saved value.</span></p>)}
                {effect.partial.map(({ kind, name }) => <p class="note warn"><span>The groups of {kind} <code>{name}</code> stay. A new aggregate counts only the rows from the commit on.</span></p>)}
                {effect.emptyTables.map(({ kind, name }) => <p class="note warn"><span>The table of {kind} <code>{name}</code> is empty until its sources send their rows again, because a relay has no history. <code>REWIND INGESTOR</code> asks that of PostgreSQL, and of Kafka with <code>OFFSET BY DOMAIN</code>.</span></p>)}
              </section>
              <Held effect={effect} before={before} />
              <Statements shown={shown} discarding={losses.map(({ id }) => id)} selected={selected} />
              {plan && plan.difference.skipped.length > 0 && <p class="note warn">Not run: {plan.difference.skipped.join(', ')}.</p>}
            </div>
          </aside>
        )}
      </div>
    </>
  );
}

function Legend() {
  return (
    <ul class="legend" aria-label="Legend">
      <li><span class="badge good">+ new</span><span class="badge accent">~ changed</span><span class="badge bad">× dropped</span></li>
      <li><span class="swatch waiting" />waits</li>
      <li><span class="swatch gate" />gate</li>
      <li>→ moves to another node</li>
    </ul>
  );
}

/** A pause begins with a drain, which cannot end while a part passes nothing on. */
function Stuck({ effect, figures }: { effect: Effect; figures?: Reading }) {
  const slow = figures?.traffic.causes.filter(({ part, slows, reason }) => reason !== 'pause' && [part, ...slows].some((key) => effect.waiting.has(idOf(key)))).map(({ part }) => idOf(part));
  const stuck = [...(figures?.parts ?? [])].filter(([id, rates]) => slow?.includes(id) || (effect.waiting.has(id) && rates.kind === 'emitter' && rates.connection?.ready === false));
  const names = `${stuck.slice(0, 3).map(([, { name }]) => name).join(', ')}${stuck.length > 3 ? ` and ${stuck.length - 3} more` : ''}`;
  return stuck.length === 0 ? null : (
    <p class="note warn banner"><Icon name="warning" />{names} {stuck.length === 1 ? 'holds' : 'hold'} rows up now, so the drain may time out. Then the change is refused, and the old graph continues.</p>
  );
}

function Held({ effect, before }: { effect: Effect; before?: Graph }) {
  const held = before?.parts.filter((part) => part.on_quiesce && (effect.closed.has(idOf(part)) || effect.waiting.has(idOf(part)))) ?? [];
  return held.length === 0 ? null : (
    <section>
      <h2>Effect on senders</h2>
      {held.map(({ name, on_quiesce: quiesce }) => (
        <p class={quiesce!.may_drop ? 'note warn' : ''}>
          {quiesce!.may_drop && <Icon name="warning" />}
          <span><code>{name}</code> <span class="badge" title={quiesce!.text}>{quiesce!.mode}</span> {senders[quiesce!.mode]}</span>
        </p>
      ))}
    </section>
  );
}
