/** Tests offline use of the single-file build, and of the hosted page after a first visit, including updates. */
import { randomUUID } from 'node:crypto';
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { extname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { test as base, expect, type Page } from '@playwright/test';
import { writeServiceWorker } from '../src/build/service-worker-plugin.ts';
import { newVersionTexts } from '../src/i18n/en/site/new-version.ts';
import { ANY_TEXT, en, inState, matching, serverLabel, startingWith, titleOf, zh } from '../src/testing/wording';
import { toggleTool } from './helpers.ts';

const AT_ONCE = { delayMs: 0, intervalMs: 0 };
/** With these delays between downloads, the service worker won't finish caching the site within a test. */
const NEVER = { delayMs: 3_600_000, intervalMs: 3_600_000 };

/** `site` is a copy of the build that a test can change, with a service worker that starts caching at once. */
const test = base.extend<{ site: { folder: string; host: StaticHost } }>({
  site: async ({ browserName }, use) => {
    const folder = mkdtempSync(join(tmpdir(), `raftarium-${browserName}-`));
    cpSync('dist', folder, { recursive: true });
    // Embeds are nearly half of the files, and these tests don't open any.
    rmSync(join(folder, 'embed'), { recursive: true });
    await writeServiceWorker(folder, AT_ONCE);
    const host = await hostOf(folder);
    await use({ folder, host });
    host.close();
    rmSync(folder, { recursive: true, force: true });
  },
});

/** Collects the page's errors and warnings. */
function complaintsOf(page: Page): string[] {
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(error.message));
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(message.text());
  });
  return complaints;
}

/** Runs a buggy function in the code editor. */
async function expectCodeToRun(page: Page): Promise<void> {
  await page.evaluate('location.hash = "#write=countVotes"');
  await page.getByRole('button', { name: en.userFunction.hunt }).click();
  await expect(page.locator('.write__outcome')).toContainText(en.userFunction.call.returnedByRaft, { timeout: 60_000 });
}

// To block service workers, Playwright runs a script in each frame, which throws in the sandboxed one.
test.use({ serviceWorkers: 'allow' });

test('one file contains the whole page: pictures, story, lab and all languages, without any request', async ({
  page,
  context,
}) => {
  const asked: string[] = [];
  await context.route(/^(?!file:)/, (route) => {
    asked.push(route.request().url());
    return route.abort();
  });
  page.on('request', (request) => {
    if (!/^(file|data|blob):/.test(request.url())) asked.push(request.url());
  });
  const complaints = complaintsOf(page);
  const address = pathToFileURL(resolve('dist/raftarium.html')).href;
  await page.goto(address);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(en.home.title);
  await expect(page.getByRole('button', { name: inState('leader') })).toHaveCount(1);
  expect(await page.evaluate(() => document.fonts.check('16px "Source Sans 3"'))).toBe(true);

  await page.getByRole('button', { name: en.home.sandbox }).click();
  await expect(page).toHaveURL(/#run=/);
  await toggleTool(page, en.app.tools.names.diagram);
  await expect(page.locator('.sequence__rows')).toBeVisible();
  await page.goto('about:blank');
  await page.goto(`${address}#scenario=two-leaders&t=1400`);
  await expect(page.getByRole('button', { name: inState('leader') })).toHaveCount(2);

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: en.search.field }).fill(en.commands.share.label);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('group', { name: en.panels.share.address, exact: true })).toHaveText(
    /raftarium\.html#run=/,
  );
  // Pages that exist only on the website are not offered.
  await expect(page.locator('a[href*="#embed"]')).toHaveCount(0);
  await expect(page.getByRole('group', { name: en.panels.share.preview })).toHaveCount(0);
  await page.keyboard.press('Escape');

  await page.getByRole('link', { name: en.pages.learn }).click();
  await page.getByRole('link', { name: matching(titleOf('tour/raft')) }).click();
  await expect(page.locator('.tour__sentence')).toBeVisible();
  await page.keyboard.press('ArrowRight');
  await expect(page).toHaveURL(/#story=tour&cue=followers/);

  await expectCodeToRun(page);

  await page.evaluate('location.hash = "#lab=figure-16&trials=3"');
  await page.getByRole('button', { name: en.lab.run, exact: true }).click();
  await expect(page.locator('.run-bar__status')).toContainText(en.lab.finished(en.lab.done(30, 30)));
  expect(page.workers().length).toBeGreaterThan(0);

  await page.getByRole('button', { name: zh.languageMetadata.switchTo }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(page.locator('.run-bar__status')).toContainText(matching(zh.lab.finished(ANY_TEXT)));
  expect(asked).toEqual([]);
  expect(complaints).toEqual([]);
});

