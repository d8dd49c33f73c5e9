const KEYS: Readonly<Record<string, string>> = {
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
};

/** Names a shortcut's keys as they're printed. The space bar has no label, so each language names it. */
export function keyCapText(key: string, space: string): string {
  const nameOf = (part: string) => KEYS[part] ?? (part.length === 1 ? part.toUpperCase() : part);
  return (key === '+' ? [key] : key.split('+')).map((part) => (part === ' ' ? space : nameOf(part))).join(' + ');
}
