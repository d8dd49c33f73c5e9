/** Bundled by determinism.spec.ts and run in Node, on a page and in a worker. All must give the same digests. */

import { SCENARIOS } from '../src/content/scenarios';
import { hashCluster, SECOND, simulateRaftRun } from '../src/engine/sim';
import { chaosRun } from '../src/lab';

const chaos = [1, 2, 3, 4, 5, 6].map((seed) => simulateRaftRun(chaosRun(seed, 3 + seed, 20 * SECOND), 20 * SECOND));
const scenarios = SCENARIOS.map(({ run, until }) => simulateRaftRun(run, until));

(globalThis as { digests?: string[] }).digests = [...chaos, ...scenarios].map((one) => hashCluster(one));
