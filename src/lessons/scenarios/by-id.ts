/** The build of embeds puts `by-id-later.ts` in the place of this file. */
import type { Scenario } from './scenario';

export type Demonstration = Pick<Scenario, 'id' | 'run' | 'until'>;

/** Null if there is none. */
export const loadById = async (id: string): Promise<Demonstration | null> => (await import('.')).findScenario(id);
