import { expect, test } from 'vitest';
import { findScenario } from '../../content/scenarios';
import { simulateRaftRun } from '../../engine/sim';
import { isCommandPermitted } from '../frame/permissions';
import { clusterEventKinds } from './cluster-events';

const kindsIn = (id: string): Set<string> => {
  const scenario = findScenario(id);
  const found = new Set<string>();
  if (scenario === null) throw new Error(id);
  simulateRaftRun(scenario.run, scenario.until, (transition) => {
    for (const kind of clusterEventKinds(transition)) found.add(kind);
  });
  return found;
};

test('the events of scenarios have the names that hosts subscribe to', () => {
  const all = [
    'two-leaders',
    'leader-crash',
    'joint-consensus',
    'install-snapshot',
    'lagging-follower',
    'figure-7',
    'isolated-returns',
  ];
  const found = new Set(all.flatMap((id) => [...kindsIn(id)]));
  expect([...found].sort()).toEqual([
    'append',
    'apply',
    'commit',
    'configuration',
    'crash',
    'election',
    'leader',
    'partition',
    'reject',
    'repair',
    'restart',
    'snapshot',
    'stepDown',
    'truncate',
    'vote',
  ]);
});

test('readers may do what the author allows, and may always look', () => {
  expect(isCommandPermitted('crash', ['crash'])).toBe(true);
  expect(isCommandPermitted('crash', ['timer'])).toBe(false);
  expect(isCommandPermitted('expireTimer', ['timer'])).toBe(true);
  expect(isCommandPermitted('eventForward', [])).toBe(true);
  expect(isCommandPermitted('undo', [])).toBe(false);
  // These commands open panels, which embeds don't have.
  expect(isCommandPermitted('machine', ['crash', 'timer'])).toBe(false);
  expect(isCommandPermitted('palette', ['crash'])).toBe(false);
});