/** A static file server with a sub-path that can be made unreachable. */
interface StaticHost {
  readonly url: string;
  reachable: boolean;
  /** Accepts requests but never answers them, like bad Wi-Fi. */
  hangs: boolean;
  /** Edits pages and redirects `book.html` to `book`, as Netlify and Cloudflare Pages can. */
  editsPages: boolean;
  /** The error status to send instead of a file, by its path. */
  readonly failures: Map<string, number>;
  /** The paths that were requested, in order. */
  readonly requests: string[];
  close(): void;
}

const TYPES: Record<string, string> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.webmanifest': 'application/manifest+json',
  '.png': 'image/png',
};

/** Rewrites links, drops comments and optional quotes, and injects a script that differs in every response. */
const edited = (page: string) =>
  page
    .replace(/(<a [^>]*href=")(?:\.\/)?([\w.-]+)\.html/g, '$1/raft/$2')
    .replace(/<!-- [^<>]+ -->/g, '')
    .replace(/<meta name="([\w-]+)" content="([\w-]+)" \/>/g, '<meta content=$2 name=$1>')
    .replace(
      /<\/body>(?!.*<\/body>)/s,
      `<script type="application/json" id="beacon">"${randomUUID()}"</script></body>`,
    );

async function hostOf(folder: string): Promise<StaticHost> {
  const host = {
    url: '',
    reachable: true,
    hangs: false,
    editsPages: false,
    failures: new Map<string, number>(),
    requests: [] as string[],
    close: () => server.close(),
  };
  const server: Server = createServer((request, response) => {
    if (host.hangs) return;
    if (!host.reachable) return void request.socket.destroy();
    const { pathname, search } = new URL(request.url ?? '', host.url);
    if (host.editsPages && pathname.endsWith('.html'))
      return void response.writeHead(308, { location: pathname.replace(/(?:index)?\.html$/, '') + search }).end();
    const name = pathname.replace(/^\/raft\//, '') || 'index.html';
    const path = host.editsPages && existsSync(join(folder, `${name}.html`)) ? `${name}.html` : name;
    host.requests.push(path);
    const failure = host.failures.get(path);
    if (failure !== undefined) return void response.writeHead(failure).end();
    try {
      const bytes = readFileSync(join(folder, path));
      response.writeHead(200, { 'content-type': TYPES[extname(path)] ?? 'application/octet-stream' });
      response.end(host.editsPages && path.endsWith('.html') ? edited(bytes.toString()) : bytes);
    } catch {
      response.writeHead(404).end();
    }
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  host.url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/raft/`;
  return host;
}

/** Turns the build in the folder into a newer one, by renaming every asset and adding a meta tag to `index.html`. */
async function renew(folder: string): Promise<void> {
  const parts = new Set(readdirSync(join(folder, 'assets')));
  const renamed = (name: string) => name.replace(/(\.\w+)$/, '-newer$1');
  for (const name of ['../index.html', ...parts]) {
    const path = join(folder, 'assets', name);
    if (!/\.(js|css|html)$/.test(name)) continue;
    const text = readFileSync(path, 'utf8').replace(/[\w-]+\.\w+/g, (word) => (parts.has(word) ? renamed(word) : word));
    writeFileSync(path, text.replace('</head>', '<meta name="newer" /></head>'));
  }
  for (const name of parts) renameSync(join(folder, 'assets', name), join(folder, 'assets', renamed(name)));
  // An update must download at once, ignoring the delays that apply on a first visit.
  await writeServiceWorker(folder, NEVER);
}

/** Which of the two builds the page uses, for its document and all loaded files. */
async function buildsIn(page: Page): Promise<string[]> {
  const builds = await page.evaluate(() => {
    const parts = performance
      .getEntriesByType('resource')
      .map(({ name }) => name)
      .filter((name) => name.includes('/assets/'));
    const ofPage = document.querySelector('meta[name="newer"]') === null ? 'older' : 'newer';
    return [ofPage, ...parts.map((name) => (name.includes('-newer.') ? 'newer' : 'older'))];
  });
  return [...new Set(builds)];
}

/** Why the browser would not install the page. Ignores the error about incognito mode. */
async function installFaults(page: Page): Promise<string[]> {
  const browser = await page.context().newCDPSession(page);
  const { installabilityErrors } = await browser.send('Page.getInstallabilityErrors');
  const ids = installabilityErrors.map(({ errorId }) => errorId);
  return ids.filter((id) => id !== 'in-incognito');
}

const cachesOf = (page: Page) => page.evaluate(async () => (await caches.keys()).length);
const isKept = (page: Page) =>
  page.evaluate(async () => (await navigator.serviceWorker.ready) && navigator.serviceWorker.controller !== null);

test.describe('with the service worker', () => {
  for (const trigger of ['a reload', 'an unknown link'])
    test(`${trigger} switches to a newer build`, async ({ page, site: { folder, host } }) => {
      const heading = page.getByRole('heading', { level: 1 });
      await page.goto(`${host.url}#no-such-page`);
      await expect(heading).toHaveText(newVersionTexts.notFound.title);
      await expect.poll(() => isKept(page)).toBe(true);
      await page.goto('about:blank');
      await renew(folder);
      await page.goto(`${host.url}#reference`);
      await expect(page.getByText(newVersionTexts.text)).toBeVisible({ timeout: 60_000 });
      await (trigger === 'a reload' ? page.reload() : page.evaluate('location.hash = "#future=1"'));
      await expect(page.locator('meta[name="newer"]')).toHaveCount(1);
    });

  test('the Teach page says when the site is saved, and can try again', async ({ page, site: { folder, host } }) => {
    const { offline } = en.teach;
    // The Teach page must start the download at once, ignoring the delays that apply on a first visit.
    await writeServiceWorker(folder, NEVER);
    renameSync(join(folder, 'book.js'), join(folder, 'missing'));
    await page.goto(`${host.url}#teach`);
    await expect(page.getByText(offline.failed)).toBeVisible();
    renameSync(join(folder, 'missing'), join(folder, 'book.js'));
    await page.getByRole('button', { name: offline.retry }).click();
    await expect(page.getByText(offline.ready)).toBeVisible();
    host.reachable = false;
    await page.reload();
    await expect(page.getByText(offline.ready)).toBeVisible();
  });

  test('an open Teach page checks the cache again when the reader returns to its tab', async ({
    page,
    site: { host },
  }) => {
    await page.goto(`${host.url}#teach`);
    await expect(page.getByText(en.teach.offline.ready)).toBeVisible();
    host.reachable = false;
    await page.evaluate(async () => {
      for (const name of await caches.keys()) await caches.delete(name);
      document.dispatchEvent(new Event('visibilitychange'));
    });
    await expect(page.getByText(en.teach.offline.failed)).toBeVisible();
  });

  test('the saved site starts when the network hangs instead of failing', async ({ page, site: { host } }) => {
    await page.goto(`${host.url}#teach`);
    await expect(page.getByText(en.teach.offline.ready)).toBeVisible();
    await expect.poll(() => isKept(page)).toBe(true);
    await page.goto('about:blank');
    host.hangs = true;
    await page.goto(host.url, { waitUntil: 'commit' });
    await expect(page.getByRole('button', { name: inState('leader') })).toHaveCount(1);
    await page.evaluate('location.hash = "#teach"');
    await expect(page.getByText(en.teach.offline.ready)).toBeVisible();
  });

  test('on a host that edits pages, the site works offline and a new build reaches a returning visitor', async ({
    page,
    site: { folder, host },
  }) => {
    host.editsPages = true;
    await page.goto(`${host.url}#teach`);
    await expect(page.getByText(en.teach.offline.ready)).toBeVisible();
    await expect.poll(() => isKept(page)).toBe(true);
    host.reachable = false;
    await page.goto(`${host.url}book`);
    await expect(page.locator('#leader-election')).toBeVisible();
    await page.goto(host.url);
    await expect(page.locator('#beacon')).toHaveCount(1);
    await expectCodeToRun(page);

    await page.goto('about:blank');
    await renew(folder);
    host.reachable = true;
    await page.goto(`${host.url}#reference`);
    await page.getByRole('button', { name: en.newVersion.reload }).click({ timeout: 60_000 });
    await expect(page.locator('meta[name="newer"]')).toHaveCount(1);
  });

  test('the article reloads offline at the URL that a host redirected it to', async ({ page, site: { host } }) => {
    host.editsPages = true;
    await page.goto(`${host.url}book.zh.html`);
    await expect.poll(() => isKept(page)).toBe(true);
    await page.goto(`${host.url}book.html`);
    await expect(page).toHaveURL(`${host.url}book`);
    host.reachable = false;
    await page.reload();
    await page.locator('#leader-election figure button').first().click();
    await expect(page.locator('#leader-election figure').first()).toHaveAttribute('data-state', 'ready');
  });

  test('a page from another build is rejected', async ({ page, site: { folder, host } }) => {
    const stale = readFileSync(join(folder, 'book.html'), 'utf8');
    writeFileSync(join(folder, 'book.html'), stale.replace('<title>', '<title>Newer '));
    await writeServiceWorker(folder, AT_ONCE);
    writeFileSync(join(folder, 'book.html'), stale);
    await page.goto(`${host.url}#teach`);
    await expect(page.getByText(en.teach.offline.failed)).toBeVisible();
    expect(await cachesOf(page)).toBe(0);
  });

  for (const status of [429, 503])
    test(`after a ${status} response, the download resumes where it stopped`, async ({ page, site }) => {
      const { folder, host } = site;
      const { offline } = en.teach;
      // Only the Teach page starts the download, so there is exactly one attempt.
      await writeServiceWorker(folder, NEVER);
      host.failures.set('own-code.html', status);
      await page.goto(`${host.url}#teach`);
      await expect(page.getByText(offline.failed)).toBeVisible();
      host.failures.clear();
      host.requests.length = 0;
      await page.getByRole('button', { name: offline.retry }).click();
      await expect(page.getByText(offline.ready)).toBeVisible();
      expect(host.requests).toContain('own-code.html');
      expect(host.requests.length).toBeLessThan(20);
    });

  test('Teach refills a cache that another site emptied, or says that it can’t', async ({ page, site: { host } }) => {
    const { offline } = en.teach;
    await page.goto(`${host.url}#teach`);
    await expect(page.getByText(offline.ready)).toBeVisible();
    await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
    host.failures.set('own-code.html', 503);
    await page.reload();
    await expect(page.getByText(offline.failed)).toBeVisible();
    host.failures.clear();
    await page.getByRole('button', { name: offline.retry }).click();
    await expect(page.getByText(offline.ready)).toBeVisible();
    host.reachable = false;
    await page.reload();
    await expect(page.getByText(offline.ready)).toBeVisible();
  });

  test('Teach also refills a cache that was emptied during the first download', async ({ page, site }) => {
    await writeServiceWorker(site.folder, NEVER);
    await page.goto(`${site.host.url}#learn`);
    await expect.poll(() => page.evaluate(() => caches.keys())).toHaveLength(1);
    await page.evaluate(async () => caches.delete((await caches.keys())[0]));
    await page.goto(`${site.host.url}#teach`);
    await expect(page.getByText(en.teach.offline.ready)).toBeVisible();
    expect(await page.evaluate(async () => (await caches.match('own-code.html'))?.ok)).toBe(true);
  });

  test('a first visit spaces out its downloads until the Teach page is opened', async ({ page, site }) => {
    await writeServiceWorker(site.folder, { delayMs: 0, intervalMs: 1000 });
    const saved = () =>
      page.evaluate(async () => {
        const [name] = await caches.keys();
        return name === undefined ? 0 : (await (await caches.open(name)).keys()).length;
      });
    const start = Date.now();
    await page.goto(`${site.host.url}#reference`);
    await expect.poll(saved).toBeGreaterThan(2);
    // A busy machine can only lower the count.
    expect(await saved()).toBeLessThanOrEqual((Date.now() - start) / 1000);
    await page.evaluate('location.hash = "#teach"');
    await expect(page.getByText(en.teach.offline.ready)).toBeVisible();
  });

  for (const first of ['book.html', '#reference'])
    test(`after a visit to ${first}, the article works offline and a reload updates it`, async ({
      page,
      site: { folder, host },
    }) => {
      await page.goto(host.url + first);
      await expect.poll(() => isKept(page)).toBe(true);
      const hasSite = await page.evaluate(async () => (await caches.match('index.html')) !== undefined);
      expect(hasSite).toBe(first !== 'book.html');
      host.reachable = false;
      await page.goto(`${host.url}book.html`);
      await page.locator('#leader-election figure button').first().click();
      await expect(page.locator('#leader-election figure').first()).toHaveAttribute('data-state', 'ready');
      host.reachable = true;
      writeFileSync(join(folder, 'book.html'), '<title>Newer</title>');
      await page.reload();
      await expect(page).toHaveTitle('Newer');
    });

  test('the hosted page works offline after the first visit, and never mixes two builds', async ({
    page,
    context,
    site: { folder, host },
  }) => {
    await page.goto(host.url);
    await expect.poll(() => isKept(page)).toBe(true);
    host.reachable = false;
    await page.reload();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(en.home.title);
    await page.goto(`${host.url}#scenario=figure-8&t=440`);
    await expect(page.getByRole('button', { name: serverLabel(5, 'crashed') })).toBeVisible();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: en.search.field }).fill(zh.glossary['split-brain'].forms[0]);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { name: en.majoritiesFaq['two-leaders'].ask })).toBeVisible();
    await expect(
      page.getByRole('main').getByRole('button', { name: en.glossary.term.forms[0], exact: true }),
    ).toBeVisible();
    await expectCodeToRun(page);
    await page.goBack();
    expect(await cachesOf(page)).toBe(1);
    expect(await installFaults(page)).toEqual([]);

    // With a newer build online, open pages keep using theirs, even for files not loaded yet.
    await renew(folder);
    host.reachable = true;
    const other = await context.newPage();
    await other.goto(host.url);
    await expect(other.getByText(en.newVersion.text)).toBeVisible();
    expect(await buildsIn(other)).toEqual(['older']);
    await other.getByRole('button', { name: en.newVersion.reload }).click();
    await expect.poll(() => other.locator('meta[name="newer"]').count()).toBe(1);
    await expect(other.getByRole('heading', { level: 1 })).toHaveText(en.home.title);
    expect(await buildsIn(other)).toEqual(['newer']);
    expect(await cachesOf(other)).toBe(2);

    await page.evaluate('location.hash = "#lab=figure-16&trials=1"');
    await page.getByRole('button', { name: en.lab.run, exact: true }).click();
    await expect(page.locator('.run-bar__status')).toContainText(matching(en.lab.finished(ANY_TEXT)));
    await page.getByRole('button', { name: zh.languageMetadata.switchTo }).click();
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
    expect(await buildsIn(page)).toEqual(['older']);

    // A scenario's share page redirects to the scenario, in the saved language.
    await other.goto(`${host.url}s/figure-8.html`);
    await expect(other.locator('[data-server]')).toHaveCount(5);
    expect(other.url()).toContain(`${host.url}#`);
    await other.getByRole('button', { name: zh.app.header.menu }).click();
    await other.getByRole('menuitem', { name: startingWith(zh.commands.share.label) }).click();
    await expect(other.getByRole('group', { name: zh.panels.share.preview })).toHaveText(
      `${host.url}s/figure-8.zh.html`,
    );

    // Once the last page of the old build closes, that build is deleted, and the new one works fully offline.
    await page.reload();
    await expect.poll(() => cachesOf(page)).toBe(1);
    host.reachable = false;
    await page.reload();
    await expect(page.locator('.run-bar__status')).toBeVisible();
    expect(await buildsIn(page)).toEqual(['newer']);

    // An incomplete upload is ignored.
    host.reachable = true;
    const script = readFileSync(join(folder, 'sw.js'), 'utf8');
    const torn = script.replace(/BUILD = '\w{8}/, "BUILD = 'torntorn").replace(/"\w{8}"\]/, '"00000000"]');
    writeFileSync(join(folder, 'sw.js'), torn);
    await page.evaluate(async () => {
      const registration = await navigator.serviceWorker.ready;
      await registration.update().catch(() => undefined);
      const worker = registration.installing;
      if (worker !== null && worker.state === 'installing')
        await new Promise((done) => worker.addEventListener('statechange', done, { once: true }));
    });
    expect(await page.evaluate(async () => (await navigator.serviceWorker.ready).waiting)).toBeNull();
    await expect.poll(() => cachesOf(page)).toBe(1);
  });
});
