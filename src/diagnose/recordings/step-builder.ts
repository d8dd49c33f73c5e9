/**
 * Groups lines into steps. A step is what one server, one client, or the network did at one moment. No two steps have
 * the same time.
 */
import type { ServerId } from '../../engine/cluster-model';
import type { Action, Flight, Microseconds, TransitionKind, TransitionNumber } from '../../engine/sim';
import type { RecordedStep, RecordedStepItem } from './recorded-step';

/** A step that may still get more lines. */
export type UnfinishedRecordedStep = { -readonly [Name in keyof RecordedStep]: RecordedStep[Name] } & {
  items: RecordedStepItem[];
};

interface StepHeader {
  readonly kind: TransitionKind;
  readonly server?: ServerId | null;
  readonly client?: number | null;
  readonly cause?: TransitionNumber;
  readonly flight?: Flight | null;
  readonly action?: Action | null;
}

export class RecordedStepBuilder {
  readonly all: UnfinishedRecordedStep[] = [];
  /** The current line number. */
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

  /** The sequence number of the open step. */
  get sequence(): TransitionNumber {
    return this.all.length;
  }

  begin(time: Microseconds, { kind, server, client, cause, flight, action }: StepHeader): UnfinishedRecordedStep {
    const step: UnfinishedRecordedStep = {
      at: this.timeOf(time),
      line: this.line,
      kind,
      server: server ?? null,
      client: client ?? null,
      cause: cause ?? 0,
      flight: flight ?? null,
      action: action ?? null,
      items: [],
    };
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
