/** Matches responses to their requests. */
import { type JsonLine, stringField, type ViolationReporter } from './trace-line-fields';
import type { TracedServer } from './traced-server';

/** The responses that may leave out the `re` field, which holds the request's ID. */
const WITHOUT_RE = ['PreVoteResponse', 'InstallSnapshotResponse'];

/** The request that a response answers. It must be the one that's being handled, and can only be answered once. */
export function requestOfResponse(
  server: TracedServer,
  message: JsonLine,
  type: string,
  report: ViolationReporter,
): JsonLine | null {
  const { input, id } = server;
  const request = input?.message ?? null;
  const named = message.re !== undefined || !WITHOUT_RE.includes(stringField(message, 'type'));
  if (
    input === null ||
    request === null ||
    stringField(request, 'type') !== type ||
    (named && request.id !== message.re)
  ) {
    report('reply', `${id} answers message ${String(message.re)}, which it is not handling`);
    return null;
  }
  if (stringField(request, 'from') !== stringField(message, 'to'))
    report('reply', `${id} answers another server than the one that asked`);
  if (input.answered) report('reply', `${id} answers message ${String(message.re)} twice`);
  input.answered = true;
  return request;
}
