// The lag of a source, and the rows that a domain has dropped.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { apply, button, confirm, says, scratch, startSink, visit } from './support.mjs';

test('a source shows its lag, and dropped rows stay until they are dismissed', async (t) => {
  const sink = await startSink(t);
  sink.stall();
  for (const name of ['a', 'b']) writeFileSync(join(scratch, `${name}.jsonl`), '{"n":1}\n{"n":"many"}\n');
  await apply(`CREATE DOMAIN lake;
    CREATE CLIENT disk TYPE FOLDER CONFIG {'path' = '${scratch}'};
    CREATE CLIENT db TYPE HTTP CONFIG {'endpoint' = '${sink.url}'};
    CREATE INGESTOR sales FROM FILES ON FOLDER disk LOCATION '' MATCH '*.jsonl' DECODE JSON (n I64) INTO rows;
    CREATE EMITTER out FROM rows TO HTTP db METHOD 'POST' PATH '/' ENCODE JSON;
    START;`);
  const page = await visit(t, 'graph?domain=lake&part=ingestor.sales');
  await says(page.getByRole('complementary'), /Lag\s+2 files.*Dropped\s+2 rows/s);
  sink.resume();
  await says(page.getByRole('complementary'), /Lag\s+0 files\s+Files\s+2 read, finished/);

  const line = (await visit(t, 'domains')).getByRole('table', { name: 'Domains' }).locator('tbody tr');
  await says(line, /^lake\s+dropped rows\s.*sales has dropped 2 rows/s);
  await button(page, 'Dismiss').click();
  await confirm(page, /RESET DROPPED ROWS/, 'Dismiss');
  await says(line, /^lake\s+healthy/);
});
