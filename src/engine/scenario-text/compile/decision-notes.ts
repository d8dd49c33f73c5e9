/**
 * Warns about misplaced lines such as `S2 refuses the vote`. They override the server's next decision, but authors
 * often use them to describe what just happened.
 */
import type { DecisionId } from '../../raft';
import { MILLISECOND, type Microseconds, type Run, simulateRaftRun } from '../../sim';
import type { Instruction, InstructionOf, NumberedInstruction, ReadingNote } from '../scenario-types';
import type { RunRecorder } from './run-recorder';

const SENDS_ENTRIES = ['request', 'retry', 'heartbeats', 'copy'] as const;

/** The instructions that typically trigger a kind of decision. */
const OCCASIONS: Partial<Record<DecisionId, readonly Instruction['type'][]>> = {
  grantVote: ['timeout', 'askVote', 'elect'],
  acceptEntries: SENDS_ENTRIES,
  keepEntries: SENDS_ENTRIES,
  commitEntries: SENDS_ENTRIES,
};

/** Long enough for the messages that are in flight at the end of a scene to arrive. */
const AFTER_THE_END = 100 * MILLISECOND;

interface Dictated {
  readonly line: number;
  readonly decision: InstructionOf<'decide'>['decision'];
  readonly server: string;
  /** Whether the override comes after the exchange that it was probably meant for has already finished. */
  readonly isLate: boolean;
  isReplaced: boolean;
}

export class DecisionNotes {
  private readonly recorder: RunRecorder;
  private readonly names: readonly string[];
  private readonly dictated: Dictated[] = [];
  /** The type of the latest line, in any step, other than decisions and lines that only continue an exchange. */
  private previous: Instruction['type'] | null = null;

  constructor(recorder: RunRecorder, names: readonly string[]) {
    this.recorder = recorder;
    this.names = names;
  }

  /** Runs `lines[i]`, and records it if it overrides a decision. */
  watch(lines: readonly NumberedInstruction[], i: number, carryOut: () => void): void {
    const { line, instruction } = lines[i];
    const { cluster, isQuiet } = this.recorder;
    const before = cluster.decided ?? [];
    carryOut();
    if (instruction.type !== 'decide') {
      // These lines only finish the exchange that an earlier line started.
      const continues =
        instruction.type === 'goOn' || instruction.type === 'link' || instruction.type.startsWith('wait');
      if (isQuiet || !continues) this.previous = instruction.type;
      return;
    }
    const { decision } = instruction;
    const id = cluster.decided?.find((one) => one.decision === decision)?.server ?? 0;
    const replaced = before.find((one) => one.server === id && one.decision.type === decision.type)?.decision;
    for (const one of this.dictated) one.isReplaced ||= one.decision === replaced;
    const isOccasion = (type: Instruction['type']) => OCCASIONS[decision.type]?.includes(type) === true;
    // A decision that opens a step is meant for the rest of that step, if anything there could call for it.
    const looksAhead =
      lines.slice(0, i).every((one) => one.instruction.type === 'decide') &&
      lines
        .slice(i)
        .some(({ instruction: { type } }) => isOccasion(type) || /^(?:wait|goOn|link|transfer|timeout)/.test(type));
    const isLate = isQuiet && this.previous !== null && isOccasion(this.previous) && !looksAhead;
    this.dictated.push({ line, decision, server: this.names[id - 1] ?? `S${id}`, isLate, isReplaced: false });
  }

  /** @param goesOn whether the reader can keep playing after the scene ends, and so may still trigger a decision */
  notesAt(run: Run, end: Microseconds, goesOn: boolean): ReadingNote[] {
    const isOpen = this.recorder.cluster.decided !== undefined && !goesOn;
    const atEnd = isOpen ? simulateRaftRun(run, end) : null;
    const open = (atEnd?.flights.length ? simulateRaftRun(run, end + AFTER_THE_END) : atEnd)?.decided ?? [];
    return this.dictated.flatMap(({ line, decision, server: text, isLate, isReplaced }): ReadingNote[] => {
      if (isReplaced || open.some((one) => one.decision === decision)) return [{ type: 'neverDecided', line, text }];
      return isLate ? [{ type: 'decidedLate', line, text }] : [];
    });
  }
}
