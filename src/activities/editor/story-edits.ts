/** A new text, and a line of the step to select in it. */
export interface StoryEdit {
  readonly text: string;
  readonly line: number;
}
