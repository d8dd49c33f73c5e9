import type { MouseEvent } from 'react';

/** Ignores the second click of a double click, which would undo the first or hit another server. */
export const onSingleClick =
  (work: () => void) =>
  ({ detail }: MouseEvent): void => {
    if (detail < 2) work();
  };
