import { commanding, link, read } from '../live/link';
import { useRead } from '../live/useRead';
import { pairsOf, quoted, statements } from '../nspl/text';
import { AskButton, type Question } from '../shell/Ask';
import { Empty } from '../ui/controls';
import { clock, size, whole } from '../ui/format';
import { Problem } from '../ui/Problem';

interface Resource {
  name: string;
  /** The newest first. */
  versions: Record<string, string>[];
  users: { model: string; version: string }[];
}

async function load(domain: string): Promise<Resource[]> {
  const script = statements((await read('SHOW CREATE DOMAIN;', domain)).lines.join('\n')).map(({ words }) => words);
  const resources: Resource[] = [];
  for (const name of script.flatMap((words) => /^CREATE RESOURCE (\w+)$/.exec(words)?.[1] ?? [])) {
    const { lines } = await read(`DESCRIBE RESOURCE ${name};`, domain);
    const use = new RegExp(`^CREATE (?:ATTACHED |DETACHED )?(HASH MAP|WASM PROCESSOR|SIGNALING PROTOCOL|\\w+) (\\w+) .*?\\b(?:RESOURCE|TLS|MOUNT) ${name} VERSION (\\d+)`);
    const users = script.flatMap((words) => {
      const [, kind, model, version] = use.exec(words) ?? [];
      return kind ? [{ model: `${kind} ${model.toLowerCase()}`, version }] : [];
    });
    resources.push({ name: name.toLowerCase(), versions: lines.filter((line) => line.startsWith('- version=')).map(pairsOf).reverse(), users });
  }
  return resources;
}

async function upload(domain: string, resource: string, files: File[]) {
  if (!isSecureContext) throw new Error('A browser computes checksums only on https and on localhost. Use TLS, or nervix-cli.');
  const contents = await Promise.all(files.map(async (file) => [file.webkitRelativePath.replace(/^[^/]*\//, ''), new Uint8Array(await file.arrayBuffer())] as const));
  return commanding(() => link.peek()!.commander.upload(resource, Object.fromEntries(contents), { domain }));
}

export function Resources({ domain }: { domain: string }) {
  const { value, error } = useRead(domain, () => load(domain), 10_000);
  const change = { domain, needs: ['CHANGE', domain] } satisfies Partial<Question>;
  const create: Question = {
    ...change, title: 'New resource', verb: 'Create', fields: [{ name: 'resource', label: 'Name' }], statement: ({ resource }) => `CREATE RESOURCE ${resource || '…'};`,
  };
  const uploading = ({ name }: Resource): Question => ({
    ...change, title: `Upload a version of ${name}`, verb: 'Upload', explanation: 'Models that use the resource keep their version until you rebind them.',
    fields: [{ name: 'folder', label: 'Folder', type: 'folder' }],
    statement: ({ folder }) => `UPLOAD RESOURCE ${name} VERSION ${quoted(folder || '…')};`, send: (files) => upload(domain, name, files),
  });
  const rebind = ({ name, versions }: Resource): Question => ({
    ...change, title: `Rebind ${name}`, verb: 'Rebind', explanation: 'Everything that uses the resource gets this version. That may pause the domain.',
    fields: [{ name: 'version', label: 'Version', options: versions.map(({ version }) => version) }],
    statement: ({ version }) => `REBIND RESOURCE ${name} TO VERSION ${version};`,
  });
  const drop = ({ name }: Resource): Question => ({
    ...change, title: `Drop the resource ${name}`, verb: 'Drop', danger: true, explanation: 'The files of all its versions are removed.', statement: () => `DROP RESOURCE ${name};`,
  });
  return (
    <div class="sheet">
      <div class="heading"><h1>Resources of {domain}</h1><AskButton question={create} kind="primary">New resource…</AskButton></div>
      {error !== undefined && <Problem error={error} />}
      {value?.length === 0 && <div class="card"><Empty title="No resources"><p>A resource is a folder with versions. It can hold an ONNX model, a WASM module, a lookup table or certificates.</p></Empty></div>}
      {value?.map((resource) => (
        <section key={resource.name} class="card" aria-label={resource.name}>
          <div class="heading">
            <h2 class="mono">{resource.name}</h2>
            <AskButton question={uploading(resource)}>Upload folder…</AskButton>
            {resource.users.length > 0 ? <AskButton question={rebind(resource)}>Rebind…</AskButton> : <AskButton question={drop(resource)}>Drop…</AskButton>}
          </div>
          {resource.versions.length === 0 ? <p class="quiet inset">This resource has no version yet.</p> : (
            <table class="even">
              <thead><tr><th>Version</th><th class="number">Files</th><th class="number">Size</th><th>Uploaded</th><th>Checksum</th><th class="double">Used by</th></tr></thead>
              <tbody>
                {resource.versions.map((facts) => (
                  <tr>
                    <th scope="row">v{facts.version}</th>
                    <td class="number">{whole(Number(facts.file_count))}</td>
                    <td class="number">{size(Number(facts.total_bytes))}</td>
                    <td>{clock(facts.created_at)}</td>
                    <td class="mono quiet" title={facts.root_checksum}>{facts.root_checksum.slice(0, 12)}</td>
                    <td class="chips">{resource.users.filter(({ version }) => version === facts.version).map(({ model }) => <span class="badge">{model}</span>)}</td>
                  </tr>
                ))}
              </tbody>
            </table>
          )}
        </section>
      ))}
    </div>
  );
}
