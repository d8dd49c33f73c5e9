/** Which runs can be told in steps. It's a separate module, so that a page can ask without loading the converter. */
import type { AnyRun } from '../../engine/sim';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';

export const whyNoSteps = ({ protocol, config }: AnyRun) =>
  protocol !== undefined ? 'protocol' : (config.groups ?? 1) > 1 ? 'groups' : null;

export const canBecomeFigure = (trace: Trace): boolean => !isImportedRecording(trace) && whyNoSteps(trace.run) === null;
