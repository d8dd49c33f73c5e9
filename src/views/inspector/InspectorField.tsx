import type { ReactNode } from 'react';

interface InspectorFieldProps {
  readonly name: string;
  /** Whether the field takes up a whole row and wraps. */
  readonly isWide?: boolean;
  readonly children: ReactNode;
}

/** A name and its value in a description list. */
export function InspectorField({ name, isWide, children }: InspectorFieldProps) {
  return (
    <div className={isWide ? 'fact fact--wide' : 'fact'}>
      {/* The paper's names, such as votedFor, are code and must not be translated. */}
      <dt translate={/[a-z][A-Z]/.test(name) ? 'no' : undefined}>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
