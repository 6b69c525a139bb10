// Makes build/wire from the published schema.
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';

rmSync('build', { recursive: true, force: true });
execFileSync('flatc', ['--ts', '--gen-object-api', '-o', 'build/wire', '../../../generated/session/session.fbs'], { stdio: 'inherit' });

// The code of an older flatc runs with the pinned library, but does not fit all of its type declarations.
const directory = 'build/wire/nervix/session';
for (const name of readdirSync(directory)) {
  writeFileSync(`${directory}/${name}`, '// @ts-nocheck\n' + readFileSync(`${directory}/${name}`, 'utf8'));
}
