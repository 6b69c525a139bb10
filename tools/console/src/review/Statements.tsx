import { useEffect } from 'preact/hooks';
import { counted, cut, visible } from '../ui/format';
import { Icon } from '../ui/Icon';
import { cardsOf, entriesOf, type Entry } from './cards';
import type { Change } from './change';

interface Props {
  shown: Change;
  /** The ids of the parts and branches whose state ends. */
  discarding: string[];
  selected: string;
}

export function Statements({ shown: { plan, described, stage }, discarding, selected }: Props) {
  const entries = entriesOf(plan, described?.report, discarding);
  const done = stage === 'committed';
  useEffect(() => document.querySelector('.statements .selected')?.scrollIntoView({ block: 'nearest' }), [selected]);
  return (
    <section>
      <h2>{counted(entries.length, 'statement')}</h2>
      <ol class="statements">
        {cardsOf(entries).map(([first, ...alike]) => (
          <li class={[first, ...alike].some(({ ids }) => ids.includes(selected)) ? 'selected' : ''}>
            <Statement entry={first} done={done} open={entries.length <= 2 || first.difference?.action !== 'create' || first.ids.includes(selected)} />
            {alike.length > 0 && (
              <details class="alike" open={alike.some(({ ids }) => ids.includes(selected))}>
                <summary class="heading"><span>The same difference in {counted(alike.length, 'more definition')}: <code>{cut([...new Set(alike.map(({ difference }) => difference!.name))].join(', '), 80)}</code></span></summary>
                {alike.map((entry) => <Statement entry={entry} done={done} open={entry.ids.includes(selected)} />)}
              </details>
            )}
          </li>
        ))}
      </ol>
    </section>
  );
}

function Statement({ entry: { text, difference, outcome, pauses, discards, aspects }, done, open }: { entry: Entry; done: boolean; open: boolean }) {
  return (
    <details class="statement" open={open}>
      <summary class="heading">
        <code>{text}</code>
        {discards ? <span class="badge bad">discards</span> : pauses && <span class="badge warn">pauses</span>}
        {outcome === 'APPLIED' || done ? <span class="badge good"><Icon name="check" />done</span> : outcome && outcome !== 'UNATTEMPTED' && <span class="badge">{outcome.toLowerCase()}</span>}
      </summary>
      {difference?.diff
        ? <pre class="diff">{difference.diff.map((line) => <span class={{ '+': 'added', '-': 'removed' }[line[0]]}>{visible(line, true)}</span>)}</pre>
        : aspects && <p class="quiet">It changes: {aspects}.</p>}
    </details>
  );
}
