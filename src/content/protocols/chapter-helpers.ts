/** Helpers for chapters on protocols other than Raft: runs that follow a plan, and requests to compare. */
import type { NonRaftProtocolId } from '../../engine/protocols/protocol-definition';
import { type AnyProtocolTypes, MILLISECOND, type SimulatedClient } from '../../engine/sim';
import type { ChapterAct } from '../chapters/chapter-types';
import { initialRunOfPlan, performPlanSteps, type ScenarioPlan } from './scenario-plan';

/** How long after the last action a chapter may go on. */
const TIME_AFTER_LAST_ACTION = 2000 * MILLISECOND;

export function chapterActRunOfPlan(
  protocol: NonRaftProtocolId,
  plan: Pick<ScenarioPlan, 'seed' | 'config' | 'steps'>,
): ChapterAct['scenario'] {
  const done = performPlanSteps(initialRunOfPlan(protocol, plan), plan.steps);
  if (done === null) throw new Error(`${protocol}: a step is not reached`);
  return { id: null, run: done.trace.run, until: done.time + TIME_AFTER_LAST_ACTION };
}

export interface LastClientRequest {
  readonly value: string;
  readonly status: 'waits' | 'done' | 'refused';
}

export function lastClientRequestAt([client]: readonly Readonly<
  SimulatedClient<AnyProtocolTypes>
>[]): LastClientRequest | null {
  const open = client.pending.at(-1);
  if (open !== undefined) return { value: writtenIn(open), status: 'waits' };
  const last = client.recent.at(-1);
  return last === undefined ? null : { value: writtenIn(last), status: last.status === 'ok' ? 'done' : 'refused' };
}

const writtenIn = ({ operation }: { readonly operation: AnyProtocolTypes['operation'] }): string =>
  'value' in operation ? String(operation.value) : '';
