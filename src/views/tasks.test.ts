import { expect, test } from 'vitest';
import { nonRaftScenarioById, SCENARIO_PLANS, scenarioPlansOf } from '../content/protocols';
import { SCENARIOS } from '../content/scenarios';
import { scenarioClimaxTime } from '../content/scenarios/scenario-climaxes';
import type { NonRaftProtocolId } from '../engine/protocols/protocol-definition';
import type { AnyAction, AnyRun, Microseconds } from '../engine/sim';
import { actionRefusalReason } from '../engine/trace/action-refusal';
import { clusterAt, createTrace } from '../engine/trace/trace-operations';
import { scenarioClimaxTexts as englishMoments } from '../i18n/en/core/scenarios';
import { nonRaftProtocolTexts as english } from '../i18n/en/protocols/protocols';

/** The first action that a task's text asks for. */
function firstOf(task: string): AnyAction | null {
  const [, verb, id] = /^(Crash|Restart|Select(?=.* vote)|Make(?= S\d time out)|Heal)(?: S(\d))?/.exec(task) ?? [];
  const server = Number(id);
  if (verb === 'Heal') return { type: 'heal' };
  if (verb === 'Select') return { type: 'refuse', server, refuses: !task.includes('yes') };
  if (verb === 'Make') return { type: 'expireTimer', server };
  return verb === undefined ? null : { type: verb === 'Crash' ? 'crash' : 'restart', server };
}

test('what a task asks for first can be done when it appears', () => {
  const moments: Readonly<Record<string, { readonly tries: string }>> = englishMoments;
  const cases: [string, string, AnyRun, Microseconds | null][] = [
    ...SCENARIOS.map(
      (one) => [one.id, moments[one.id]?.tries ?? '', one.run, scenarioClimaxTime(one)] as (typeof cases)[0],
    ),
    ...(Object.keys(SCENARIO_PLANS) as NonRaftProtocolId[]).flatMap((protocol) =>
      scenarioPlansOf(protocol).map(({ id }) => {
        const { run, climax } = nonRaftScenarioById(protocol, id);
        return [id, english.scenes[id].tryIt, run, climax] as (typeof cases)[0];
      }),
    ),
  ];
  const refused = cases.flatMap(([id, task, run, time]) => {
    const action = firstOf(task);
    if (action === null || time === null) return [];
    const trace = createTrace(run);
    const reason = actionRefusalReason(trace.kit, clusterAt(trace, time), action, null);
    return reason === null ? [] : [`${id}: ${task} ${reason}`];
  });
  expect(refused).toEqual([]);
});
