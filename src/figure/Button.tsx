import type { ReactNode } from 'react';

interface ButtonProps {
  readonly isMain?: boolean;
  /** Sets `aria-disabled`, because a `disabled` button would lose focus. */
  readonly isOff?: boolean;
  /** Names a button that shows only an icon. */
  readonly label?: string;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

export function Button({ isMain, isOff, label, onClick, children }: ButtonProps) {
  return (
    <button
      type="button"
      part="button"
      className={isMain ? 'is-main' : undefined}
      aria-label={label}
      title={label}
      aria-disabled={isOff || undefined}
      onClick={isOff ? undefined : onClick}
    >
      {children}
    </button>
  );
}
