import { describe, expect, it } from 'vitest';
import { MILLISECOND } from '../../engine/sim';
import { manyGroupsScenario, replicationScenario } from '../scenarios';
import { ms, on } from '../vocabulary';
import type { Chapter, ChapterStep, StepMatcher } from './chapter-types';
import { captionValuesAt, clusterAtStep, locateSteps } from './locate-steps';
import { defineStep } from './step-builders';

const chapterOf = (...steps: ChapterStep[]): Chapter => ({
  id: 'trial',
  logs: false,
  acts: [{ scenario: replicationScenario, steps }],
});

const anything = { holds: () => true };
const at = (chapter: Chapter, index = 0) => {
  const positions = locateSteps(chapter);
  if (!positions.ok) throw new Error(positions.error);
  return clusterAtStep(chapter, positions.value[index]);
};
const timesOf = (chapter: Chapter) => {
  const positions = locateSteps(chapter);
  return positions.ok ? positions.value.map(({ time }) => time / MILLISECOND) : positions.error;
};

describe('the moment of a step', () => {
  it('is the first match after the previous step', () => {
    const chapter = chapterOf(
      defineStep('begin', on.start, '§5', anything),
      defineStep('one', on.electionStart(1), '§5', anything),
    );
    expect(timesOf(chapter)).toEqual([0, 20.001]);
    const twice = chapterOf(
      defineStep('one', on.rule('grantVote'), '§5', anything),
      defineStep('two', on.rule('grantVote'), '§5', anything),
    );
    expect(timesOf(twice)).toEqual([31.721, 32.458]);
  });

  it('is when messages are halfway, or later or earlier by a given time', () => {
    const midway = chapterOf(defineStep('ask', on.send('RequestVote', 1), '§5', { ...anything, pause: 'midway' }));
    const [flight] = at(midway).flights('RequestVote', { from: 1, to: 2 });
    expect(at(midway).time).toBe(Math.round((flight.sentAt + flight.arrivesAt) / 2));
    expect(timesOf(chapterOf(defineStep('lead', on.elected(1), '§5', { ...anything, pause: ms(-10) })))).toEqual([
      38.749,
    ]);
    expect(timesOf(chapterOf(defineStep('lead', on.elected(1), '§5', { ...anything, pause: ms(2) })))).toEqual([
      50.749,
    ]);
  });

  it('is reported if it never comes, or comes in the wrong order', () => {
    expect(timesOf(chapterOf(defineStep('nobody', on.elected(2), '§5', anything)))).toBe('trial/nobody');
    const late = chapterOf(
      defineStep('lead', on.elected(1), '§5', anything),
      defineStep('stand', on.electionStart(1), '§5', anything),
    );
    expect(timesOf(late)).toBe('trial/stand');
    const back = chapterOf(
      defineStep('lead', on.elected(1), '§5', anything),
      defineStep('early', on.append(2, 1), '§5', { ...anything, pause: ms(-200) }),
    );
    expect(timesOf(back)).toBe('trial/early');
  });

  it('is found by events of logs, commits, clients and the whole cluster', () => {
    const found = (when: StepMatcher) => timesOf(chapterOf(defineStep('it', when, '§5', anything)));
    expect(found(on.append(2, 3))).toEqual([221.825]);
    expect(found(on.commit(2, 1))).toEqual([233.01]);
    expect(found(on.commit(2))).toEqual([233.01]);
    expect(found(on.clientResponse())).toEqual([245.552]);
    expect(found(on.clientResponse('unknown'))).toBe('trial/it');
    expect(found(on.action('clientRequest'))).toEqual([150]);
    expect(found(on.action('crash', 1))).toBe('trial/it');
    expect(found(on.receive('ClientRequest', 5))).toEqual([167.727]);
    expect(found(on.allOf(on.rule('heartbeat'), on.send('AppendEntries', 1, 3)))).toEqual([123.749]);
    expect(found(on.condition(({ hosts }) => hosts.every(({ server }) => server.commitIndex >= 2)))).toEqual([293.504]);
  });
});

describe('an instant', () => {
  it('knows the leader, the votes and who stores what', () => {
    const instant = at(chapterOf(defineStep('commit', on.commit(2, 1), '§5', anything)));
    expect([instant.leaders, instant.candidates, instant.crashed]).toEqual([[1], [], []]);
    expect([instant.term, instant.majority]).toEqual([1, 3]);
    expect(instant.voters(1)).toEqual([1, 2, 3, 4, 5]);
    expect(instant.holders(2, 1)).toEqual([1, 2, 3, 4, 5]);
    expect(instant.holders(2, 2)).toEqual([]);
    expect([instant.value(1, 'x'), instant.value(2, 'x')]).toEqual(['1', null]);
    expect(instant.client.pending).toHaveLength(1);
    expect(instant.isPartitioned(1, 2)).toBe(false);
  });

  it('gives every caption facts about its leader and its acting server', () => {
    const commit = defineStep('commit', on.commit(2, 1), '§5', { ...anything, facts: () => ({ own: { text: 'x' } }) });
    expect(captionValuesAt(commit, at(chapterOf(commit)))).toEqual({
      all: { count: 5 },
      majority: { count: 3 },
      term: { number: 1 },
      actor: { servers: [1] },
      actorTerm: { number: 1 },
      leader: { servers: [1] },
      leaderTerm: { number: 1 },
      last: { number: 2 },
      commit: { number: 2 },
      own: { text: 'x' },
    });
    const begin = defineStep('begin', on.start, '§5', anything);
    expect(Object.keys(captionValuesAt(begin, at(chapterOf(begin))))).toEqual(['all', 'majority', 'term']);
  });
});

it('of another group is searched for in that group, and can query any group', () => {
  const lead = { ...defineStep('lead', on.elected(2), '§5.2', anything), group: 2 };
  const chapter: Chapter = {
    id: 'trial',
    logs: false,
    acts: [{ scenario: manyGroupsScenario, steps: [lead] }],
  };
  const instant = at(chapter);
  expect([instant.leaders, instant.groupCount, instant.transition.server]).toEqual([[2], 3, 2]);
  expect(instant.group(1).candidates).toEqual([1]);
  expect(instant.group(2).leaders).toEqual([2]);
  expect(timesOf({ ...chapter, acts: [{ scenario: manyGroupsScenario, steps: [{ ...lead, group: 1 }] }] })).toBe(
    'trial/lead',
  );
});
