import { computed } from '@preact/signals';
import type { ErrorEntry } from '../generated/documents';
import { idOf } from '../graph/shape';
import { errors, graph, reading } from '../live/watch';
import { domain, href } from '../shell/route';
import { Empty } from '../ui/controls';
import { clock, cut, visible, whole } from '../ui/format';
import { openRows } from './state';

/** What an error policy sends to a relay is not logged. The reasons are in the rows. */
const deadLetters = computed(() => {
  const ways = new Set(graph.value?.edges.filter(({ kind }) => kind === 'error').map(({ from, to }) => `${idOf(from)} ${idOf(to)}`));
  return reading.value?.traffic.edges.filter(({ from, to, rows }) => rows > 0 && ways.has(`${idOf(from)} ${idOf(to)}`)) ?? [];
});

export const errorKinds = computed(() => (errors.value?.errors.length ?? 0) + deadLetters.value.length);

const shortText = 300;

/** A connection that keeps failing is reported once, so its latest entry would look like a thing of the past. */
function goesOn(entry: ErrorEntry, all: ErrorEntry[]): boolean {
  const id = entry.part && idOf(entry.part);
  return id !== null && reading.value?.parts.get(id)?.connection?.ready === false && all.find(({ part }) => part && idOf(part) === id) === entry;
}

function Text({ text }: { text: string }) {
  return text.length > shortText ? <details><summary>{cut(text, shortText)}</summary>{text}</details> : <>{text}</>;
}

function DeadLetters() {
  return (
    <>
      {deadLetters.value.map(({ from, to, rows }) => (
        <tr>
          <td class="quiet">–</td>
          <td class="number">×{whole(rows)}</td>
          <td><a class="mono" href={href({ screen: 'graph', part: idOf(from) })}>{from.name}</a></td>
          <td class="quiet">–</td>
          <td class="text">
            <span class="badge warn">dead letters</span> The error policy of this step sends failed rows to a relay. <button class="link" onClick={() => openRows(domain.value, to.name)}>Rows of {to.name}</button>
          </td>
        </tr>
      ))}
    </>
  );
}

export function Errors() {
  const { errors: entries = [], silent = [] } = errors.value ?? {};
  return (
    <>
      {silent.length > 0 && <p class="note warn banner">No answer from {silent.join(', ')}. The errors of such a node are not listed.</p>}
      {errorKinds.value === 0 ? <Empty title="No errors"><p>Each node keeps the last 100 distinct errors since it started.</p></Empty> : (
        <div class="scroller" role="group" aria-label="Errors" tabIndex={0}>
          <table class="errors">
            <thead><tr><th>Last</th><th class="number">Count</th><th>Step</th><th>Node</th><th>What happened</th></tr></thead>
            <tbody>
              {entries.map((entry) => (
                <tr>
                  <td title={`first at ${clock(entry.first_unix_millis)}`}>{clock(entry.last_unix_millis)}</td>
                  <td class="number" title={`${whole(entry.rows)} rows`}>×{whole(entry.count)}</td>
                  <td>{entry.part ? <a class="mono" href={href({ screen: 'graph', part: idOf(entry.part) })}>{entry.part.name}</a> : <span class="quiet">domain</span>}</td>
                  <td>{entry.node}</td>
                  <td class="text">
                    <span class={`badge ${{ error: 'bad', warning: 'warn' }[entry.severity] ?? ''}`}>{entry.code || entry.kind}</span>{' '}
                    {goesOn(entry, entries) && <><span class="badge bad">not connected now</span> </>}
                    <Text text={visible(entry.text)} />
                    {entry.hint && <p class="quiet">{entry.hint}</p>}
                  </td>
                </tr>
              ))}
              <DeadLetters />
            </tbody>
          </table>
        </div>
      )}
    </>
  );
}
