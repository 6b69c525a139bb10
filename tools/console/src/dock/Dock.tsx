// The prompt, the errors and the rows, below every screen.
import { useState } from 'preact/hooks';
import { Tabs } from '../ui/controls';
import { IconButton } from '../ui/Icon';
import { errorKinds, Errors } from './Errors';
import { KeptRows } from './KeptRows';
import { Prompt } from './Prompt';
import { Rows } from './Rows';
import { expanded, feeds, show, tab, tables } from './state';

const least = 120;

export function Dock() {
  const [height, setHeight] = useState(Math.max(least, Math.round(innerHeight * 0.36)));
  const feed = feeds.value.find(({ id }) => id === tab.value);
  const table = tables.value.find(({ id }) => id === tab.value);
  const count = errorKinds.value;
  const tabs = [
    { id: 'prompt', title: 'Prompt' },
    { id: 'errors', title: <>Errors{count ? <> <span class="badge bad">{count}</span></> : null}</> },
    ...feeds.value.map(({ id, relay, wish }) => ({ id, title: `Rows: ${relay}${wish.value.where && ' (filtered)'}` })),
    ...tables.value.map(({ id, relay }) => ({ id, title: `Table: ${relay}` })),
  ];
  const resize = (to: number) => setHeight(Math.round(Math.max(least, Math.min(innerHeight * 0.75, to))));
  return (
    <section class={`dock ${expanded.value ? '' : 'folded'}`} aria-label="Prompt, errors and rows" style={{ height: expanded.value ? `${height}px` : '' }}>
      {expanded.value && (
        <div
          class="grip" role="separator" aria-label="Height of the panel" aria-valuenow={height} aria-valuemin={least} aria-valuemax={innerHeight} tabIndex={0}
          onPointerDown={(event) => [event.preventDefault(), event.currentTarget.setPointerCapture(event.pointerId)]}
          onPointerMove={(event) => event.currentTarget.hasPointerCapture(event.pointerId) && resize(innerHeight - event.clientY)}
          onKeyDown={(event) => resize(height + ({ ArrowUp: 32, ArrowDown: -32 }[event.key] ?? 0))}
        />
      )}
      <div class="bar">
        <Tabs label="Panels" tabs={tabs} current={tab.value} onSelect={show} />
        <IconButton name={expanded.value ? 'down' : 'up'} label={expanded.value ? 'Hide the panel' : 'Show the panel'} onClick={() => (expanded.value = !expanded.value)} />
      </div>
      {expanded.value && (
        <div class="panel" role="tabpanel" aria-label={feed ? 'Rows' : table ? 'Table' : tab.value}>
          {feed ? <Rows key={feed.id} feed={feed} /> : table ? <KeptRows key={table.id} {...table} /> : tab.value === 'errors' ? <Errors /> : <Prompt />}
        </div>
      )}
    </section>
  );
}
