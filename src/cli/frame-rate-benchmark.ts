import { spawnSync } from 'node:child_process';
import { isSourceCheckout, PACKAGE_ROOT } from './package-info';

/** Measures the page in Chromium, in a separate program because it needs a browser. */
export function benchmarkFrameRate(): unknown {
  if (!isSourceCheckout()) return 'not measured: this needs the sources';
  const command = ['src/cli/run.mjs', 'e2e/frames.ts'];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    cwd: PACKAGE_ROOT,
    encoding: 'utf8',
    maxBuffer: 1 << 26,
  });
  return status === 0 ? JSON.parse(stdout) : `not measured: ${stderr.trim().split('\n').at(-1)}`;
}
