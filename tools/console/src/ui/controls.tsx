import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { percent } from './format';

interface ButtonProps {
  /** Why it cannot be used; empty if it can. */
  barred?: string;
  class?: string;
  label?: string;
  onClick: () => void;
  children: ComponentChildren;
}

/**
 * A barred button keeps its place in the order of keys, so that its reason can be read.
 * The second half of a double click is ignored: it may hit what the first has put there, as Commit in the place of Review.
 */
export function Button({ barred, label, onClick, children, ...rest }: ButtonProps) {
  return (
    <button type="button" class={rest.class} aria-label={label} aria-disabled={barred ? true : undefined} title={barred || label} data-reason={barred || undefined} onClick={({ detail }) => barred || detail > 1 || onClick()}>
      {children}
    </button>
  );
}

export function Dialog({ label, kind = '', onClose, children }: { label: string; kind?: string; onClose: () => void; children: ComponentChildren }) {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const [shown, opener] = [dialog.current!, document.activeElement as HTMLElement | null];
    shown.showModal();
    return () => {
      shown.close();
      opener?.focus();
    };
  }, []);
  return <dialog ref={dialog} class={kind} aria-label={label} onClose={(event) => event.currentTarget.isConnected && onClose()}>{children}</dialog>;
}

interface TabsProps {
  label: string;
  tabs: { id: string; title: ComponentChildren }[];
  current: string;
  onSelect: (id: string) => void;
}

export function Tabs({ label, tabs, current, onSelect }: TabsProps) {
  function onKeyDown(event: KeyboardEvent) {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (!step) return;
    const next = (tabs.findIndex((tab) => tab.id === current) + step + tabs.length) % tabs.length;
    onSelect(tabs[next].id);
    ((event.currentTarget as HTMLElement).children[next] as HTMLElement).focus();
  }
  return (
    <div class="tabs" role="tablist" aria-label={label} onKeyDown={onKeyDown}>
      {tabs.map(({ id, title }) => (
        <button key={id} type="button" role="tab" aria-selected={id === current} tabIndex={id === current ? 0 : -1} onClick={() => onSelect(id)}>{title}</button>
      ))}
    </div>
  );
}

export function Choice<T extends string>({ label, options, value, onChange }: { label: string; options: readonly T[]; value: T; onChange: (value: T) => void }) {
  return (
    <div class="choice" role="group" aria-label={label}>
      {options.map((option) => <button type="button" aria-pressed={option === value} onClick={() => onChange(option)}>{option}</button>)}
    </div>
  );
}

export function Meter({ share, children }: { share: number; children: ComponentChildren }) {
  return <span class="metered" title={percent(share)}><span class={`meter ${share > 0.8 ? 'warn' : ''}`}><span style={{ width: `${Math.min(1, share) * 100}%` }} /></span><span>{children}</span></span>;
}

export function Empty({ title, children }: { title: string; children?: ComponentChildren }) {
  return <div class="empty"><p class="title">{title}</p>{children}</div>;
}
