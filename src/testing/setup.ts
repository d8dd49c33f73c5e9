/** Runs before each file of unit tests: seeds property tests and loads all protocols. */
import * as fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { loadAllProtocols } from '../engine/protocols/kit-registry';
import { TEST_SEED } from './seeded-sample';

fc.configureGlobal({ seed: TEST_SEED });

// Test files share their modules. An import still pending when one file ends would also fail in the next.
afterAll(() => vi.dynamicImportSettled());

await loadAllProtocols();
