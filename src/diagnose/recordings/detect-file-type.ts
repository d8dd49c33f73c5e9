/** How much is inspected to detect the type of a file (in bytes) or of a text (in characters). */
export const FILE_SNIFF_LENGTH = 200_000;

const TRACE = /^\s*\{[^\n]{0,400}?"(?:v"\s*:\s*"raft-trace|kind"\s*:\s*")/;

/** @param head the start of the text */
export const looksLikeRecording = (head: string): boolean => TRACE.test(head);

/** Removes Markdown code fences, which surround files and logs that were copied from a chat. */
export const stripCodeFences = (text: string): string =>
  text.includes('```') ? text.replace(/```(?:[a-z]+(?=\s*\n))?/g, '') : text;
