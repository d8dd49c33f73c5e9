import type { Page } from '@playwright/test';
import type { AxeResults } from 'axe-core';
import { findLowContrastText } from './contrast.ts';

export interface AxeScope {
  /** Selector of the part to check; the whole page if omitted. */
  readonly within?: string;
  readonly except?: readonly string[];
}

/** Finishes any running transitions, which would show intermediate colors. */
async function arrive(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const animation of document.getAnimations()) {
      if (Number.isFinite(animation.effect?.getComputedTiming().endTime)) animation.finish();
    }
  });
}

/** Runs in the page. Loads axe from the test server. */
async function loadAxe(): Promise<void> {
  if ('axe' in window) return;
  const script = document.createElement('script');
  script.src = '/raftarium/axe.js';
  await new Promise((done, fail) => {
    script.onload = done;
    script.onerror = () => fail(new Error('axe could not be loaded'));
    document.head.append(script);
  });
  script.remove();
}

/**
 * Lists the violations that axe-core finds, one line per rule, plus any text with too little contrast. Axe's own
 * contrast check is off, because it covers only one theme and takes most of the time.
 */
export async function accessibilityViolations(page: Page, { within, except = [] }: AxeScope = {}): Promise<string[]> {
  await arrive(page);
  await page.evaluate(loadAxe);
  const options = {
    resultTypes: ['violations'],
    rules: Object.fromEntries(['color-contrast', ...except].map((rule) => [rule, { enabled: false }])),
  };
  const context = within === undefined ? 'document' : JSON.stringify(within);
  // Return only the violations, so that the passed checks don't have to be sent back from the page.
  const violations = await page.evaluate<AxeResults['violations']>(
    `axe.run(${context}, ${JSON.stringify(options)}).then((results) => results.violations)`,
  );
  return [
    ...violations.map(({ id, help, nodes }) => `${id}: ${help} (${nodes.map((node) => node.target).join(', ')})`),
    ...(await findLowContrastText(page, within)),
  ];
}
