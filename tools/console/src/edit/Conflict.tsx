// Somebody has changed the domain under a draft. Both versions are shown, and nothing is overwritten.
import { MergeView } from '@codemirror/merge';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../ui/controls';
import { Icon } from '../ui/Icon';
import { reading, watching } from './editor';

interface Props {
  domain: string;
  theirs: string;
  mine: string;
  onText(text: string): void;
  onKeep(): void;
  onDiscard(): void;
}

export function Conflict({ domain, theirs, mine, onText, onKeep, onDiscard }: Props) {
  const host = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: 'open' });
    const view = new MergeView({
      a: { doc: theirs, extensions: reading('The domain now', true) },
      b: { doc: mine, extensions: [reading('Your draft', false), watching(onText)] },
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
  }, [theirs]);
  return (
    <>
      <div class="note warn banner" role="alert">
        <Icon name="warning" />
        <h1 class="spring plainly">{domain} has changed since your draft began. Copy the changes that you want to keep into the draft, because a commit replaces the domain with the draft.</h1>
        <Button onClick={onDiscard}>Discard my draft</Button>
        <Button class="primary" onClick={onKeep}>Continue with the draft</Button>
      </div>
      <div class="versions"><h2>The domain now</h2><h2>Your draft</h2></div>
      <div class="merging" ref={host} />
    </>
  );
}
