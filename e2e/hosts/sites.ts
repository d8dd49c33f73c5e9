/** Serves the built page and the host pages for the tests in one file. */
import { test } from '@playwright/test';
import { type ServedSite, serveBuild, serveHosts } from './serve';

/** @param pages pages created by the test, by path */
export function servedSites(pages: Readonly<Record<string, string>> = {}): { build: ServedSite; hosts: ServedSite } {
  const sites = {} as { build: ServedSite; hosts: ServedSite };
  test.beforeAll(async () => {
    sites.build = await serveBuild();
    sites.hosts = await serveHosts(sites.build.url, pages);
  });
  test.afterAll(() => {
    sites.hosts.close();
    sites.build.close();
  });
  return sites;
}
