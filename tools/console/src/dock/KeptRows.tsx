// The rows of a materialized relay, as they were when the tab last read them.
import { useEffect, useMemo, useState } from 'preact/hooks';
import { read } from '../live/link';
import { reading } from '../live/watch';
import { Button, Empty } from '../ui/controls';
import { clock, counted, cut, visible, whole } from '../ui/format';
import { Problem } from '../ui/Problem';
import { isRow, keptRowOf } from './kept';
import { closeTable, type Kept } from './state';

const mostDrawn = 200;
/** The server sends a table whole, so a larger one is read only on request. */
const mostUnasked = 20_000;

export function KeptRows({ id, domain, relay }: Kept) {
  const [{ lines, at, error }, setAnswer] = useState<{ lines?: string[]; at?: number; error?: unknown }>({});
  const [query, setQuery] = useState('');
  const keys = reading.value?.traffic.domain === domain ? reading.value.parts.get(`relay.${relay}`)?.figures?.retained_rows : undefined;
  const small = keys !== undefined && keys <= mostUnasked;
  const refresh = () => void read(`SHOW RELAY ${relay} MATERIALIZED STATE;`, domain, 60_000)
    .then((result) => setAnswer({ lines: result.lines.filter(isRow), at: Date.now() }), (failed: unknown) => setAnswer({ error: failed }));
  useEffect(() => void (small && refresh()), []);

  const found = useMemo(() => lines?.filter((line) => line.includes(query)) ?? [], [lines, query]);
  const rows = useMemo(() => found.slice(0, mostDrawn).map(keptRowOf), [found]);
  const fields = [...new Set(rows.flatMap(({ values }) => [...values.keys()]))];
  const numeric = new Set(fields.filter((field) => rows.some(({ values }) => /^-?\d/.test(values.get(field) ?? ''))));
  const branched = rows[0]?.branch;
  return (
    <div class="rows">
      <div class="toolbar">
        <label class="filter"><input class="mono" type="search" aria-label="Find rows" placeholder="Find rows that hold a text" spellcheck={false} onInput={(event) => setQuery(event.currentTarget.value)} /></label>
        <Button onClick={refresh}>{lines || small ? 'Refresh' : 'Read'}</Button>
        <span class="quiet count">{lines && `${whole(rows.length)} of ${counted(lines.length, 'row')} · read at ${clock(at!)}`}</span>
        <Button label={`Close the table of ${relay}`} onClick={() => closeTable(id)}>Close</Button>
      </div>
      {error !== undefined && <Problem error={error} />}
      {!lines && !small && error === undefined && <Empty title={keys === undefined ? 'The table is not read yet' : `${relay} has ${counted(keys, 'key')}`}><p>Read fetches all of its rows.</p></Empty>}
      {lines && rows.length === 0 && <Empty title={lines.length > 0 ? 'No row holds that text' : 'The table is empty'} />}
      {rows.length > 0 && (
        <div class="scroller" role="group" aria-label={`Table of ${relay}`} tabIndex={0}>
          <table>
            <thead><tr>{branched && <th>key</th>}{fields.map((field) => <th class={numeric.has(field) ? 'number' : ''}>{field}</th>)}<td class="rest" /></tr></thead>
            <tbody>
              {rows.map(({ branch, values }) => (
                <tr>
                  {branched && <td class="quiet">{visible(cut(branch, 60))}</td>}
                  {fields.map((field) => <td class={numeric.has(field) ? 'number' : ''}><Value json={values.get(field)} /></td>)}
                  <td />
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </div>
  );
}

function Value({ json }: { json?: string }) {
  if (json === undefined || json === '""') return <span class="absent">{json ?? 'null'}</span>;
  return <>{visible(cut(json[0] === '"' ? JSON.parse(json) : json, 200))}</>;
}
