/** Builds sequence diagrams for tests. */
import { runInText } from '../../cli/trace';
import { loadAllProtocols } from '../../engine/protocols/kit-registry';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { planSequence, sequenceAt } from '../../picture/sequence/build-sequence';
import { SequenceReader } from '../../picture/sequence/sequence-reader';
import { en } from '../wording';

await loadAllProtocols();

export const diagramOf = (trace: Trace, until: number, isOpen = false, texts = en.diagram) =>
  sequenceAt(
    planSequence(new SequenceReader(trace, texts), until, () => isOpen),
    until,
  );

/** The diagram of a link or a scenario, up to its time. */
export function diagramOfLink(text: string, texts = en.diagram) {
  const read = runInText(text);
  if (!read.ok) throw new Error(read.error);
  const trace = createTrace(read.value.run);
  return { trace, sequence: diagramOf(trace, read.value.time ?? 0, false, texts) };
}
