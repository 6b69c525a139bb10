import { type Answer, resultOf } from './commands.js';
import type { Session } from './session.js';
import type * as wire from './wire.js';

const partBytes = 1 << 20;

/** Lists files in the order of the server: segment by segment, by their bytes. */
export function listFiles(contents: Record<string, Uint8Array>): Promise<wire.UploadFile[]> {
  const key = (path: string) => String.fromCharCode(...new TextEncoder().encode(path.replaceAll('/', '\0')));
  return Promise.all(Object.keys(contents).sort((a, b) => (key(a) < key(b) ? -1 : 1)).map(async (path) => ({
    path,
    size: BigInt(contents[path].length),
    sha256: new Uint8Array(await crypto.subtle.digest('SHA-256', contents[path] as BufferSource)),
  })));
}

/** Tries an upload once. */
export async function upload(session: Session, begin: wire.BeginUpload, contents: Record<string, Uint8Array>, signal: AbortSignal): Promise<Answer> {
  const begun = await resultOf(session, { is: 'BeginUpload', ...begin }, signal);
  if (!begun.wantsContent) return begun;
  const size = Math.min(partBytes, Number(session.welcome.limits.frameBytes) >> 1);
  for (const { path } of begin.files) {
    for (let at = 0; at < contents[path].length; at += size) {
      const sent = await resultOf(session, { is: 'UploadPart', bytes: contents[path].subarray(at, at + size) }, signal);
      if (sent.disposition !== 'Completed') return sent;
    }
  }
  return resultOf(session, { is: 'EndUpload' }, signal);
}
