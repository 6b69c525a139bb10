// Ctrl+K finds any part or action.
import { signal } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import { openRows, show } from '../dock/state';
import { idOf } from '../graph/shape';
import { signOut } from '../live/link';
import { domains, graph, selected } from '../live/watch';
import { Dialog } from '../ui/controls';
import { sentence } from '../ui/format';
import { ask, barredFrom } from './Ask';
import { newDomain, start, stop } from './lifecycle';
import { domain, go, ofDomain, openDomain, screens } from './route';
import { switchTheme } from './theme';

export const finding = signal(false);

addEventListener('keydown', (event) => {
  if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  finding.value = !finding.value;
});

interface Entry {
  text: string;
  kind: string;
  run(): void;
}

function entries(): Entry[] {
  const parts = graph.value?.parts ?? [];
  const questions = [...(selected.value ? [(selected.value.status === 'Stopped' ? start : stop)(domain.value)] : []), newDomain];
  return [
    ...screens.filter((screen) => screen !== 'review' && (domain.value || !ofDomain(screen))).map((screen) => ({ text: sentence(screen), kind: 'screen', run: () => go({ screen }) })),
    ...parts.map((part) => ({ text: part.name, kind: part.kind, run: () => go({ screen: 'graph', part: idOf(part) }) })),
    ...(domains.value ?? []).map(({ name }) => ({ text: name, kind: 'domain', run: () => openDomain(name) })),
    ...questions.filter((question) => !barredFrom(question)).map((question) => ({ text: `${question.title}…`, kind: 'action', run: () => ask(question) })),
    { text: 'Prompt', kind: 'action', run: () => [show('prompt'), setTimeout(() => document.getElementById('statement')?.focus())] },
    { text: 'Errors', kind: 'action', run: () => show('errors') },
    { text: 'Switch between light and dark', kind: 'action', run: switchTheme },
    { text: 'Sign out', kind: 'action', run: () => void signOut() },
    ...parts.filter(({ kind }) => kind === 'relay').map(({ name }) => ({ text: `Rows of ${name}`, kind: 'action', run: () => openRows(domain.value, name) })),
  ];
}

export function Palette() {
  const [query, setQuery] = useState('');
  const [chosen, setChosen] = useState(0);
  const words = query.toLowerCase().split(' ').filter(Boolean);
  const rank = ({ text }: Entry) => Number(!words.includes(text.toLowerCase())) + Number(!text.toLowerCase().startsWith(words[0] ?? ''));
  const found = entries().filter(({ text, kind }) => words.every((word) => `${text} ${kind}`.toLowerCase().includes(word))).sort((a, b) => rank(a) - rank(b)).slice(0, 50);
  useEffect(() => document.getElementById(`found-${chosen}`)?.scrollIntoView({ block: 'nearest' }), [chosen]);

  function run(entry?: Entry) {
    if (!entry) return;
    finding.value = false;
    setTimeout(entry.run); // The dialog gives the focus back first.
  }

  function onKeyDown(event: KeyboardEvent) {
    const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
    if (step) setChosen((chosen + step + found.length) % (found.length || 1));
    else if (event.key === 'Enter') run(found[chosen]);
    else return;
    event.preventDefault();
  }

  return (
    <Dialog label="Find" kind="palette" onClose={() => (finding.value = false)}>
      <input
        role="combobox" aria-label="Find a step or action" placeholder="Find a step or action" aria-expanded={found.length > 0} aria-controls="found"
        aria-activedescendant={found[chosen] && `found-${chosen}`} spellcheck={false} onKeyDown={onKeyDown} onInput={(event) => [setQuery(event.currentTarget.value), setChosen(0)]}
      />
      <ul class="offers" id="found" role="listbox" aria-label="Found" hidden={found.length === 0}>
        {found.map((entry, at) => <li id={`found-${at}`} role="option" aria-selected={at === chosen} onClick={() => run(entry)}><span>{entry.text}</span> <span class="quiet">{entry.kind}</span></li>)}
      </ul>
      {found.length === 0 && <p class="empty">Nothing has that name.</p>}
    </Dialog>
  );
}
