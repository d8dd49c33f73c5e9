import type { NonRaftProtocolId } from '../engine/protocols/protocol-registry';
import { parseScenarioName, qualifiedScenarioName } from '../engine/protocols/scenario-name';
import type { AnyRun, Microseconds } from '../engine/sim';
import { nonRaftScenarioById, SCENARIO_PLANS, scenarioPlansOf } from './protocols';
import { LINKABLE_RAFT_SCENARIOS } from './scenarios/linkable-scenarios';
import type { ScenarioTopic } from './scenarios/scenario-builders';

interface NamedScenario {
  /** The scenario's name in links. For protocols other than Raft, it starts with the protocol, as in `paxos/duel`. */
  readonly id: string;
  /** The heading that the scenario is listed under. A scenario with no topic isn't listed. */
  readonly topic?: ScenarioTopic;
  /** The rule that the scenario demonstrates by disabling it. */
  readonly rule?: string;
  /** Simulates the scenario up to its climax. Load its protocol first. */
  readonly open: () => OpenedScenario;
}

interface OpenedScenario {
  readonly run: AnyRun;
  /** The moment that the scenario is about, or null if it has none. */
  readonly climax: Microseconds | null;
  /** When to start watching. Most of Raft's scenarios don't set it. */
  readonly start?: Microseconds;
  /** The end of the demonstration. */
  readonly until: Microseconds;
}

const ALL: readonly NamedScenario[] = [
  ...LINKABLE_RAFT_SCENARIOS.map((data): NamedScenario => {
    const { id, topic, rule, run, until } = data;
    return { id, topic, rule, open: () => ({ run, climax: data.climax, until }) };
  }),
  ...(Object.keys(SCENARIO_PLANS) as NonRaftProtocolId[]).flatMap((protocol) =>
    scenarioPlansOf(protocol).map(({ id, rule }): NamedScenario => {
      const open = () => {
        const { run, climax, start } = nonRaftScenarioById(protocol, id);
        return { run, climax, start, until: climax };
      };
      return { id: qualifiedScenarioName(protocol, id), topic: rule === undefined ? 'works' : 'shortest', rule, open };
    }),
  ),
];

const allOf = (protocol: string) => ALL.filter(({ id }) => parseScenarioName(id).protocol === protocol);

/** The IDs of a protocol's scenarios, without the protocol's prefix. */
export const scenarioIdsOf = (protocol: string): readonly string[] =>
  allOf(protocol).map(({ id }) => parseScenarioName(id).scenario);

type ListedScenario = NamedScenario & Required<Pick<NamedScenario, 'topic'>>;

/** The scenarios offered to readers, in list order. User protocols have none. */
export const listedScenariosOf = (protocol: string): readonly ListedScenario[] =>
  allOf(protocol).filter((one): one is ListedScenario => one.topic !== undefined);

export const counterexampleScenarioIdFor = (protocol: string, rule: string): string | undefined =>
  listedScenariosOf(protocol).find((one) => one.rule === rule)?.id;

const opened = new Map<string, (OpenedScenario & Pick<NamedScenario, 'id'>) | null>();

/** The scenario with this name, or null. For protocols other than Raft, an unknown ID falls back to the first one. */
export function resolveScenarioByName(name: string) {
  const known = opened.get(name);
  if (known !== undefined) return known;
  const { protocol, scenario } = parseScenarioName(name);
  const all = allOf(protocol);
  const id = qualifiedScenarioName(protocol, scenario);
  const found = all.find((one) => one.id === id) ?? all.find((one) => one.id.startsWith(`${protocol}/`));
  const result = found === undefined ? null : { id: found.id, ...found.open() };
  opened.set(name, result);
  return result;
}
