/** Formats an error like "cannot read run.json: no such file or directory". `path` defaults to the one in the error. */
export function fileErrorMessage(error: unknown, path?: string, verb: 'read' | 'write' = 'read'): string {
  const named = error instanceof Error && 'path' in error ? String(error.path) : 'the file';
  return `cannot ${verb} ${path ?? named}: ${firstSentenceOfError(error).replace(/^E[A-Z]+: ([^,]*),.*$/, '$1')}`;
}

export function firstSentenceOfError(error: unknown): string {
  const text = error instanceof Error ? error.message : String(error);
  return text.split('\n')[0].replace(/\. .*$/, '');
}
