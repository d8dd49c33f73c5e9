import type { ReactNode } from 'react';

interface FoldProps {
  readonly label: string;
  readonly open?: boolean;
  readonly children: ReactNode;
}

/** The part of a panel that most readers don't need. */
export function Fold({ label, open, children }: FoldProps) {
  return (
    <details className="fold" open={open}>
      <summary>{label}</summary>
      <div className="panel-stack">{children}</div>
    </details>
  );
}
