// Reads the traffic of all domains while their list is seen.
import { useEffect, useState } from 'preact/hooks';
import type { Traffic } from '../generated/documents';
import { readDocument } from '../live/link';
import { Rates, type Reading } from '../live/rates';
import { lacks } from '../live/rights';
import { domains } from '../live/watch';

export interface Answer {
  reading?: Reading;
  error?: unknown;
}

const periodMillis = 2000;
/** A node that does not answer holds each question for a second, so they do not go one by one. */
const together = 5;

export function useReadings(): Map<string, Answer> {
  const [answers, setAnswers] = useState(new Map<string, Answer>());
  useEffect(() => {
    let over = false;
    let timer: number | undefined;
    const rates = new Map<string, Rates>();
    const ask = async (name: string): Promise<[string, Answer]> => {
      if (!rates.has(name)) rates.set(name, new Rates(0));
      return [name, await readDocument<Traffic>('SHOW TRAFFIC', name).then((traffic) => ({ reading: rates.get(name)!.take(traffic) }), (error: unknown) => ({ error }))];
    };
    // A rate needs two readings, so the second comes sooner.
    const round = async (rest: number) => {
      // Each denied request is a line of the audit log, so none is made.
      const names = document.hidden ? [] : (domains.peek() ?? []).map(({ name }) => name).filter((name) => !lacks('READ', name));
      for (let at = 0; at < names.length; at += together) {
        const fresh = await Promise.all(names.slice(at, at + together).map(ask));
        if (over) return;
        setAnswers((known) => new Map([...known, ...fresh]));
      }
      timer = setTimeout(() => void round(periodMillis), rest);
    };
    void round(periodMillis / 2);
    return () => {
      over = true;
      clearTimeout(timer);
    };
  }, []);
  return answers;
}
