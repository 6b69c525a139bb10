// Every button that changes something comes here: it shows its statement, and asks before it sends it.
import { signal } from '@preact/signals';
import type { wire } from 'nervix-client';
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { record } from '../dock/transcript';
import { command, transaction } from '../live/link';
import { lacks, type Right } from '../live/rights';
import { Code } from '../nspl/Code';
import { masked } from '../nspl/text';
import { Button, Dialog } from '../ui/controls';
import { Problem } from '../ui/Problem';

export interface Field {
  name: string;
  label: string;
  /** A name of NSPL, unless it has options or one of these types. */
  type?: 'password' | 'folder';
  options?: (string | [value: string, text: string])[];
}

type Values = Record<string, string>;

export interface Question {
  title: string;
  /** The label of the button that sends it. */
  verb: string;
  explanation?: string;
  danger?: boolean;
  domain?: string;
  /** Without it, every user may. */
  needs?: [right: Right, domain?: string];
  fields?: Field[];
  /** What the statement puts at stake. It is drawn anew when a signal that it reads changes. */
  stakes?(values: Values, set: (values: Values) => void): ComponentChildren;
  statement(values: Values): string;
  /** Sends it, where Execute does not. */
  send?(files: File[]): Promise<wire.Result>;
  /** The last line of the answer is a secret: it is shown once, and kept nowhere. */
  reveals?: boolean;
  done?(values: Values): void;
}

const asked = signal<Question>();
const told = signal('');
let fading: number | undefined;

export function ask(question: Question): void {
  asked.value = question;
}

/** Says for a moment that something has worked. */
export function tell(text: string): void {
  told.value = text;
  clearTimeout(fading);
  fading = setTimeout(() => (told.value = ''), 4000);
}

export function barredFrom({ needs }: Question): string {
  return (needs ? lacks(...needs) : '') || (transaction.value ? 'Commit or revert the open transaction first' : '');
}

export function AskButton({ question, kind, children }: { question: Question; kind?: string; children: string }) {
  return <Button class={kind} barred={barredFrom(question)} onClick={() => ask(question)}>{children}</Button>;
}

export function Asking() {
  return (
    <>
      {asked.value && <Form key={asked.value} question={asked.value} />}
      <div class="toast" role="status">{told.value && <p>{told.value}</p>}</div>
    </>
  );
}

const optionOf = (option: string | [string, string]) => (typeof option === 'string' ? [option, option] : option);

function Form({ question }: { question: Question }) {
  const { fields = [], domain = '' } = question;
  const [values, setValues] = useState<Values>(Object.fromEntries(fields.map(({ name, options }) => [name, options?.length ? optionOf(options[0])[0] : ''])));
  const [files, setFiles] = useState<File[]>([]);
  const [state, setState] = useState<{ busy?: boolean; error?: unknown; revealed?: string[] }>({});
  const text = question.statement(values);
  const close = () => asked.value === question && (asked.value = undefined);

  async function submit(event: Event) {
    event.preventDefault();
    setState({ busy: true });
    try {
      const { lines } = await (question.send?.(files) ?? command(text, domain));
      record({ domain, text, lines: question.reveals ? lines.slice(0, -1) : lines });
      question.done?.(values);
      if (question.reveals) return setState({ revealed: lines });
      tell(lines[0] ?? 'done');
      close();
    } catch (error) {
      record({ domain, text, error });
      if (asked.value !== question) tell(`${question.title} has failed; the prompt says why`);
      setState({ error });
    }
  }

  function input({ name, type, options }: Field) {
    const set = (value: string) => setValues({ ...values, [name]: value });
    if (options) {
      return <select value={values[name]} onChange={(event) => set(event.currentTarget.value)}>{options.map(optionOf).map(([value, shown]) => <option value={value}>{shown}</option>)}</select>;
    }
    if (type === 'folder') {
      const choose = (chosen: File[]) => [setFiles(chosen), set(chosen[0]?.webkitRelativePath.split('/')[0] ?? '')];
      return <input type="file" required ref={(element) => void (element && (element.webkitdirectory = true))} onChange={(event) => choose([...event.currentTarget.files!])} />;
    }
    if (type === 'password') return <input type="password" required autocomplete="new-password" onInput={(event) => set(event.currentTarget.value)} />;
    return <input required pattern="[A-Za-z_]\w*" title="Letters, digits and _" autocomplete="off" spellcheck={false} onInput={(event) => set(event.currentTarget.value)} />;
  }

  return (
    <Dialog label={question.title} onClose={close}>
      {state.revealed ? (
        <form method="dialog">
          <h2>{question.title}</h2>
          <p>{state.revealed[0]}</p>
          <label>Token <input class="mono" readOnly value={state.revealed.at(-1)} ref={(element) => element?.select()} /></label>
          <div class="buttons"><button class="primary">Done</button></div>
        </form>
      ) : (
        <form onSubmit={submit}>
          <h2>{question.title}</h2>
          {question.explanation && <p class="quiet">{question.explanation}</p>}
          {fields.map((field) => <label>{field.label} {input(field)}</label>)}
          {question.stakes?.(values, setValues)}
          <Code text={masked(text)} />
          {state.error !== undefined && <Problem error={state.error} />}
          <div class="buttons">
            <button type="button" onClick={close}>{state.busy ? 'Close' : 'Cancel'}</button>
            <button class={question.danger ? 'danger' : 'primary'} disabled={state.busy}>{state.busy ? 'Working…' : question.verb}</button>
          </div>
        </form>
      )}
    </Dialog>
  );
}
