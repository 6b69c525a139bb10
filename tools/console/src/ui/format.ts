// Figures for people. Values of rows never pass through here: they stay exact.

/** Three digits at most, so it is within half a percent from 1 on. */
export function short(value: number): string {
  if (value > 0 && value < 0.01) return '<0.01';
  const rounded = Number(value.toPrecision(value < 1 ? 2 : 3));
  const step = Math.min(4, Math.max(0, Math.floor(Math.log10(rounded || 1) / 3)));
  return Number((rounded / 1000 ** step).toPrecision(3)) + ['', 'k', 'M', 'G', 'T'][step];
}

export const perSecond = (value: number | undefined): string => (value === undefined ? '–' : `${short(value)}/s`);

export const whole = (value: number): string => value.toLocaleString('en-US');

export const percent = (share: number): string => `${Math.round(share * 100)} %`;

export const counted = (count: number, noun: string): string => `${whole(count)} ${noun}${count === 1 ? '' : 's'}`;

export function size(bytes: number): string {
  const step = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  const value = bytes / 1024 ** step;
  return `${value.toFixed(step > 0 && value < 10 ? 1 : 0)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][step]}`;
}

export function span(millis: number): string {
  if (millis < 1000) return `${Math.round(millis)} ms`;
  const seconds = Math.round(millis / 1000);
  return seconds < 120 ? `${seconds} s` : seconds < 7200 ? `${Math.round(seconds / 60)} min` : seconds < 172_800 ? `${Math.round(seconds / 3600)} h` : `${whole(Math.round(seconds / 86_400))} days`;
}

/** The local time, with its date unless that is today. */
export function clock(time: string | number): string {
  const date = new Date(time);
  const day = date.toLocaleDateString('sv');
  return `${day === new Date().toLocaleDateString('sv') ? '' : `${day} `}${date.toLocaleTimeString('sv')}`;
}

export const cut = (text: string, most: number): string => (text.length > most ? `${text.slice(0, most - 1).toWellFormed()}…` : text);

/** A time of the rows, which are dated in UTC. */
export const instant = (millis: number): string => `${new Date(millis).toISOString().slice(0, 19).replace('T', ' ')} UTC`;

const escapes: Record<string, string> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Writes control and direction characters as escapes, so that a value cannot hide or reorder what follows it. */
export function visible(text: string, keepLines = false): string {
  return text.replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu, (mark) =>
    (keepLines && (mark === '\n' || mark === '\t') ? mark : (escapes[mark] ?? `\\u${mark.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`)));
}

export const sentence = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
