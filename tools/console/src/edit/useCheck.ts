// What the server says of a draft, a moment after the last key.
import { NervixError } from 'nervix-client';
import { useEffect, useState } from 'preact/hooks';
import type { Plan } from '../generated/documents';
import { link, passes } from '../live/link';
import { graph } from '../live/watch';
import { indexOfByte } from '../nspl/text';
import { messageOf } from '../ui/Problem';
import { diagnose, offsets } from './language';

export interface Finding {
  from: number;
  to: number;
  severity: 'error' | 'warning';
  message: string;
}

export interface Check {
  /** The text that the findings are about. */
  text?: string;
  findings: Finding[];
  /** That of the last text without an error. */
  planned?: { text: string; plan: Plan };
}

const quietMillis = 300;
const retryMillis = 1000;

export async function planOf(domain: string, text: string): Promise<Plan> {
  return JSON.parse((await link.peek()!.reader.plan(text, { domain })).document) as Plan;
}

export function useCheck(domain: string, text: string, base: string): Check {
  const [check, setCheck] = useState<Check>({ findings: [] });
  useEffect(() => {
    let wanted = true;
    const placed = (severity: Finding['severity'], start: number, end: number, message: string, hint?: string): Finding =>
      ({ from: indexOfByte(text, start), to: indexOfByte(text, end), severity, message: hint ? `${message}\n${hint}` : message });
    const run = async () => {
      let findings: Finding[] = [];
      let plan: Plan | undefined;
      try {
        const offset = offsets(text);
        findings = (await diagnose(domain, text)).map(({ range, severity, message }) =>
          ({ from: offset(range.start), to: offset(range.end), severity: severity === 1 ? 'error' : 'warning', message }));
        if (wanted && !findings.some(({ severity }) => severity === 'error')) plan = await planOf(domain, text);
        const further = plan?.warnings.filter(({ message }) => !findings.some((known) => known.message.includes(message))) ?? [];
        findings.push(...further.map(({ span, message, hint }) => placed('warning', span.start, span.end, message, hint)));
      } catch (error) {
        if (wanted && passes(error)) timer = setTimeout(run, retryMillis); // The text is not at fault.
        const failures = error instanceof NervixError ? error.result?.failures : undefined;
        findings.push(...(failures?.map(({ spanStart, spanEnd, message, hint }) => placed('error', spanStart, spanEnd, message, hint)) ?? [placed('error', 0, 0, messageOf(error))]));
      }
      if (wanted) setCheck(({ planned }) => ({ text, findings, planned: plan ? { text, plan } : planned }));
    };
    let timer = setTimeout(run, check.text === undefined ? 0 : quietMillis);
    return () => {
      wanted = false;
      clearTimeout(timer);
    };
  }, [text, base, graph.value?.status]); // A START in the text is a change only while the domain is stopped.
  return check;
}
