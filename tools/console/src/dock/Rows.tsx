import { Type } from '@uwdata/flechette';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Coloured } from '../nspl/Code';
import { Button, Dialog, Empty } from '../ui/controls';
import { cut, visible, whole } from '../ui/format';
import { Problem } from '../ui/Problem';
import { save } from '../ui/save';
import type { Column, Feed, Row } from './feed';
import { closeRows } from './state';
import { numeric, textOf, typeName } from './values';

/** As in dock.css. */
const rowHeight = 26;
const longestCell = 200;

export function Rows({ feed }: { feed: Feed }) {
  const wish = feed.wish.value;
  const [where, setWhere] = useState(wish.where);
  const apply = (event: Event) => [event.preventDefault(), feed.change({ ...wish, where })];
  return (
    <div class="rows">
      <form class="toolbar" onSubmit={apply}>
        <label class="filter">WHERE <input class="mono" value={where} placeholder="a condition, then Enter" spellcheck={false} onInput={(event) => setWhere(event.currentTarget.value)} /></label>
        <select aria-label="Sample" value={wish.sample} onChange={(event) => feed.change({ where, sample: Number(event.currentTarget.value) })}>
          {[...new Set([1, 0.1, 0.01, wish.sample])].map((share) => <option value={share}>{share === 1 ? 'All batches' : `${Number((share * 100).toPrecision(6))} % of batches`}</option>)}
        </select>
        <Button onClick={() => feed.pause(!feed.paused.value)}>{feed.paused.value ? 'Resume' : 'Pause'}</Button>
        <Button onClick={() => feed.clear()}>Clear</Button>
        <Button onClick={() => save(`${feed.relay}.jsonl`, feed.jsonl())}>Save JSONL</Button>
        <Count feed={feed} />
        <Button label={`Close the rows of ${feed.relay}`} onClick={() => closeRows(feed)}>Close</Button>
      </form>
      {feed.problem.value !== undefined && <Problem error={feed.problem.value} />}
      <Table feed={feed} />
    </div>
  );
}

function Count({ feed }: { feed: Feed }) {
  void feed.drawn.value;
  return <span class="quiet count" title={feed.statement()}>{whole(feed.rows.length)} shown · {whole(feed.dropped)} dropped</span>;
}

/** The newest row is on top. Only those in sight are drawn. */
function Table({ feed }: { feed: Feed }) {
  void feed.drawn.value;
  const { rows, columns, received } = feed;
  const scroller = useRef<HTMLDivElement>(null);
  const seen = useRef(received);
  const widths = useRef(new WeakMap<Column, number>());
  const [top, setTop] = useState(0);
  const [opened, setOpened] = useState<[Row, Column[]]>();

  // Who has scrolled away from the top keeps looking at the same rows.
  useLayoutEffect(() => {
    if (scroller.current?.scrollTop) setTop((scroller.current.scrollTop += (received - seen.current) * rowHeight));
    seen.current = received;
  }, [received]);

  if (rows.length === 0) {
    const title = feed.paused.value ? 'Paused' : feed.listening.value ? 'Waiting for rows' : '';
    return title ? <Empty title={title}><pre><Coloured text={feed.statement()} /></pre></Empty> : null;
  }
  const first = Math.min(rows.length - 1, Math.max(0, Math.floor(top / rowHeight) - 2));
  const shown = rows.slice(Math.max(0, rows.length - first - Math.ceil(innerHeight / rowHeight)), rows.length - first).reverse();
  const branched = rows[0].branch !== '';
  // A column only grows, or the table would tremble.
  const widthOf = (column: Column, at: number) => {
    const lengths = shown.map(({ values }) => (typeof values[at] === 'string' ? values[at] : textOf(values[at], column.type)).length);
    widths.current.set(column, Math.min(60, Math.max(widths.current.get(column) ?? 0, ...lengths)));
    return `${widths.current.get(column)! + 4}ch`;
  };
  return (
    <div class="scroller" ref={scroller} role="group" aria-label={`Rows of ${feed.relay}`} tabIndex={0} onScroll={(event) => setTop(event.currentTarget.scrollTop)}>
      <table aria-rowcount={rows.length + 1}>
        <thead>
          <tr>
            <th class="number">#</th>
            {branched && <th>branch</th>}
            {columns.map((column, at) => (
              <th class={numeric(column.type) ? 'number' : ''} style={{ minWidth: widthOf(column, at) }}>
                {column.name} <span class="quiet">{column.sensitive ? 'SENSITIVE' : typeName(column.type, column.json)}</span>
              </th>
            ))}
            <td class="rest" />
          </tr>
        </thead>
        <tbody>
          <tr aria-hidden="true" style={{ height: `${first * rowHeight}px` }} />
          {shown.map((row, at) => (
            <tr key={row.number} aria-rowindex={first + at + 2} onClick={() => getSelection()?.isCollapsed !== false && setOpened([row, columns])}>
              <td class="number"><button class="link quiet" aria-label={`Open row ${row.number}`} onClick={() => setOpened([row, columns])}>{row.number}</button></td>
              {branched && <td class="quiet">{visible(cut(row.branch, 60))}</td>}
              {columns.map((column, index) => <td class={numeric(column.type) ? 'number' : ''}><Value value={row.values[index]} column={column} most={longestCell} /></td>)}
              <td />
            </tr>
          ))}
          <tr aria-hidden="true" style={{ height: `${(rows.length - first - shown.length) * rowHeight}px` }} />
        </tbody>
      </table>
      {opened && <Whole relay={feed.relay} row={opened[0]} columns={opened[1]} onClose={() => setOpened(undefined)} />}
    </div>
  );
}

function Value({ value, column, most }: { value: unknown; column: Column; most: number }) {
  if (value === null) return <span class="absent">null</span>;
  if (column.sensitive && column.type.typeId === Type.Utf8 && value === '<masked>') return <span class="badge">masked</span>;
  if (value === '') return <span class="absent">""</span>;
  return <>{visible(cut(textOf(value, column.type), most), most === Infinity)}</>;
}

function Whole({ relay, row, columns, onClose }: { relay: string; row: Row; columns: Column[]; onClose: () => void }) {
  return (
    <Dialog label={`Row ${row.number} of ${relay}`} kind="wide" onClose={onClose}>
      <form method="dialog">
        <h2>Row {row.number} of {relay}</h2>
        <dl class="facts whole" tabIndex={0}>
          {row.branch && <><dt>branch</dt><dd>{visible(row.branch)}</dd></>}
          {columns.map((column, at) => <><dt>{column.name}</dt><dd><Value value={row.values[at]} column={column} most={Infinity} /></dd></>)}
        </dl>
        <div class="buttons"><button>Close</button></div>
      </form>
    </Dialog>
  );
}
