/** A task that tells the reader what to do with a run in the sandbox. */
export interface SandboxTaskPrompt {
  readonly text: string;
  /** The time from which the reader only needs to watch, or null if the reader has to act. */
  readonly playsFrom: number | null;
}
