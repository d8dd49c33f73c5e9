/** What to do with a run in the sandbox. */
export interface SandboxTaskPrompt {
  readonly text: string;
  /** From this instant on the reader only watches; null if the reader has to act. */
  readonly playsFrom: number | null;
}
