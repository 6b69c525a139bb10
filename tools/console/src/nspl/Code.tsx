import { visible } from '../ui/format';
import { tokens } from './text';

const longestColoured = 20_000;

export function Coloured({ text: written }: { text: string }) {
  const text = visible(written, true);
  if (text.length > longestColoured) return <>{text}</>;
  return <>{tokens(text).map(({ kind, text: word }) => (['name', 'mark', 'space'].includes(kind) ? word : <span class={`nspl-${kind}`}>{word}</span>))}</>;
}

export function Code({ text }: { text: string }) {
  return <pre class="code"><Coloured text={text} /></pre>;
}
