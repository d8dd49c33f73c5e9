/** Fuzzes a user protocol with random failures, and looks for a short run that violates a property. */
import type { Violation } from '../../engine/invariants/safety-property';
import { formatChangedFields } from '../../engine/protocols/user-defined/format-values';
import { userViolationsIn } from '../../engine/protocols/user-defined/user-protocol-kit';
import { type AnyRun, MILLISECOND, type Microseconds, type Run, SECOND } from '../../engine/sim';
import type { ViolatingRun } from '../../lab/fuzz';
import { chaosRun } from '../../lab/raft/chaos-runs';
import { runNestedGeneratorTask } from '../../lab/run-generator-task';
import { shrinkCounterexamples } from '../../lab/shrink-counterexample';
import { catchUserCodeException, type UserCodeFailedResult } from '../rules/errors';
import {
  cachedUserProtocolProgram,
  createUserProtocolRun,
  protocolAcceptsRequests,
  simulateUserProtocol,
  type UserProtocolCode,
  type UserProtocolRun,
} from './run-user-protocol';

export interface ProtocolFuzzInput extends UserProtocolCode {
  readonly seed: number;
  /** The maximum number of random clusters to try. Fuzzing stops early once it has enough findings. */
  readonly runs: number;
}

export type ProtocolFuzzResult =
  /** A property was violated. `server` is the one whose step caused it. */
  | {
      readonly type: 'broken';
      readonly run: AnyRun;
      readonly at: Microseconds;
      readonly server: number;
      readonly promise: string;
      readonly text: string;
      /** What that server changed in the step, using the code's field names. It may be empty. */
      readonly change: string;
    }
  /** No client gets a response, even without any failures. */
  | { readonly type: 'silent'; readonly run: AnyRun }
  | { readonly type: 'right'; readonly clusters: number; readonly answers: number; readonly promises: number }
  | UserCodeFailedResult;

/** Virtual length of each run. */
const RUN_LENGTH = 5 * SECOND;

/** Fuzzing continues after the first finding, because a later one may be shorter. Only the shortest is shrunk. */
const MAX_FINDINGS = 12;

/** The number of actions up to the violation. */
const lengthUntil = ({ run, violation }: ViolatingRun): number =>
  run.actions.filter(({ at }) => at <= violation.at).length;

/** How long clients wait for their first response in a run without failures. */
const FIRST_RESPONSE_TIMEOUT = 4 * SECOND;

/** Fuzzes a protocol, reporting the number of clusters tried as progress. */
export const fuzzUserProtocol = (hunt: ProtocolFuzzInput): Generator<number, ProtocolFuzzResult, void> =>
  catchUserCodeException(search(hunt));

function* search({ source, code, seed, runs }: ProtocolFuzzInput): Generator<number, ProtocolFuzzResult, void> {
  const { promises } = cachedUserProtocolProgram(source);
  const hasClients = protocolAcceptsRequests(source);
  const fresh = (at: number, servers: number) => createUserProtocolRun({ source, code }, at, servers);
  let answers = 0;
  const judge = (run: AnyRun, until: Microseconds): ViolatingRun | null => {
    const found = judgeUserProtocol({ run, source }, until);
    answers += found.answers;
    // Violations of all protocols have the same shape, so the cast is safe.
    return found.violation === null ? null : { run: run as Run, violation: found.violation };
  };
  const calm = judge(fresh(seed, 3), FIRST_RESPONSE_TIMEOUT);
  if (hasClients && answers === 0 && calm === null) return { type: 'silent', run: fresh(seed, 3) };
  const interval = hasClients ? 200 * MILLISECOND : 0;
  const findings = calm === null ? [] : [calm];
  for (let i = 0; i < runs && findings.length < MAX_FINDINGS; i++) {
    const servers = i % 3 === 0 ? 5 : 3;
    const { config, actions } = chaosRun(seed + i, servers, RUN_LENGTH, undefined, true);
    const run = fresh(seed + i, servers);
    const clients = { ...run.config.clients, count: 2, interval };
    const broken = judge({ ...run, config: { ...run.config, network: config.network, clients }, actions }, RUN_LENGTH);
    if (broken !== null) findings.push(broken);
    yield i + 1;
  }
  const [shortest] = findings.sort((a, b) => lengthUntil(a) - lengthUntil(b) || a.violation.at - b.violation.at);
  if (shortest === undefined) return { type: 'right', clusters: runs, answers, promises: promises.length };
  const usual = (at: number, servers: number) => fresh(at, servers).config;
  const { best } = yield* runNestedGeneratorTask(shrinkCounterexamples([shortest], judge as never, usual), runs);
  const { run, violation } = best;
  const { at, property, text, servers } = violation as Violation<string>;
  const { change } = judgeUserProtocol({ run, source }, at);
  return { type: 'broken', run, at, server: servers[0], promise: property, text, change };
}

/** The first violation in a run up to a time, and how many answers clients got. */
function judgeUserProtocol(
  run: UserProtocolRun,
  until: Microseconds,
): { readonly violation: Violation | null; readonly answers: number; readonly change: string } {
  let violation: Violation<string> | null = null;
  let answers = 0;
  let change = '';
  simulateUserProtocol(run, until, ({ events, at, seq, server, before, after }) => {
    for (const event of events) if (event.type === 'return' && event.status === 'ok') answers++;
    const [broken] = userViolationsIn(events);
    if (broken === undefined) return true;
    change = before === null || after === null ? '' : formatChangedFields(before.me, after.me);
    violation = { property: broken.promise, at, seq, servers: [server ?? 0], text: broken.text, proof: [] };
    return false;
  });
  return { violation, answers, change };
}
