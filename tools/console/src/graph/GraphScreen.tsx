import { signal } from '@preact/signals';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { Graph } from '../generated/documents';
import { droppedOf, findingsOf, totalsOf } from '../live/health';
import type { Reading } from '../live/rates';
import { graph, reading, staleness, trouble } from '../live/watch';
import { AskButton } from '../shell/Ask';
import { dismissDropped } from '../shell/lifecycle';
import { go, href, route } from '../shell/route';
import { Choice } from '../ui/controls';
import { cut, perSecond, span, visible, whole } from '../ui/format';
import { Icon } from '../ui/Icon';
import { messageOf } from '../ui/Problem';
import { Details } from './Details';
import { Drawing } from './Drawing';
import { type Colouring, colourings, edgeLook, mixedRelays, ownersOf, ownerTone, partLook } from './looks';
import { PartTable } from './PartTable';
import { around, idOf, shapeOf } from './shape';
import { FeedHint, Welcome } from './Welcome';

const forms = ['Picture', 'Table'] as const;
const form = signal<(typeof forms)[number]>('Picture');
const colouring = signal<Colouring>('Load');
const mostFindings = 3;

const select = (part: string) => go({ part }, 'replaceState');

export function GraphScreen() {
  if (!graph.value || !reading.value) return trouble.value === undefined ? null : <p class="note bad banner" role="alert">{messageOf(trouble.value)}</p>;
  return graph.value.parts.length === 0 ? <Welcome domain={graph.value.domain} /> : <Live present={graph.value} figures={reading.value} />;
}

function Live({ present, figures }: { present: Graph; figures: Reading }) {
  const [query, setQuery] = useState('');
  const parts = useMemo(() => new Map(present.parts.map((part) => [idOf(part), part])), [present]);
  const chosen = parts.get(route.value.part);
  // Only the first cause moves the picture, because causes may take turns.
  const start = useRef<string>(undefined);
  start.current ??= findingsOf(figures).find(({ part }) => part)?.part;
  const shape = useMemo(() => around(shapeOf(present), [route.value.part || (start.current ?? '')]), [present, chosen, start.current]);
  const mixed = useMemo(() => mixedRelays(present), [present]);
  const owners = ownersOf(present);
  const matching = present.parts.filter(({ name, kind }) => `${kind} ${name}`.includes(query.trim().toLowerCase()));
  const matches = new Set(matching);

  function find(event: Event) {
    event.preventDefault();
    if (matching.length > 0) select(idOf(matching[(matching.indexOf(chosen!) + 1) % matching.length]));
  }

  function instances(branch: string) {
    const live = figures.traffic.branches.find(({ name }) => name === branch)?.live;
    return live === undefined ? '' : ` · ${whole(live)} live`;
  }

  return (
    <>
      <div class={`toolbar ${staleness.value ? 'stale' : ''}`}>
        <h1 class="unseen">Graph of {present.domain}</h1>
        <form onSubmit={find}><input type="search" aria-label="Find a step" placeholder="Find a step" spellcheck={false} onInput={(event) => setQuery(event.currentTarget.value)} /></form>
        <Totals figures={figures} />
        {staleness.value > 0 && <span class="badge warn">figures are {span(staleness.value)} old</span>}
        <span class="spring" />
        {form.value === 'Picture' && <Legend owners={owners} />}
        {form.value === 'Picture' && <Choice label="Colour" options={colourings} value={colouring.value} onChange={(value) => (colouring.value = value)} />}
        <Choice label="Form" options={forms} value={form.value} onChange={(value) => (form.value = value)} />
      </div>
      <div class={`split ${staleness.value ? 'stale' : ''}`}>
        <div class="pane">
          <Findings figures={figures} />
          <FeedHint />
          {form.value === 'Table' ? <PartTable parts={matching} figures={figures} selected={chosen} onSelect={select} /> : (
            <>
              {shape.parts.length < parts.size && <p class="note banner">These are the {shape.parts.length} of {whole(parts.size)} steps and relays that are nearest to the selection. The table lists them all.</p>}
              <Drawing
                label={`Graph of ${present.domain}`} shape={shape} form="live" selected={chosen && route.value.part} onSelect={select} branch={instances} start={start.current} edge={(edge) => edgeLook(edge, figures)}
                part={({ id }) => {
                  const part = parts.get(id);
                  const look = part ? partLook(part, figures, colouring.value, owners, mixed) : {};
                  return matches.has(part!) ? look : { ...look, tone: 'dimmed' };
                }}
              />
            </>
          )}
        </div>
        {chosen && <Details part={chosen} present={present} figures={figures} onSelect={select} />}
      </div>
    </>
  );
}

function Totals({ figures }: { figures: Reading }) {
  const { steps, rowsIn, rowsOut, emits, errors } = totalsOf(figures);
  return (
    <dl class="totals">
      <div><dt>Steps</dt><dd>{whole(steps)}</dd></div>
      <div><dt>In</dt><dd>{perSecond(rowsIn)}</dd></div>
      {emits && <div><dt>Out</dt><dd>{perSecond(rowsOut)}</dd></div>}
      <div><dt>Errors</dt><dd>{perSecond(errors)}</dd></div>
    </dl>
  );
}

function Legend({ owners }: { owners: string[] }) {
  const entries = { Load: [['', 'works'], ['waiting', 'waits']], Owner: owners.slice(0, 4).map((owner) => [ownerTone(owners, owner), owner]), Errors: [] }[colouring.value];
  return <ul class="legend" aria-label="Legend" hidden={entries.length === 0}>{entries.map(([tone, text]) => <li><span class={`swatch ${tone}`} />{text}</li>)}</ul>;
}

function Findings({ figures }: { figures: Reading }) {
  const findings = findingsOf(figures);
  const more = findings.length - mostFindings;
  const dropped = droppedOf(figures);
  return (
    <div role="region" aria-label="Findings">
      {trouble.value !== undefined && <p class="note bad banner"><Icon name="warning" />{messageOf(trouble.value)}</p>}
      {findings.slice(0, mostFindings).map(({ tone, text, part }, at) => (
        <p class={`note banner ${tone}`}>
          <Icon name="warning" /><span class="spring">{visible(cut(text, 300))}{at === mostFindings - 1 && more > 0 && ` (and ${more} more)`}</span>
          {part && <a href={href({ part })} aria-label={`Show ${part.split('.')[1]}`}>Show</a>}
        </p>
      ))}
      {dropped && (
        <p class="note banner warn">
          <Icon name="warning" /><span class="spring">{dropped.text}</span>
          {dropped.part && <a href={href({ part: dropped.part })} aria-label="Show the step that has dropped most">Show</a>}
          <AskButton question={dismissDropped(figures.traffic.domain)} kind="link">Dismiss</AskButton>
        </p>
      )}
    </div>
  );
}
