// node pack.mjs FOLDER VERSION writes the tarball of the package, and adds it to the SHA256SUMS of the folder.
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { appendFileSync, copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

const [folder, version] = [resolve(process.argv[2]), process.argv[3]];
const own = (name) => join(import.meta.dirname, name);
const stage = mkdtempSync(join(tmpdir(), 'nervix-client-'));
try {
  execFileSync(own('node_modules/.bin/tsc'), ['--project', own('.'), '--outDir', join(stage, 'build')], { stdio: 'inherit' });
  const manifest = { ...JSON.parse(readFileSync(own('package.json'), 'utf8')), version, scripts: undefined, devDependencies: undefined };
  writeFileSync(join(stage, 'package.json'), JSON.stringify(manifest, null, 2) + '\n');
  copyFileSync(own('README.md'), join(stage, 'README.md'));
  copyFileSync(own('../../LICENSE'), join(stage, 'LICENSE'));
  const name = execFileSync('npm', ['pack', '--silent', '--pack-destination', folder], { cwd: stage, encoding: 'utf8' }).trim();
  appendFileSync(join(folder, 'SHA256SUMS'), `${createHash('sha256').update(readFileSync(join(folder, name))).digest('hex')}  ${name}\n`);
  console.log(join(process.argv[2], name));
} finally {
  rmSync(stage, { recursive: true });
}
