const paths = {
  search: 'M7 12A5 5 0 107 2a5 5 0 000 10zm3.6-1.4L14 14',
  close: 'M4 4l8 8M12 4l-8 8',
  plus: 'M8 3v10M3 8h10',
  minus: 'M3 8h10',
  fit: 'M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10',
  theme: 'M13.5 9.6A5.8 5.8 0 016.4 2.5a5.8 5.8 0 107.1 7.1z',
  leave: 'M6.5 2.5h-3v11h3M10.5 5l3 3-3 3M13.5 8h-7',
  up: 'M4 10l4-4 4 4',
  down: 'M4 6l4 4 4-4',
  warning: 'M8 2.2l6.3 11.3H1.7zM8 6.5v3M8 11.4v.2',
  check: 'M3 8.5l3.3 3.3L13 4.5',
};

export type IconName = keyof typeof paths;

export function Icon({ name }: { name: IconName }) {
  return <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={paths[name]} /></svg>;
}

export function IconButton({ name, label, onClick }: { name: IconName; label: string; onClick: () => void }) {
  return <button type="button" class="plain square" aria-label={label} title={label} onClick={onClick}><Icon name={name} /></button>;
}

export function Logo() {
  return (
    <svg class="logo" viewBox="0 0 24 24" aria-hidden="true">
      <rect width="24" height="24" rx="6" fill="#2f5fd8" />
      <path d="M7 17V7l10 10V7" fill="none" stroke="#fff" stroke-width="2" stroke-linejoin="round" />
      <circle cx="7" cy="17" r="2.2" fill="#fff" />
      <circle cx="17" cy="7" r="2.2" fill="#fff" />
    </svg>
  );
}
