#!/usr/bin/env node
// The `raftarium` command. It's committed, because npx can only link a file that exists before anything is built.
import { existsSync } from 'node:fs';

// An installed package ships without the build scripts, and is already built.
const builder = new URL('../build/package-build.mjs', import.meta.url);
if (existsSync(builder)) await (await import(builder)).buildIfOutdated();
await import('../../lib/cli/raftarium.js');
