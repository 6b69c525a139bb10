import { signal } from '@preact/signals';
import { useMemo, useState } from 'preact/hooks';
import type { Graph } from '../generated/documents';
import type { PartRates, Reading } from '../live/rates';
import { graph, reading, staleness, trouble } from '../live/watch';
import { go, href, route } from '../shell/route';
import { Choice } from '../ui/controls';
import { perSecond, span, whole } from '../ui/format';
import { Icon } from '../ui/Icon';
import { messageOf } from '../ui/Problem';
import { Details } from './Details';
import { Drawing } from './Drawing';
import { type Colouring, colourings, edgeLook, ownersOf, ownerTone, partLook } from './looks';
import { PartTable } from './PartTable';
import { around, idOf, shapeOf } from './shape';
import { FeedHint, Welcome } from './Welcome';

const forms = ['Picture', 'Table'] as const;
const form = signal<(typeof forms)[number]>('Picture');
const colouring = signal<Colouring>('Load');
const mostCauses = 3;

const select = (part: string) => go({ part }, 'replaceState');

export function GraphScreen() {
  if (!graph.value || !reading.value) return trouble.value === undefined ? null : <p class="note bad banner" role="alert">{messageOf(trouble.value)}</p>;
  return graph.value.parts.length === 0 ? <Welcome domain={graph.value.domain} /> : <Live present={graph.value} figures={reading.value} />;
}

function Live({ present, figures }: { present: Graph; figures: Reading }) {
  const [query, setQuery] = useState('');
  const parts = useMemo(() => new Map(present.parts.map((part) => [idOf(part), part])), [present]);
  const chosen = parts.get(route.value.part);
  const shape = useMemo(() => around(shapeOf(present), [route.value.part]), [present, chosen]);
  const owners = ownersOf(present);
  const matching = present.parts.filter(({ name, kind }) => `${kind} ${name}`.includes(query.trim().toLowerCase()));
  const matches = new Set(matching);

  function find(event: Event) {
    event.preventDefault();
    if (matching.length > 0) select(idOf(matching[(matching.indexOf(chosen!) + 1) % matching.length]));
  }

  function frame(branch: string) {
    const live = figures.traffic.branches.find(({ name }) => name === branch)?.live;
    return live === undefined ? branch : `${branch} · ${whole(live)} live`;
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
              {shape.parts.length < parts.size && <p class="note banner">These are the {shape.parts.length} of {whole(parts.size)} steps that are nearest to the selection. The table lists all steps.</p>}
              <Drawing
                label={`Graph of ${present.domain}`} shape={shape} form="live" selected={chosen && route.value.part} onSelect={select} frame={frame} edge={(edge) => edgeLook(edge, figures)}
                part={({ id }) => {
                  const part = parts.get(id);
                  const look = part ? partLook(part, figures, colouring.value, owners) : {};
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
  const all = [...figures.parts.values()];
  const emitters = all.filter(({ kind }) => kind === 'emitter');
  const sum = (parts: PartRates[], measure: 'rowsIn' | 'rowsOut' | 'errors') =>
    perSecond(parts.some((part) => part[measure] !== undefined) ? parts.reduce((total, part) => total + (part[measure] ?? 0), 0) : undefined);
  return (
    <dl class="totals">
      <div><dt>Steps</dt><dd>{whole(all.length)}</dd></div>
      <div><dt>In</dt><dd>{sum(all.filter(({ kind }) => kind === 'ingestor'), 'rowsIn')}</dd></div>
      {emitters.length > 0 && <div><dt>Out</dt><dd>{sum(emitters, 'rowsOut')}</dd></div>}
      <div><dt>Errors</dt><dd>{sum(all, 'errors')}</dd></div>
    </dl>
  );
}

function Legend({ owners }: { owners: string[] }) {
  const entries = { Load: [['', 'works'], ['waiting', 'waits']], Owner: owners.slice(0, 4).map((owner) => [ownerTone(owners, owner), owner]), Errors: [] }[colouring.value];
  return <ul class="legend" aria-label="Legend" hidden={entries.length === 0}>{entries.map(([tone, text]) => <li><span class={`swatch ${tone}`} />{text}</li>)}</ul>;
}

function Findings({ figures: { traffic, parts } }: { figures: Reading }) {
  // It holds nothing up, so it is no cause.
  const failing = [...parts.values()].filter(({ errors = 0, rowsIn = 0 }) => errors >= 1 && errors >= 0.9 * rowsIn);
  const more = traffic.causes.length - mostCauses;
  return (
    <div role="region" aria-label="Findings">
      {trouble.value !== undefined && <p class="note bad banner"><Icon name="warning" />{messageOf(trouble.value)}</p>}
      {traffic.silent.length > 0 && <p class="note warn banner"><Icon name="warning" />No answer from {traffic.silent.join(', ')}.</p>}
      {traffic.absent.map(({ node, text }) => <p class="note bad banner"><Icon name="warning" />The domain is not up on {node}: {text}</p>)}
      {traffic.causes.slice(0, mostCauses).map(({ part, text }, at) => (
        <p class="note bad banner">
          <Icon name="warning" /><span class="spring">{text}{at === mostCauses - 1 && more > 0 && ` (and ${more} more causes)`}</span>
          <a href={href({ part: idOf(part) })} aria-label={`Show ${part.name}`}>Show</a>
        </p>
      ))}
      {failing.slice(0, Math.max(0, -more)).map((part) => (
        <p class="note bad banner">
          <Icon name="warning" /><span class="spring">{part.name} fails on most of its rows: {perSecond(part.errors)}</span>
          <a href={href({ part: idOf(part) })} aria-label={`Show the errors of ${part.name}`}>Show</a>
        </p>
      ))}
    </div>
  );
}
