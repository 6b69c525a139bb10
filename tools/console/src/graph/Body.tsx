// Draws one part.
import { cut } from '../ui/format';
import { longestLabel, longestName, nameLetter, type Placed, smallLetter, tableStrip } from './layout';
import type { ShapePart } from './shape';

export interface PartLook {
  /** Classes of graph.css. Each has a word or a sign beside it: colour never carries a meaning alone. */
  tone?: string;
  /** In place of the kind. */
  heading?: string;
  /** The line below the name, and the right end of the last line. */
  caption?: string;
  aside?: string;
  /** The size of the table of a step. */
  keys?: string;
  /** A few letters on the upper edge. Where they have no room, their first word stands for them. */
  flag?: { text: string; tone: string };
  /** Shares of the time. */
  bar?: { working: number; waiting: number };
}

interface Props {
  part: ShapePart;
  look: PartLook;
  box: Placed;
  live: boolean;
}

/** A cylinder, whose lid is so high. */
const cylinder = (width: number, height: number, lid: number): string => `M0 ${lid}a${width / 2} ${lid} 0 0 1 ${width} 0V${height - lid}a${width / 2} ${lid} 0 0 1 ${-width} 0z`;
const rim = (width: number, lid: number): string => `M0 ${lid}a${width / 2} ${lid} 0 0 0 ${width} 0`;

export function Body(props: Props) {
  const { part, look: { flag }, box: { figure, width, height } } = props;
  const name = cut(part.name, figure === 'label' ? longestLabel : longestName);
  const radius = figure === 'step' || figure === 'table' ? 8 : height / 2;
  const outline = (kind: string) => (figure === 'table' ? <path class={kind} d={cylinder(width, height, 7)} /> : <rect class={kind} width={width} height={height} rx={radius} />);
  return (
    <>
      <rect class="ring" x="-4" y="-4" width={width + 8} height={height + 8} rx={radius + 4} />
      {outline('box')}
      {outline('cover')}
      {figure === 'table' && <path class="rim" d={rim(width, 7)} />}
      <g class="near">{figure === 'step' ? <Step {...props} name={name} /> : <Relay {...props} name={name} />}</g>
      <text class="name distant" x={width / 2} y={height / 2} text-anchor="middle" dominant-baseline="central" style={{ fontSize: `${Math.min(19, ((width - 12) / name.length / nameLetter) * 14)}px` }}>{name}</text>
      {flag && <Flag {...flag} box={props.box} />}
    </>
  );
}

function Relay({ name, look: { caption, aside }, box: { figure, width, height }, live }: Props & { name: string }) {
  const line = [caption, aside].filter(Boolean).join(' ');
  if (figure === 'label') {
    return (
      <>
        <text class="name" x={width / 2} y="15" text-anchor="middle">{name}</text>
        {live && <text class="caption below" x={width / 2} y="36" text-anchor="middle">{cut(line, Math.floor((width + 36) / smallLetter))}</text>}
      </>
    );
  }
  const middle = height / 2 + (figure === 'table' ? 5 : 0);
  return (
    <>
      <text class="name" x={width / 2} y={middle + (line ? -2 : 5)} text-anchor="middle">{name}</text>
      <text class="caption" x={width / 2} y={middle + 13} text-anchor="middle">{cut(line, Math.floor((width - 12) / smallLetter))}</text>
    </>
  );
}

function Step({ part, name, look: { heading, caption = '', aside = '', keys, bar }, box: { width, height }, live }: Props & { name: string }) {
  const letters = Math.floor((width - 20) / smallLetter);
  const right = cut(aside, live ? 10 : letters - caption.length - 1);
  const track = width - 22 - (right ? right.length * smallLetter + 8 : 0);
  const strip = live && part.table;
  const drop = caption || aside ? 0 : (height - (strip ? tableStrip : 0)) / 2 - 23;
  return (
    <>
      <text class="kind" x="11" y={18 + drop}>{cut((heading ?? part.kind).toUpperCase(), letters)}</text>
      <text class="name" x="11" y={36 + drop}>{name}</text>
      <text class="caption" x="11" y="53">{cut(caption, letters)}</text>
      <text class="caption" x={width - 11} y={live ? 68 : 53} text-anchor="end">{right}</text>
      {bar && (
        <g transform="translate(11 62)">
          <rect class="track" width={track} height="5" rx="2" />
          <rect class="working" width={track * bar.working} height="5" rx="2" />
          <rect class="waiting" x={track * bar.working} width={track * Math.min(bar.waiting, 1 - bar.working)} height="5" rx="2" />
        </g>
      )}
      {strip && (
        <g transform={`translate(0 ${height - tableStrip})`}>
          <path class="rim" d={`M0 0H${width}`} />
          <path class="glyph" transform="translate(11 5)" d={cylinder(11, 12, 2) + rim(11, 2)} />
          <text class="caption" x="28" y="15">{cut(keys ?? 'table', letters - 2)}</text>
        </g>
      )}
    </>
  );
}

function Flag({ text, tone, box: { figure, width } }: { text: string; tone: string; box: Placed }) {
  const shown = text.length * smallLetter > width ? text.split(' ')[0] : text;
  const length = shown.length * smallLetter + 12;
  return (
    <g class={`flag ${tone}`} transform={`translate(${figure === 'step' ? width - length - 6 : (width - length) / 2} ${figure === 'label' ? -14 : -11})`}>
      <rect width={length} height="17" rx="8.5" />
      <text x={length / 2} y="12.6" text-anchor="middle">{shown}</text>
    </g>
  );
}
