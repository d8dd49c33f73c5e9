import { PROOF } from '../../content/proof';
import type { Microseconds } from '../../engine/sim';
import { wonElection } from '../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../engine/trace/frame-at';
import { leadersOf } from '../../engine/trace/reach';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import { entryAtIndex } from '../../picture/logs/log-lookup';
import type { Step } from '../../steps/step';
import { traceOfStep } from '../../steps/step-stage';

/** The leaders up to a time that have the proof's entry, in order of their terms. */
export function leadersWithEntry(step: Step, time: Microseconds): { name: string; term: number }[] {
  const trace = traceOfStep(step);
  const { servers } = frameAt(trace, time);
  const elected = transitionsBetween(trace, 0, time).flatMap((one) =>
    wonElection(one) ? leadersOf(frameAt(trace, one.at)).filter(({ id }) => id === one.server) : [],
  );
  return [...leadersOf(frameAt(trace, 0)), ...elected]
    .filter(({ id }) => entryAtIndex(servers[id - 1].log, PROOF.entry.index)?.term === PROOF.entry.term)
    .map(({ name, term }) => ({ name, term }));
}
