/**
 * Groups lines into steps. A step is what one server, one client, or the network did at one moment. No two steps have
 * the same time.
 */
import type { ServerId } from '../../engine/cluster-model';
import type { Microseconds, TransitionNumber } from '../../engine/sim';
import type { RecordedStep, RecordedStepItem } from './recorded-step';

/** A step that may still get more lines. */
export type UnfinishedRecordedStep = { -readonly [Name in keyof RecordedStep]: RecordedStep[Name] } & {
  items: RecordedStepItem[];
};

type StepHeader = Pick<RecordedStep, 'kind'> & Partial<Omit<RecordedStep, 'at' | 'line' | 'items'>>;

export class RecordedStepBuilder {
  readonly all: UnfinishedRecordedStep[] = [];
  line = 0;
  /** The time that the open step's lines have, before `timeOf` made it unique. */
  private time: Microseconds = Number.NEGATIVE_INFINITY;
  /** The last step of each server, by ServerId. */
  private readonly latest = new Map<ServerId, TransitionNumber>();

  /** The time that a new step will get, which is always later than the previous step's. */
  timeOf(time: Microseconds): Microseconds {
    const last = this.all.at(-1)?.at ?? 0;
    return Math.max(last + 1, time);
  }

  get sequence(): TransitionNumber {
    return this.all.length;
  }

  begin(time: Microseconds, header: StepHeader): UnfinishedRecordedStep {
    const unknown = { server: null, client: null, cause: 0, flight: null, action: null };
    const step: UnfinishedRecordedStep = { ...unknown, ...header, at: this.timeOf(time), line: this.line, items: [] };
    this.time = time;
    this.all.push(step);
    if (step.server !== null) this.latest.set(step.server, this.all.length);
    return step;
  }

  /** The open step, if it has this time and satisfies `fits`. Null means that a new step has to start. */
  open(time: Microseconds, fits: (step: UnfinishedRecordedStep) => boolean): UnfinishedRecordedStep | null {
    const step = this.all.at(-1);
    return step !== undefined && time === this.time && fits(step) ? step : null;
  }

  /** The sequence number of a server's last step, or 0 if it has none. */
  lastOf(server: ServerId): TransitionNumber {
    return this.latest.get(server) ?? 0;
  }
}
