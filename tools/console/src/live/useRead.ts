import { useEffect, useState } from 'preact/hooks';
import { commands } from './link';

interface Reading<T> {
  value?: T;
  error?: unknown;
}

/** Reads when the key changes, after each command, and every few seconds while the page is seen. */
export function useRead<T>(key: string, load: () => Promise<T>, millis = 5000): Reading<T> {
  const [reading, setReading] = useState<Reading<T> & { key?: string }>({});
  useEffect(() => {
    let over = false;
    let timer: number | undefined;
    const run = async () => {
      const fresh = document.hidden ? undefined : await load().then((value) => ({ value }), (error: unknown) => ({ error }));
      if (over) return;
      if (fresh) setReading({ key, ...fresh });
      timer = setTimeout(run, millis);
    };
    void run();
    return () => {
      over = true;
      clearTimeout(timer);
    };
  }, [key, commands.value]);
  return reading.key === key ? reading : {};
}
