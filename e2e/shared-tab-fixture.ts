/**
 * The tests of a Playwright worker share a tab. Its process and cache are warm, so the page opens in a third of the
 * time. The tab is reset after each test; if that fails, the next test gets a new one.
 */
import { type BrowserContext, test as base, type CDPSession, type Disposable, type Page } from '@playwright/test';

/** The browser context from the previous test, and the options that it was created with. */
let kept: { context: BrowserContext; options: string } | undefined;

/** The things that a test adds to a tab and that outlive the open page, so they have to be cleaned up. */
interface Additions {
  readonly scripts: Disposable[];
  readonly sessions: CDPSession[];
}

/** Wraps a method so that its results are collected in `list`. */
function listing<Args extends unknown[], Result>(list: Result[], method: (...args: Args) => Promise<Result>) {
  return async (...args: Args): Promise<Result> => {
    const result = await method(...args);
    list.push(result);
    return result;
  };
}

function additionsTo(context: BrowserContext, page: Page): Additions {
  const additions: Additions = { scripts: [], sessions: [] };
  const { addInitScript }: Page = Object.getPrototypeOf(page);
  const { newCDPSession }: BrowserContext = Object.getPrototypeOf(context);
  Object.assign(page, { addInitScript: listing(additions.scripts, addInitScript.bind(page)) });
  Object.assign(context, { newCDPSession: listing(additions.sessions, newCDPSession.bind(context)) });
  return additions;
}

async function cleanUp(context: BrowserContext, page: Page, { scripts, sessions }: Additions): Promise<void> {
  for (const other of context.pages()) if (other !== page) await other.close();
  for (const script of scripts) await script.dispose();
  for (const session of sessions) await session.detach().catch(() => {});
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await context.clearPermissions();
  // Clear storage from a URL on this origin that runs no script, so that nothing is saved again on the way out.
  await page.goto('./redirect.js');
  await page.evaluate(() => {
    localStorage.clear();
    sessionStorage.clear();
  });
  await page.goto('about:blank');
  for (const event of ['console', 'dialog', 'download', 'pageerror', 'request'] as const)
    page.removeAllListeners(event);
  const session = await context.newCDPSession(page);
  await session.send('Page.resetNavigationHistory');
  await session.detach();
}

export const test = base.extend({
  context: async (
    { browser, locale, colorScheme, isMobile, hasTouch, deviceScaleFactor, serviceWorkers, contextOptions },
    use,
  ) => {
    const options = JSON.stringify([
      locale,
      colorScheme,
      isMobile,
      hasTouch,
      deviceScaleFactor,
      serviceWorkers,
      contextOptions,
    ]);
    if (kept?.options !== options) {
      await kept?.context.close();
      kept = { context: await browser.newContext(), options };
    }
    await use(kept.context);
  },
  page: async ({ context, viewport, colorScheme, contextOptions }, use, journey) => {
    const page = context.pages()[0] ?? (await context.newPage());
    if (viewport) await page.setViewportSize(viewport);
    const additions = additionsTo(context, page);
    await use(page);
    // After a failure, Playwright starts a new worker, so there's no need to clean up.
    if (page.isClosed() || journey.status !== journey.expectedStatus) return;
    await cleanUp(context, page, additions);
    const { reducedMotion = null, forcedColors = null, contrast = null } = contextOptions;
    await page.emulateMedia({ media: null, colorScheme, reducedMotion, forcedColors, contrast });
  },
});
