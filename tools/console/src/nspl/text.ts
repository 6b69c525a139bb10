// What the page must know of NSPL: where its words, strings and statements end. Everything else is the server's to judge.

export type TokenKind = 'comment' | 'string' | 'number' | 'keyword' | 'name' | 'mark' | 'space';

export interface Token {
  kind: TokenKind;
  text: string;
  at: number;
}

const keywords = new Set(KEYWORDS.split(' '));

const lexer = /(\/\/.*|--.*|\/\*[^]*?(?:\*\/|$))|('[^'\n]*'?|"[^"\n]*"?|(\$\w*\$)[^]*?(?:\3|$))|(\d[\w.]*)|(\w+)|(\s+)|[^]/g;

/** Keywords are ordinary words, and fields are often named like one. So only one in capitals counts. */
export function tokens(text: string): Token[] {
  return Array.from(text.matchAll(lexer), ({ 0: whole, 1: comment, 2: string, 4: number, 5: word, 6: space, index }) => ({
    kind: comment ? 'comment' : string ? 'string' : number ? 'number' : word ? (keywords.has(word) ? 'keyword' : 'name') : space ? 'space' : 'mark',
    text: whole,
    at: index,
  }));
}

export interface Statement {
  /** Without the comments before it. */
  text: string;
  at: number;
  /** Its tokens in capitals with one space between them, without strings, comments and the last mark. */
  words: string;
}

export function statements(text: string): Statement[] {
  const found: Statement[] = [];
  let open: Token[] = [];
  const close = (end: number) => {
    const words = open.map((token) => (token.kind === 'string' ? "''" : token.text.toUpperCase())).join(' ');
    if (open.length > 0) found.push({ text: text.slice(open[0].at, end).trimEnd(), at: open[0].at, words });
    open = [];
  };
  for (const token of tokens(text)) {
    if (token.text === ';') close(token.at + 1);
    else if (token.kind !== 'space' && token.kind !== 'comment') open.push(token);
  }
  close(text.length);
  return found;
}

/** It errs on the side of secrets: a mistyped statement holds the password too. */
export function holdsSecret(text: string): boolean {
  return /\b(PASSWORD|CONFIG|USER)\b[^]*['"$]/i.test(text);
}

/** The text as it may stay on the screen. */
export function masked(text: string): string {
  return holdsSecret(text) ? tokens(text).map((token) => (token.kind === 'string' ? "'…'" : token.text)).join('') : text;
}

/** Strings have no escapes, so the quotes must be some that the text lacks. */
export function quoted(text: string): string {
  let mark = /\n/.test(text) ? undefined : ["'", '"'].find((quote) => !text.includes(quote));
  for (let tag = 0; !mark; tag++) if (!text.includes(`$q${tag}`)) mark = `$q${tag}$`;
  return mark + text + mark;
}

/** The server counts in bytes of UTF-8. */
export const bytesOf = (text: string): number => new TextEncoder().encode(text).length;

export const indexOfByte = (text: string, byte: number): number => new TextDecoder().decode(new TextEncoder().encode(text).subarray(0, byte)).length;

/** Reads a line such as `ann password=set tokens=1`. */
export const pairsOf = (line: string): Record<string, string> => Object.fromEntries(Array.from(line.matchAll(/(\w+)=(\S*)/g), ([, name, value]) => [name, value]));

/** A text that was saved with CRLF as it is saved with LF, as `nervix-cli apply` reads it. */
export const unified = (text: string): string => (/^[^\n]*\r\n/.test(text) ? text.replaceAll('\r\n', '\n') : text);
