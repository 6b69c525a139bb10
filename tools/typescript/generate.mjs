// Writes src/wire.ts from the published schema and its fingerprint; with --check it fails if that would change the file.
// The objects of flatc would not do: they hold bytes as arrays of numbers, and its unions do not narrow.
import { readFileSync, writeFileSync } from 'node:fs';

const published = (name) => readFileSync(new URL(`../../generated/session/${name}`, import.meta.url), 'utf8');
const target = new URL('src/wire.ts', import.meta.url);

const primitives = { bool: 'boolean', uint: 'number', ulong: 'bigint', long: 'bigint', string: 'string', '[ubyte]': 'Uint8Array' };
const comments = String.raw`((?:[ ]*///.*\n)*)`;
const camel = (name) => name.replace(/_(.)/g, (_, letter) => letter.toUpperCase());
const doc = (lines, indent = '') => (lines ? `${indent}/** ${lines.replace(/\s*\/\/\/\s*/g, ' ').trim()} */\n` : '');
const quoted = (names) => names.map((name) => `'${name}'`);

// Takes back what the schema has changed for the sake of flatc, so that this library keeps its names and types.
function asReleased(schema) {
  schema = schema.replace(/\w+(: \w+) \(was: "(\w+)"\)/g, '$2$1').replaceAll('(nullable)', '= null');
  for (const [, name, earlier] of schema.matchAll(/table (\w+) \(was: "(\w+)"\)/g)) {
    schema = schema.replace(new RegExp(String.raw`\b${name}\b( \(was: "\w+"\))?`, 'g'), earlier);
  }
  return schema;
}

const declarations = [...asReleased(published('session.fbs')).matchAll(new RegExp(String.raw`${comments}^(enum|union|table) (\w+)(?: : ubyte)? \{((?:\s*///.*|[^}])*)\}`, 'gm'))];
const kinds = new Map(declarations.map(([, , kind, name]) => [name, kind]));

function fieldsOf(table, body) {
  return [...body.matchAll(new RegExp(`${comments} *([^/\\s].*)`, 'g'))].map(([, lines, text]) => {
    const [, name, type, absent, attributes = ''] = /^(\w+): (\w+|\[\w+\])( = null)?(?: \((.*)\))?;$/.exec(text) ?? [];
    const element = type?.replace(/[[\]]/g, '');
    if (!(primitives[type] || element === 'string' || kinds.has(element)) || /\b(id|deprecated|was|nullable)\b/.test(attributes)) {
      throw new Error(`src/frame.ts cannot read this field of ${table}: ${text}`);
    }
    const optional = absent || (kinds.get(type) === 'table' && !attributes.includes('required'));
    const declared = primitives[type] ?? (element === type ? type : `${element}[]`);
    return { declaration: `${doc(lines, '  ')}  ${camel(name)}${optional ? '?' : ''}: ${declared};\n`, layout: `${camel(name)}: '${type}${absent ? '?' : ''}'` };
  });
}

let types = '';
const layouts = { enum: '', union: '', table: '' };
for (const [, lines, kind, name, body] of declarations) {
  types += `\n${doc(lines)}`;
  if (kind === 'table') {
    const fields = fieldsOf(name, body);
    types += fields.length ? `export interface ${name} {\n${fields.map((field) => field.declaration).join('')}}\n` : `export type ${name} = object;\n`;
    layouts.table += `  ${name}: {${fields.map((field) => ` ${field.layout}`).join(',')} },\n`;
    continue;
  }
  const members = body.replace(/\/\/\/.*/g, '').split(',').map((member) => member.trim()).filter(Boolean);
  if (!members.every((member) => /^\w+$/.test(member))) throw new Error(`src/frame.ts cannot read ${name}`);
  const cases = kind === 'enum' ? quoted(members) : members.map((member) => `({ is: '${member}' } & ${member})`);
  types += `export type ${name} =${cases.map((text) => `\n  | ${text}`).join('')};\n`;
  layouts[kind] += `  ${name}: [${quoted(members).join(', ')}],\n`;
}

const text = `// Generated from generated/session by generate.mjs. DO NOT EDIT.

export const fingerprint = '${published('session.fingerprint').trim()}';
${types}
export const enums: Record<string, string[]> = {\n${layouts.enum}};

export const unions: Record<string, string[]> = {\n${layouts.union}};

/** The fields of each table in their order. A scalar with a question mark may be absent. */
export const tables: Record<string, Record<string, string>> = {\n${layouts.table}};
`;
if (!process.argv.includes('--check')) {
  writeFileSync(target, text);
} else if (readFileSync(target, 'utf8') !== text) {
  console.log('tools/typescript/src/wire.ts differs from generated/session: run make generate');
  process.exitCode = 1;
}
