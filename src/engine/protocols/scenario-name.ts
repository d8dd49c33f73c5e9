/**
 * Scenario names are unique across protocols. A Raft scenario's name is its ID, and the others look like `paxos/duel`.
 */
import { DEFAULT_PROTOCOL } from './default-protocol';

export const qualifiedScenarioName = (protocol: string | null | undefined, scenario: string | null): string =>
  `${(protocol ?? DEFAULT_PROTOCOL) === DEFAULT_PROTOCOL ? '' : `${protocol}/`}${scenario ?? ''}`;

/** If a name has a protocol's prefix but no scenario, as in `paxos/`, it stands for that protocol's first scenario. */
export function parseScenarioName(name: string): { readonly protocol: string; readonly scenario: string } {
  const [scenario, protocol = DEFAULT_PROTOCOL] = name.split('/').reverse();
  return { protocol, scenario };
}
