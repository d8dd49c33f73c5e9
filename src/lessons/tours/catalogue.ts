/** A tour is the file `ID.LANGUAGE.raft` in this folder. Its title in lists is in `stories/contents.ts`. */
export interface Tour {
  readonly id: string;
  readonly steps: number;
  /** How many of them ask the reader to decide. */
  readonly turns: number;
  /** The step that stands for it in a link's preview. */
  readonly thumbnailCue: string;
  /** Its last step also leads to "Raft on one page". */
  readonly offersSummary?: true;
}

/** In the order in which they are read. */
export const TOURS: readonly Tour[] = [
  { id: 'tour', steps: 66, turns: 1, thumbnailCue: 'committed' },
  { id: 'tour-2', steps: 101, turns: 7, thumbnailCue: 'repair', offersSummary: true },
  { id: 'tour-3', steps: 76, turns: 5, thumbnailCue: 'read' },
];

export const isTour = (id: string | null): boolean => TOURS.some((tour) => tour.id === id);
