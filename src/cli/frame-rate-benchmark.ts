import { spawnSync } from 'node:child_process';
import { errorResult, okResult, type Result } from '../engine/utils';
import { isSourceCheckout, PACKAGE_ROOT } from './package-info';

/** Measures the page in Chromium, in a separate program because it needs a browser. */
export function benchmarkFrameRate(): Result<unknown> {
  if (!isSourceCheckout()) return okResult('not measured: this needs the sources');
  const command = ['src/cli/run.mjs', 'e2e/frames.ts'];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    cwd: PACKAGE_ROOT,
    encoding: 'utf8',
    maxBuffer: 1 << 26,
  });
  return status === 0 ? okResult(JSON.parse(stdout)) : errorResult(stderr.trim());
}
