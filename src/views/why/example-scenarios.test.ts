import { expect, test } from 'vitest';
import { findScenario } from '../../content/scenarios';
import type { ImplementationMistake } from '../../diagnose/causes';
import { bugOfMistake } from './bug-of-mistake';
import {
  exampleScenarioForMistake,
  SCENARIO_BY_LEADERSHIP_END,
  SCENARIO_BY_MISTAKE,
  SCENARIO_BY_VIOLATION,
} from './example-scenarios';

test('every example is a scenario', () => {
  const vote = { type: 'votedBehind', server: 'a', candidate: 'b', term: 3 } as const;
  const some: ImplementationMistake[] = [
    { type: 'votedTwice', server: 'a', first: 'a', second: 'b', term: 1, isRestarted: true },
    { type: 'votedTwice', server: 'a', first: 'a', second: 'b', term: 1, isRestarted: false },
    { ...vote, index: 1, entryTerm: 2, ownIndex: 2, ownTerm: 2 },
    { ...vote, index: 5, entryTerm: 1, ownIndex: 2, ownTerm: 2 },
    { ...vote, index: 0, entryTerm: 0, ownIndex: 2, ownTerm: 2 },
    { type: 'tooFewVotes', server: 'a', term: 2, votes: 2, voters: 4, oldTerm: null, refusals: 0 },
    { type: 'tooFewVotes', server: 'a', term: 2, votes: 3, voters: 4, oldTerm: 1, refusals: 0 },
  ];
  const ids = [SCENARIO_BY_VIOLATION, SCENARIO_BY_LEADERSHIP_END, SCENARIO_BY_MISTAKE]
    .flatMap((all) => Object.values(all))
    .concat(some.map(exampleScenarioForMistake));
  for (const id of ids) expect(id === null || findScenario(id) !== null, String(id)).toBe(true);
});

test('a mistake leads to a real bug only if that is of its kind', () => {
  const twice = { type: 'votedTwice', server: 'a', first: 'a', second: 'b', term: 1 } as const;
  expect(bugOfMistake({ ...twice, isRestarted: true })).toBe('#question=bug-vote-not-saved');
  expect(bugOfMistake({ ...twice, isRestarted: false })).toBeNull();
  const more = { type: 'confirmedMore', server: 'a', leader: 'b', index: 3, checked: 1 } as const;
  expect(bugOfMistake(more)).toBe('#question=bug-match-too-high');
});
