import { SCENARIO_CLIMAX_TEXTS, SCENARIO_TEXTS } from './text-bundles';
import { useLocalizedResource } from './useLocalizedResource';

/**
 * What to notice and what to try at a scenario's key moment. Null while the texts load, or if the scenario has none.
 */
export function useScenarioClimaxTexts(id: string | null): { readonly sees: string; readonly tries: string } | null {
  const all: Readonly<Record<string, { sees: string; tries: string }>> =
    useLocalizedResource(id === null ? null : SCENARIO_CLIMAX_TEXTS).data ?? {};
  return id === null ? null : (all[id] ?? null);
}

/** The name of a scenario, or its ID if it has none. Null while the names load, or if `id` is null. */
export function useScenarioName(id: string | null): string | null {
  const names: Readonly<Record<string, string>> | undefined = useLocalizedResource(
    id === null ? null : SCENARIO_TEXTS,
  ).data;
  return id === null || names === undefined ? null : (names[id] ?? id);
}
