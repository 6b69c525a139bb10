// Somebody has changed the domain under a draft. Both versions are shown, and nothing is overwritten.
import { MergeView } from '@codemirror/merge';
import { EditorView } from '@codemirror/view';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { statements } from '../nspl/text';
import { Button } from '../ui/controls';
import { visible } from '../ui/format';
import { Icon } from '../ui/Icon';
import type { Draft } from './draft';
import { reading, watching } from './editor';

interface Props {
  domain: string;
  theirs: Draft;
  mine: Draft;
  onText(text: string): void;
  onKeep(): void;
  onDiscard(): void;
}

export function Conflict({ domain, theirs, mine, onText, onKeep, onDiscard }: Props) {
  const host = useRef<HTMLDivElement>(null);
  // A written text and the short form differ in every line, which would hide the one that matters.
  const comparable = !theirs.short === !mine.short;
  useLayoutEffect(() => {
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: 'open' });
    const draft = { doc: mine.text, extensions: [reading('Your draft', false), watching(onText)] };
    const view = !comparable ? new EditorView({ ...draft, parent: root, root }) : new MergeView({
      a: { doc: theirs.text, extensions: reading('The domain now', true) },
      b: draft,
      parent: root, root, revertControls: 'a-to-b', collapseUnchanged: { margin: 3 },
      renderRevertControl() {
        const button = Object.assign(document.createElement('button'), { textContent: '→', title: 'Take this into the draft', ariaLabel: 'Take this into the draft' });
        Object.assign(button.style, { color: 'var(--accent)', marginTop: '8px' });
        // The view listens for the mouse alone.
        button.addEventListener('click', ({ detail }) => detail === 0 && button.dispatchEvent(new MouseEvent('mousedown', { bubbles: true })));
        return button;
      },
    });
    return () => view.destroy();
  }, [theirs.text, comparable]);
  return (
    <>
      <div class="note warn banner" role="alert">
        <Icon name="warning" />
        <h1 class="spring plainly">{domain} has changed since your draft began. Copy the changes that you want to keep into the draft, because a commit replaces the domain with the draft.</h1>
        <Button onClick={onDiscard}>Discard my draft</Button>
        <Button class="primary" onClick={onKeep}>Continue with the draft</Button>
      </div>
      <div class="versions"><h2>{comparable ? 'The domain now' : 'What has changed'}</h2><h2>Your draft</h2></div>
      <div class="split">
        {!comparable && <Changed before={mine.base} after={theirs.base} />}
        <div class="merging" ref={host} />
      </div>
    </>
  );
}

function Changed({ before, after }: { before: string; after: string }) {
  const [had, has] = [before, after].map((text) => new Set(statements(text).map((statement) => statement.text)));
  return (
    <pre class="merging diff" role="group" aria-label="What has changed" tabIndex={0}>
      {[...had].filter((text) => !has.has(text)).map((text) => <span class="removed">- {visible(text, true)}</span>)}
      {[...has].filter((text) => !had.has(text)).map((text) => <span class="added">+ {visible(text, true)}</span>)}
    </pre>
  );
}
