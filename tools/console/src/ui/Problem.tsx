import { NervixError } from 'nervix-client';
import { holdsSecret, indexOfByte } from '../nspl/text';
import { visible } from './format';

export const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));

/** Shows a failure with its hint, and its place in the text that was sent. With a text it is in a log, which is read aloud anyway. */
export function Problem({ error, text }: { error: unknown; text?: string }) {
  const known = error instanceof NervixError ? error : undefined;
  const [first, ...others] = known?.result?.failures ?? [];
  const placed = text && first && !first.path && first.spanEnd > first.spanStart && !holdsSecret(text);
  return (
    <div class="note bad problem" role={text ? undefined : 'alert'}>
      <p>{visible(messageOf(error), true)} {known?.code && <code class="quiet">{known.code}</code>}</p>
      {placed && <Excerpt text={text} from={indexOfByte(text, first.spanStart)} to={indexOfByte(text, first.spanEnd)} />}
      {known?.hint && <p class="quiet">{known.hint}</p>}
      {others.map((other) => <p>{visible(other.message, true)}</p>)}
    </div>
  );
}

function Excerpt({ text, from, to }: { text: string; from: number; to: number }) {
  return <pre>{text.slice(0, from).split('\n').at(-1)!.slice(-80)}<mark>{text.slice(from, to)}</mark>{text.slice(to).split('\n')[0].slice(0, 80)}</pre>;
}
