/** The scenarios of all protocols. */
import type { NonRaftProtocolId } from '../engine/protocols/protocol-registry';
import { parseScenarioName, qualifiedScenarioName } from '../engine/protocols/scenario-name';
import type { AnyRun, Microseconds } from '../engine/sim';
import { nonRaftScenarioById, SCENARIO_PLANS, scenarioPlansOf } from './protocols';
import { LINKABLE_RAFT_SCENARIOS } from './scenarios/linkable-scenarios';
import type { ScenarioTopic } from './scenarios/scenario-builders';

interface NamedScenario {
  /** As links name it; those of the protocols beside Raft begin with their protocol, such as `paxos/duel`. */
  readonly id: string;
  /** The heading above it in the list that readers choose from. Without one, it belongs to a chapter. */
  readonly topic?: ScenarioTopic;
  /** The rule that it shows by breaking it. */
  readonly rule?: string;
  /** Simulates it up to its climax. Load its protocol first. */
  readonly open: () => OpenedScenario;
}

interface OpenedScenario {
  readonly run: AnyRun;
  /** The instant that it is about; null if it has none. */
  readonly climax: Microseconds | null;
  /** Where to begin to watch; by default shortly before the climax. */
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

/** The ids of a protocol's scenarios, without its name. */
export const scenarioIdsOf = (protocol: string): readonly string[] =>
  allOf(protocol).map(({ id }) => parseScenarioName(id).scenario);

type ListedScenario = NamedScenario & Required<Pick<NamedScenario, 'topic'>>;

/** The scenarios offered to readers, in list order. User protocols have none. */
export const listedScenariosOf = (protocol: string): readonly ListedScenario[] =>
  allOf(protocol).filter((one): one is ListedScenario => one.topic !== undefined);

export const counterexampleScenarioIdFor = (protocol: string, rule: string): string | undefined =>
  listedScenariosOf(protocol).find((one) => one.rule === rule)?.id;

const opened = new Map<string, (OpenedScenario & Pick<NamedScenario, 'id'>) | null>();

/** The scenario with this name. An unknown id after a protocol prefix falls back to that protocol's first scenario. */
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
