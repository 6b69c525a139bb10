// Reads the answer of SHOW RELAY … MATERIALIZED STATE. JSON.parse would round large integers, so values stay the text that the server wrote.

export interface KeptRow {
  /** The key as JSON; empty without branches. */
  branch: string;
  /** The JSON of each field that is not null. */
  values: Map<string, string>;
}

const tokens = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]/g;

export const isRow = (line: string): boolean => line.startsWith('key=') || line.startsWith('{');

export function keptRowOf(line: string): KeptRow {
  const objects: { text: string; values: Map<string, string> }[] = [];
  let [depth, begin, name, from, values] = [0, 0, '', 0, new Map<string, string>()];
  for (const { 0: token, index } of line.matchAll(tokens)) {
    if (depth === 1 && name && (token === ',' || token === '}')) {
      values.set(JSON.parse(name), line.slice(from, index));
      name = '';
    }
    if (depth === 1 && token === ':') from = index + 1;
    else if (depth === 1 && token[0] === '"') name ||= token;
    else if ('{['.includes(token) && depth++ === 0) [begin, values] = [index, new Map()];
    else if ('}]'.includes(token) && --depth === 0) objects.push({ text: line.slice(begin, index + 1), values });
  }
  return { branch: objects.length > 1 ? objects[0].text : '', values: objects.at(-1)!.values };
}
