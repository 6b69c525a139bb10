// The language server of the reading session. It has one document, so each question brings its text.
import { link } from '../live/link';

export interface Position {
  line: number;
  character: number;
}

export interface Range {
  start: Position;
  end: Position;
}

export interface Diagnostic {
  range: Range;
  /** 1 is an error. */
  severity: number;
  message: string;
}

const textDocument = { uri: 'file:///domain.nspl' };

/** What the server has been told in one session. */
let told: { session: string; domain?: string; text?: string; diagnostics: Diagnostic[] } | undefined;
let serial = 0;
let queue: Promise<unknown> = Promise.resolve();

async function send(domain: string, method: string, params: object, request: boolean): Promise<unknown> {
  const message = JSON.stringify({ jsonrpc: '2.0', id: request ? ++serial : undefined, method, params });
  const answers = (await link.peek()!.reader.edit(message, { domain })).map((text) => JSON.parse(text));
  for (const answer of answers) if (told && answer.method === 'textDocument/publishDiagnostics') told.diagnostics = answer.params.diagnostics;
  const response = answers.find((answer) => answer.id === serial);
  if (response?.error) throw new Error(response.error.message);
  return response?.result;
}

/** Runs work while the server has the text. A reconnect makes it forget, and then the work is done again. */
function withText<T>(domain: string, text: string, work: () => Promise<T> | T): Promise<T> {
  const present = () => link.peek()!.reader.welcome.session;
  const attempt = async () => {
    if (told?.session !== present()) {
      await send(domain, 'initialize', { capabilities: {} }, true);
      told = { session: present(), diagnostics: [] };
    }
    if (told.domain !== domain || told.text !== text) {
      told.text = undefined;
      await send(domain, 'textDocument/didOpen', { textDocument: { ...textDocument, languageId: 'nspl', version: ++serial, text } }, false);
      Object.assign(told, { domain, text });
    }
    return work();
  };
  const done = queue.then(async () => {
    const [first] = await Promise.allSettled([attempt()]);
    if (told && told.session !== present()) return attempt();
    if (first.status === 'rejected') throw first.reason;
    return first.value;
  });
  queue = done.catch(() => {});
  return done;
}

export function diagnose(domain: string, text: string): Promise<Diagnostic[]> {
  return withText(domain, text, () => told!.diagnostics);
}

export function inquire<T>(domain: string, text: string, method: string, params: object): Promise<T | null> {
  return withText(domain, text, () => send(domain, `textDocument/${method}`, { textDocument, ...params }, true) as Promise<T | null>);
}

const lineEnd = /\r\n?|\n/g;

export function positionOf(text: string, offset: number): Position {
  const lines = text.slice(0, offset).split(lineEnd);
  return { line: lines.length - 1, character: lines.at(-1)!.length };
}

/** Returns a function that finds positions in a text. */
export function offsets(text: string): (position: Position) => number {
  const starts = [0, ...Array.from(text.matchAll(lineEnd), ({ index, 0: end }) => index + end.length)];
  return ({ line, character }) => Math.min(text.length, (starts[line] ?? text.length) + character);
}

/** The text as `nervix-cli fmt` writes it. One with a mistake of syntax stays as it is. */
export async function laidOut(domain: string, text: string): Promise<string> {
  const edits = await inquire<{ range: Range; newText: string }[]>(domain, text, 'formatting', { options: { tabSize: 2, insertSpaces: true } });
  const offset = offsets(text);
  return (edits ?? []).reduceRight((result, { range, newText }) => result.slice(0, offset(range.start)) + newText + result.slice(offset(range.end)), text);
}
