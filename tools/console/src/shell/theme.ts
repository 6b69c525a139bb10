import { effect, signal } from '@preact/signals';

const key = 'nervix.theme';

/** Light or dark; empty follows the system. */
const theme = signal(localStorage.getItem(key) ?? '');

effect(() => {
  document.documentElement.dataset.theme = theme.value;
});

/** A choice that agrees with the system follows it from then on. */
export function switchTheme(): void {
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  const next = (theme.value || system) === 'dark' ? 'light' : 'dark';
  theme.value = next === system ? '' : next;
  localStorage.setItem(key, theme.value);
}
