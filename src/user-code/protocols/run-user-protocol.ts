/** Simulates and records runs of a user protocol. */

import type { NonRaftRunConfig } from '../../engine/protocols/default-config';
import { defaultNonRaftRunConfig } from '../../engine/protocols/protocol-definition';
import type {
  UserProtocolBehavior,
  UserProtocolStepResult,
  UserProtocolTypes,
  UserProtocolViolation,
} from '../../engine/protocols/user-defined/behavior-types';
import { recordedCallSortKey } from '../../engine/protocols/user-defined/recorded-call-cache';
import { createUserProtocolKit } from '../../engine/protocols/user-defined/user-protocol-kit';
import { type AnyRun, MILLISECOND, type Microseconds, SimulatedWorld, type TransitionObserver } from '../../engine/sim';
import { type UserCodeError, UserCodeException } from '../rules/errors';
import { UserProtocolProgram } from './user-protocol-program';

export interface UserProtocolRun {
  readonly run: AnyRun;
  readonly source: string;
}

/** Whether the protocol defines a `request` function, so that clients can send it requests. */
export const protocolAcceptsRequests = (source: string): boolean =>
  /^\s*(?:(?:async\s+)?function|const|let|var)\s+request\b/m.test(source);

/** A run of a new cluster with a user's protocol. `code` is the packed form of `source`. */
export function createUserProtocolRun({ source, code }: UserProtocolCode, seed: number, servers: number): AnyRun {
  const base = defaultNonRaftRunConfig(servers);
  const clients = { ...base.clients, interval: protocolAcceptsRequests(source) ? 350 * MILLISECOND : 0 };
  const config: NonRaftRunConfig = { ...base, clients, code };
  return { version: 1, protocol: 'own', seed, config, actions: [] };
}

export interface UserProtocolCode {
  readonly source: string;
  readonly code: string;
}

let last: { readonly source: string; readonly program: UserProtocolProgram } | null = null;

/** Compiles a protocol. The last result is cached, because fuzzing simulates thousands of runs with the same source. */
export function cachedUserProtocolProgram(source: string): UserProtocolProgram {
  if (last?.source !== source) last = { source, program: new UserProtocolProgram(source) };
  return last.program;
}

/** Plays a run up to a time. Throws a `UserCodeException` if the code fails. */
export function simulateUserProtocol(
  { run, source }: UserProtocolRun,
  until: Microseconds,
  observe: TransitionObserver<UserProtocolTypes> | null,
  hear?: ProtocolRunListener,
): void {
  const script = cachedUserProtocolProgram(source).script(run.seed, run.config.servers, hear !== undefined);
  const kit = createUserProtocolKit(() => (hear === undefined ? script : withListener(script, hear)));
  const cluster = kit.start(run as never);
  new SimulatedWorld<UserProtocolTypes>((world) => kit.create(world), cluster, run as never, observe).advance(
    until,
    null,
  );
}

interface ProtocolRunListener {
  onStep(place: number, stepResult: UserProtocolStepResult): void;
  broken(place: number, broken: readonly UserProtocolViolation[]): void;
}

const withListener = (script: UserProtocolBehavior, hear: ProtocolRunListener): UserProtocolBehavior => ({
  carryOut: (host, occasion, now) => {
    const stepResult = script.carryOut(host, occasion, now);
    if (stepResult !== null) hear.onStep(recordedCallSortKey(host.id, now), stepResult);
    return stepResult;
  },
  judge: (host, told, now) => {
    const broken = script.judge(host, told, now);
    if (broken.length > 0) hear.broken(recordedCallSortKey(host.id, now), broken);
    return broken;
  },
});

export interface ProtocolRecordingInput extends UserProtocolRun {
  /** Calls up to this time are already recorded, so they're omitted. It's -1 if none are. */
  readonly since: Microseconds;
  readonly until: Microseconds;
}

/** What a page needs to replay a run without the code. Plain data. */
export interface ProtocolRecording {
  /** The time that the recording reaches, which is earlier than requested after an error or too many calls. */
  readonly until: Microseconds;
  readonly stepResults: readonly (readonly [place: number, stepResult: UserProtocolStepResult])[];
  readonly broken: readonly (readonly [place: number, broken: readonly UserProtocolViolation[]])[];
  readonly promises: readonly string[];
  readonly error: UserCodeError | null;
}

/** Recording stops after this many calls, because more would slow the page down. */
const MAX_RECORDED_CALLS = 60_000;

/** A worker task that records a run up to a time. */
export function* recordUserProtocol({
  run,
  source,
  since,
  until,
}: ProtocolRecordingInput): Generator<never, ProtocolRecording, void> {
  const stepResults: (readonly [number, UserProtocolStepResult])[] = [];
  const broken: (readonly [number, readonly UserProtocolViolation[]])[] = [];
  let at = -1;
  const observe = (transition: { readonly at: Microseconds }) => {
    at = transition.at;
    return stepResults.length < MAX_RECORDED_CALLS;
  };
  const first = recordedCallSortKey(0, since + 1);
  const hear: ProtocolRunListener = {
    onStep: (place, stepResult) => void (place >= first && stepResults.push([place, stepResult])),
    broken: (place, breaches) => void (place >= first && broken.push([place, breaches])),
  };
  let error: UserCodeError | null = null;
  try {
    simulateUserProtocol({ run, source }, until, observe, hear);
  } catch (thrown) {
    if (!(thrown instanceof UserCodeException)) throw thrown;
    error = thrown.fault;
  }
  const isWhole = error === null && stepResults.length < MAX_RECORDED_CALLS;
  const promises = at < 0 && error !== null ? [] : cachedUserProtocolProgram(source).promises.map(([name]) => name);
  return { until: isWhole ? until : at, stepResults, broken, promises, error };
}
