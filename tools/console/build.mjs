// Writes generated/console/files from src, or the folder that the argument names. The same sources give the same bytes.
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { build } from 'esbuild';

const here = import.meta.dirname;
const target = resolve(process.argv[2] ?? join(here, '../../generated/console/files'));
const read = (path) => readFileSync(join(here, path), 'utf8');
const files = new Map();

function asset(name, extension, content) {
  const path = `assets/${name}-${createHash('sha256').update(content).digest('hex').slice(0, 8).toUpperCase()}.${extension}`;
  files.set(path, content);
  return path;
}

const lists = read('../../spec/nspl/keywords.yaml').matchAll(/^(?:keywords|added): \[([^\]]*)\]/gm);
const keywords = [...lists].flatMap(([, list]) => list.match(/\w+/g));

const { outputFiles, metafile } = await build({
  absWorkingDir: here,
  entryPoints: ['src/main.tsx', 'src/style.css'],
  outdir: 'assets',
  entryNames: '[name]-[hash]',
  bundle: true, splitting: true, format: 'esm', target: 'es2022', minify: true, lineLimit: 500, legalComments: 'none', write: false, metafile: true,
  // The library's own packages may be installed or not, and must not make a difference.
  alias: { flatbuffers: 'flatbuffers', '@uwdata/flechette': '@uwdata/flechette' },
  define: {
    KEYWORDS: JSON.stringify([...keywords, 'CASE', 'WHEN', 'THEN', 'ELSE', 'END'].join(' ')),
    // Its licence asks that it stays a file of its own, unchanged.
    LAYOUT_WORKER: JSON.stringify(asset('elk-worker', 'js', read('node_modules/elkjs/lib/elk-worker.min.js'))),
  },
});
for (const file of outputFiles) files.set(`assets/${basename(file.path)}`, file.text);

const output = (entry) => Object.keys(metafile.outputs).find((path) => metafile.outputs[path].entryPoint === entry);
const places = { script: output('src/main.tsx'), style: output('src/style.css'), icon: asset('icon', 'svg', read('src/icon.svg')) };
files.set('index.html', read('src/index.html').replace(/\{(\w+)\}/g, (_, name) => places[name]));

const bundled = Object.values(metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs));
const packages = new Set(['node_modules/elkjs', ...bundled.flatMap((path) => /^node_modules\/(@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? [])]);
files.set('licenses.txt', ['The web console of Nervix holds these libraries.\n', ...[...packages].sort().map((folder) => {
  const { name, version, license, repository } = JSON.parse(read(`${folder}/package.json`));
  const text = readdirSync(join(here, folder)).find((file) => /^licen[cs]e/i.test(file));
  if (!text) throw new Error(`${name} has no licence file`);
  return `${'='.repeat(80)}\n${name} ${version}, ${license}\nSource: ${repository?.url ?? repository}\n\n${read(`${folder}/${text}`).replaceAll('\r', '').trim()}\n`;
})].join('\n'));

rmSync(join(target, 'assets'), { recursive: true, force: true });
for (const [path, content] of files) {
  mkdirSync(dirname(join(target, path)), { recursive: true });
  writeFileSync(join(target, path), content);
}
