import type { ErrorEntry } from '../generated/documents';
import { idOf } from '../graph/shape';
import { errors, graph } from '../live/watch';
import { domain, href } from '../shell/route';
import { Empty } from '../ui/controls';
import { clock, cut, whole } from '../ui/format';
import { openRows } from './state';

/** The relays that get the records of a part's error policy. */
function deadLetters({ part }: ErrorEntry): string[] {
  return graph.value?.edges.filter(({ from, kind }) => part && kind === 'error' && idOf(from) === idOf(part)).map(({ to }) => to.name) ?? [];
}

export function Errors() {
  const { errors: entries = [], silent = [] } = errors.value ?? {};
  return (
    <>
      {silent.length > 0 && <p class="note warn banner">No answer from {silent.join(', ')}. Errors there are missing here.</p>}
      {entries.length === 0 ? <Empty title="No errors"><p>Each node keeps the last 100 kinds since it started.</p></Empty> : (
        <div class="scroller" role="group" aria-label="Errors" tabIndex={0}>
          <table class="errors">
            <thead><tr><th>Last</th><th class="number">Count</th><th>Part</th><th>Node</th><th>What happened</th></tr></thead>
            <tbody>
              {entries.map((entry) => (
                <tr>
                  <td title={`first at ${clock(entry.first_unix_millis)}`}>{clock(entry.last_unix_millis)}</td>
                  <td class="number" title={`${whole(entry.rows)} rows`}>×{whole(entry.count)}</td>
                  <td>{entry.part ? <a class="mono" href={href({ screen: 'graph', part: idOf(entry.part) })}>{entry.part.name}</a> : <span class="quiet">domain</span>}</td>
                  <td>{entry.node}</td>
                  <td class="text">
                    <span class={`badge ${{ error: 'bad', warning: 'warn' }[entry.severity] ?? ''}`}>{entry.code || entry.kind}</span> {cut(entry.text, 2000)}
                    {deadLetters(entry).map((relay) => <> <button class="link" onClick={() => openRows(domain.value, relay)}>Rows of {relay}</button></>)}
                    {entry.hint && <p class="quiet">{entry.hint}</p>}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      )}
    </>
  );
}
