import { expect, test } from 'vitest';
import { decodeRun, encodeRun } from '../share/run-link';
import { validateRun } from '../share/validate-run';
import {
  type Action,
  defaultRunConfig,
  exactly,
  isLinkCut,
  linksBetween,
  qualityOfLink,
  type Run,
  simulateRaftRun,
  sitesAtEnd,
} from '.';

const sites = [
  { name: 'Dublin', servers: [1, 2] },
  { name: 'London', servers: [3] },
];
const runOf = (...actions: Action[]): Run => ({
  version: 1,
  seed: 1,
  config: { ...defaultRunConfig(3), sites, roundTrips: [{ one: 0, other: 1, time: exactly(12_000) }] },
  actions: actions.map((action, i) => ({ at: 1000 * (i + 1), action })),
});
const addToDublin: Action = { type: 'addServer', site: 0 };

test('a new server is in its site from then on, at that site’s distance from the others', () => {
  const run = runOf(addToDublin, { type: 'addServer', site: 1 });
  expect(simulateRaftRun(run, 999).network.sites).toEqual(sites);
  const { network } = simulateRaftRun(run, 5000);
  expect(network.sites?.map(({ servers }) => String(servers))).toEqual(['1,2,4', '3,5']);
  expect(sitesAtEnd(run)).toEqual(network.sites);
  expect(qualityOfLink(network, 4, 5).latency).toEqual(exactly(6000));
  expect(qualityOfLink(network, 4, 1)).toEqual(run.config.network);
});

test('a new server shares the troubles of its whole site, but not those of one neighbor', () => {
  const links = linksBetween(sites[0], sites[1]);
  const after = (...actions: Action[]) => simulateRaftRun(runOf(...actions, addToDublin), 9000).network;
  const cutOff = (network: ReturnType<typeof after>) => [isLinkCut(network, 4, 1), isLinkCut(network, 3, 4)];
  expect(cutOff(after({ type: 'partition', groups: [[1, 2]] }))).toEqual([false, true]);
  expect(cutOff(after(...links.map((link): Action => ({ type: 'cut', ...link }))))).toEqual([false, true]);
  expect(cutOff(after({ type: 'cut', from: 3, to: 1 }))).toEqual([false, false]);
  const quality = { ...defaultRunConfig().network, loss: 500_000 };
  expect(qualityOfLink(after(...links.map((link): Action => ({ type: 'setLink', ...link, quality }))), 4, 3)).toEqual(
    quality,
  );
});

test('a link keeps each new server’s site, and a run can’t name a site that it doesn’t have', () => {
  const run = runOf(addToDublin, { type: 'addServer', site: 1 }, { type: 'addServer' });
  expect(decodeRun(encodeRun(run))).toMatchObject({ value: { actions: run.actions } });
  expect(validateRun(runOf({ type: 'addServer', site: 2 }))).toMatchObject({
    error: expect.stringContaining('action 1: site'),
  });
});
