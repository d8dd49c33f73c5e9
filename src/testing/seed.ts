/**
 * Loads all protocols, and gives property tests the same values in every run. `RAFTARIUM_SEED=2 npm run unit` looks at
 * others.
 */
import fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { loadProtocols } from '../engine/protocols/loaded';

fc.configureGlobal({ seed: Number(process.env.RAFTARIUM_SEED ?? 1) });

// Files share their modules. One that is still loading when a file ends would fail for the next file, too.
afterAll(() => vi.dynamicImportSettled());

await loadProtocols();
