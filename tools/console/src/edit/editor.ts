// CodeMirror for NSPL. It lives in a shadow root, because the policy of the page blocks its styles anywhere else.
import { acceptCompletion, autocompletion, type CompletionSource } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { lintGutter, lintKeymap } from '@codemirror/lint';
import { highlightSelectionMatches, search, searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { Decoration, type DecorationSet, drawSelection, EditorView, highlightActiveLineGutter, highlightSpecialChars, hoverTooltip, keymap, lineNumbers, ViewPlugin, type ViewUpdate } from '@codemirror/view';
import { tokens, unified } from '../nspl/text';
import { inquire, offsets, positionOf, type Range } from './language';

/** A string or comment that begins further above the visible lines is coloured wrongly. */
const lookBack = 50_000;

/** The list of problems appears there, and must not cover the line that is being typed. */
const roomBelow = 120;

const marks: Record<string, Decoration> = Object.fromEntries(['keyword', 'string', 'number', 'comment'].map((kind) => [kind, Decoration.mark({ class: `nspl-${kind}` })]));

function coloured({ state: { doc }, viewport }: EditorView): DecorationSet {
  const from = doc.lineAt(Math.max(0, viewport.from - lookBack)).from;
  return Decoration.set(tokens(doc.sliceString(from, viewport.to)).flatMap(({ kind, text, at }) =>
    (marks[kind] && from + at + text.length > viewport.from ? [marks[kind].range(from + at, from + at + text.length)] : [])));
}

const colours = ViewPlugin.define((view) => ({
  decorations: coloured(view),
  update(update: ViewUpdate) {
    if (update.docChanged || update.viewportChanged) this.decorations = coloured(update.view);
  },
}), { decorations: ({ decorations }) => decorations });

const theme = EditorView.theme({
  '&': { height: '100%', background: 'var(--surface)', color: 'var(--text)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { font: '12.5px/1.6 var(--mono)', fontVariantLigatures: 'none', scrollbarWidth: 'thin' },
  '.cm-content': { padding: `8px 0 ${roomBelow}px` },
  '.cm-line': { paddingLeft: 'calc(6px + 6ch)', textIndent: '-6ch' },
  '.cm-gutters': { border: 'none', background: 'var(--surface)', color: 'var(--quiet)', paddingLeft: '6px' },
  '.cm-activeLineGutter': { background: 'none', color: 'var(--text)', fontWeight: '600' },
  '.cm-cursor': { borderLeftColor: 'var(--text)' },
  '.cm-selectionBackground, &.cm-focused > .cm-scroller > .cm-selectionLayer .cm-selectionBackground': { background: 'var(--accent-soft)' },
  '.cm-selectionMatch, .cm-searchMatch': { background: 'var(--warn-soft)' },
  '.cm-searchMatch-selected': { outline: '1px solid var(--warn-line)' },
  '.cm-tooltip': { border: '1px solid var(--outline)', borderRadius: '8px', background: 'var(--surface)', boxShadow: 'var(--shadow)', overflow: 'hidden' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': { font: '12.5px var(--mono)' },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '4px 10px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--accent-soft)', color: 'var(--text)' },
  '.cm-completionDetail': { color: 'var(--quiet)', fontStyle: 'normal', marginLeft: '16px' },
  '.cm-completionMatchedText': { textDecoration: 'none', fontWeight: '700' },
  '.cm-diagnostic, .help': { maxWidth: '560px', padding: '6px 10px', whiteSpace: 'pre-wrap' },
  '.help': { font: '12px/1.5 var(--mono)', maxHeight: '260px', overflow: 'auto' },
  '.cm-lint-marker': { width: '10px', height: '10px', marginTop: '3px' },
  '.cm-panels': { background: 'var(--raised)', color: 'var(--text)', borderColor: 'var(--line)' },
  '.cm-textfield, .cm-button': { border: '1px solid var(--outline)', borderRadius: '5px', background: 'var(--surface)', color: 'var(--text)', font: 'inherit' },
  '&.cm-merge-a .cm-changedLine': { background: 'var(--warn-soft)' },
  '&.cm-merge-b .cm-changedLine': { background: 'var(--accent-soft)' },
  '.cm-collapsedLines': { background: 'var(--raised)', color: 'var(--quiet)' },
  '.cm-collapsedLines::before, .cm-collapsedLines::after': { content: 'none' },
  '.cm-specialChar': { color: 'var(--violet)' },
  '.nspl-keyword': { color: 'var(--accent)' },
  '.nspl-string': { color: 'var(--good)' },
  '.nspl-number': { color: 'var(--violet)' },
  '.nspl-comment': { color: 'var(--quiet)' },
});

/** Chromium types over a selection by making inline styles, which the policy of the page reports. */
const overtyping = EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== 'insertText' || !data || view.state.readOnly || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

/** A CR in a string is part of its value, so it stays and is shown. */
const exact = [EditorState.lineSeparator.of('\n'), highlightSpecialChars(), EditorView.clipboardInputFilter.of(unified)];

interface Item {
  label: string;
  detail?: string;
  sortText?: string;
  textEdit?: { range: Range; newText: string };
}

const completions = (domain: string): CompletionSource => async (context) => {
  const { state, pos, explicit } = context;
  const word = context.matchBefore(/\w*/)!;
  if (!explicit && !context.matchBefore(/[\w.]/)) return null;
  const text = state.doc.toString();
  const answer = await inquire<Item[] | { items: Item[] }>(domain, text, 'completion', { position: positionOf(text, pos) }).catch(() => null);
  const items = Array.isArray(answer) ? answer : (answer?.items ?? []);
  const start = items[0]?.textEdit?.range.start;
  return { from: start ? offsets(text)(start) : word.from, options: items.map(({ label, detail, sortText, textEdit }) => ({ label, detail, sortText, apply: textEdit?.newText })) };
};

/** The help is Markdown, and is shown as plain text: it may quote anything that a user has written. */
const help = (domain: string) => hoverTooltip(async ({ state }, pos) => {
  const text = state.doc.toString();
  const answer = await inquire<{ contents: { value: string } }>(domain, text, 'hover', { position: positionOf(text, pos) }).catch(() => null);
  const textContent = answer?.contents.value.replace(/^```.*\n?/gm, '').trim();
  return textContent ? { pos, create: () => ({ dom: Object.assign(document.createElement('div'), { className: 'help', textContent }) }) } : null;
});

export function reading(label: string, readOnly: boolean): Extension {
  return [
    theme, colours, exact, overtyping, lineNumbers(), highlightActiveLineGutter(), drawSelection(), history(), search({ top: true }), highlightSelectionMatches(),
    EditorView.lineWrapping, EditorState.readOnly.of(readOnly), EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    EditorState.languageData.of(() => [{ commentTokens: { line: '//' } }]),
    keymap.of([...defaultKeymap, ...historyKeymap, ...searchKeymap]),
  ];
}

/** Tab takes a completion, and otherwise leaves the editor as it leaves any field. */
export function assisting(domain: string): Extension {
  return [
    lintGutter(), help(domain), autocompletion({ override: [completions(domain)], icons: false }), EditorView.cursorScrollMargin.of({ x: 5, y: roomBelow - 20 }),
    keymap.of([{ key: 'Tab', run: acceptCompletion }, ...lintKeymap]),
  ];
}

export const watching = (onText: (text: string) => void): Extension => EditorView.updateListener.of((update) => update.docChanged && onText(update.state.doc.toString()));

export function replaceText(view: EditorView, text: string): void {
  const before = view.state.doc.toString();
  let from = 0;
  while (from < before.length && before[from] === text[from]) from++;
  if (text !== before) view.dispatch({ changes: { from, to: before.length, insert: text.slice(from) } });
}

export function reveal(view: EditorView, offset: number): void {
  const anchor = Math.min(offset, view.state.doc.length);
  view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: 'center' }) });
  view.focus();
}
