/** Traces as JSON Lines, for every protocol. */

import type { AnyRun, Microseconds, Run } from '../sim';
import { createRaftTraceExporter } from '../trace/export/export-trace';
import { createProtocolTraceExporter } from './export-trace';
import { protocolKitOf } from './kit-registry';

/** Writes the header, and returns a function that exports the trace up to a given time. */
export const createAnyTraceExporter = (run: AnyRun, write: (line: string) => void): ((until: Microseconds) => void) =>
  run.protocol === undefined
    ? createRaftTraceExporter(run as Run, write)
    : createProtocolTraceExporter(protocolKitOf(run), run, write);
