/** An embed loads the run that it shows, not the code of all. Its first script knows where each is. */
import type { Demonstration } from './by-id';

declare function embedRuns(id: string): Promise<{ readonly scenarios: readonly Demonstration[] }>;

export const loadById = async (id: string): Promise<Demonstration | null> =>
  (await embedRuns(id)).scenarios.find((scenario) => scenario.id === id) ?? null;
