/** A tour is the file `ID.LANGUAGE.raft` in this folder. Its title in lists is in `stories/contents.ts`. */
export interface Tour {
  readonly id: string;
  /** Its last step also leads to "Raft on one page". */
  readonly offersSummary?: true;
}

/** In the order in which they are read. */
export const TOURS: readonly Tour[] = [{ id: 'tour' }, { id: 'tour-2', offersSummary: true }, { id: 'tour-3' }];

export const isTour = (id: string | null): boolean => TOURS.some((tour) => tour.id === id);
