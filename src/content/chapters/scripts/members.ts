import type { LogIndex, ServerId } from '../../../engine/cluster-model';
import {
  abruptMembershipChangeScenario,
  addAServerScenario,
  deferredMembershipChangesScenario,
  earlyMembershipChangeScenario,
  jointConsensusScenario,
  slowNewcomerScenario,
} from '../../scenarios';
import { fact, on } from '../../vocabulary';
import type { Chapter } from '../chapter-types';
import type { ClusterAtStep } from '../cluster-at-step';
import { defineStep, logCells } from '../step-builders';

const voters = (at: ClusterAtStep, id: ServerId) => at.server(id).configuration.voters;
const next = (at: ClusterAtStep, id: ServerId) => at.server(id).configuration.next ?? [];
/** Servers that this leader knows to store an entry, including itself. */
const known = (at: ClusterAtStep, id: ServerId, index: LogIndex) =>
  at.ids.filter((other) => (at.server(id).matchIndex[other] ?? 0) >= index);
const votes = (at: ClusterAtStep, id: ServerId) => at.server(id).votesGranted.toSorted();
const isOff = (at: ClusterAtStep, rule: string) => at.server(1).options.off.join() === rule;

/** The dissertation has the bug, so the rule's source is the author's correction on the raft-dev list. */
const BUG_REPORT = 'Ongaro on raft-dev (2015)';

const { run: earlyRun } = earlyMembershipChangeScenario;
/** The same events as in the bug, with every rule on. */
const fixedRun = { ...earlyRun, config: { ...earlyRun.config, options: { ...earlyRun.config.options, off: [] } } };

export const chapter: Chapter = {
  id: 'members',
  basics: 'tour-3/swap',
  without: ['terms'],
  acts: [
    {
      scenario: abruptMembershipChangeScenario,
      steps: [
        defineStep('jump-ask', on.action('changeMembers'), '§6, Figure 10', {
          part: 'jump',
          aside: true,
          facts: (at) => ({ count: fact.count(voters(at, 3).length), fresh: fact.servers(4, 5) }),
          about: { servers: [4, 5], claim: { type: 'members', of: [3] } },
          holds: (at) => isOff(at, 'configJump') && voters(at, 3).join() === '1,2,3' && at.leaders.join() === '3',
        }),
        defineStep('jump-entry', on.rule('changeMember', 3), '§6, Figure 10', {
          aside: true,
          facts: () => ({ rest: fact.servers(1, 2) }),
          about: { servers: [3, 1, 2], claim: { type: 'members', of: [1, 3] } },
          holds: (at) =>
            voters(at, 3).length === 5 && [1, 2].every((id) => voters(at, id).length === 3 && at.isPartitioned(3, id)),
        }),
        defineStep('jump-old', on.elected(1), '§6, Figure 10', {
          aside: true,
          facts: (at) => ({
            count: fact.count(votes(at, 1).length),
            of: fact.count(voters(at, 1).length),
            rival: fact.servers(4),
          }),
          about: { servers: [1, 4], claim: { type: 'members', of: [1], count: 'votes' } },
          shows: ['terms'],
          holds: (at) => voters(at, 1).join() === '1,2,3' && votes(at, 1).join() === '1,2',
        }),
        defineStep('jump-both', on.elected(4), '§6, Figure 10', {
          aside: true,
          about: { servers: [4], claim: { type: 'overlap', of: [{ candidate: 1 }, { candidate: 4 }] } },
          shows: ['terms', 'verdicts'],
          holds: (at) =>
            voters(at, 4).length === 5 &&
            votes(at, 4).join() === '3,4,5' &&
            [1, 4].every((id) => at.server(id).role === 'leader' && at.server(id).currentTerm === 2),
        }),
        defineStep(
          'jump-told',
          on.condition(({ clients }) => clients.every(({ recent }) => recent.length === 1)),
          '§6, Figure 3',
          {
            aside: true,
            facts: (at) => ({ one: fact.text(at.lastReply(1)), other: fact.text(at.lastReply(2)) }),
            about: { servers: [1, 4], client: true },
            holds: (at) => at.value(1, 'x') === '1' && at.value(4, 'x') === '2' && isOff(at, 'configJump'),
          },
        ),
      ],
    },
    {
      scenario: jointConsensusScenario,
      steps: [
        defineStep('joint-learn', on.action('changeMembers'), '§6', {
          part: 'joint',
          aside: true,
          pause: 'midway',
          facts: (at) => ({ fresh: fact.servers(...(at.server(1).catchUp?.newcomers ?? [])) }),
          about: { servers: [4, 5], messages: false },
          holds: (at) => voters(at, 1).join() === '1,2,3' && at.server(1).catchUp?.newcomers.join() === '4,5',
        }),
        defineStep('joint-begin', on.rule('beginJoint', 1), '§6', {
          aside: true,
          about: { servers: [1], cells: [logCells([1], 3)], claim: { type: 'members', of: [1] } },
          holds: (at) => voters(at, 1).join() === '1,2,3' && next(at, 1).join() === '3,4,5' && at.log(1).length === 3,
        }),
        defineStep(
          'joint-half',
          on.condition(({ hosts }) => hosts[0].server.matchIndex[5] >= 3),
          '§6',
          {
            aside: true,
            about: { servers: [1], cells: [logCells([1], 3)], claim: { type: 'members', of: [1], count: 3 } },
            holds: (at) =>
              known(at, 1, 3).filter((id) => next(at, 1).includes(id)).length >= 2 &&
              known(at, 1, 3).filter((id) => voters(at, 1).includes(id)).length < 2 &&
              at.server(1).commitIndex === 2,
          },
        ),
        defineStep('joint-commit', on.rule('leaveJoint', 1), '§6', {
          aside: true,
          about: { servers: [1], cells: [logCells([1], 3)], claim: { type: 'members', of: [1], count: 3 } },
          holds: (at) =>
            at.server(1).commitIndex === 3 &&
            known(at, 1, 3).join() === '1,2,4,5' &&
            voters(at, 1).join() === '3,4,5' &&
            at.log(1).length === 4,
        }),
        defineStep('joint-leave', on.rule('leaveCluster', 1), '§6', {
          aside: true,
          about: { servers: [1], cells: [logCells([1], 4)] },
          holds: (at) =>
            at.server(1).commitIndex === 4 && at.server(1).role === 'follower' && !voters(at, 1).includes(1),
        }),
        defineStep('joint-lead', on.elected(3), '§6', {
          aside: true,
          facts: () => ({ removed: fact.servers(2) }),
          about: { servers: [3, 2], claim: { type: 'members', of: [3], count: 'votes' } },
          holds: (at) => at.leaders.join() === '3' && at.candidates.join() === '2' && voters(at, 3).join() === '3,4,5',
        }),
      ],
    },
    {
      scenario: addAServerScenario,
      without: ['indexes'],
      steps: [
        defineStep('one-learn', on.action('changeMembers'), 'D§4.1, D§4.2.1', {
          part: 'one',
          pause: 'midway',
          facts: () => ({ fresh: fact.servers(4) }),
          about: { servers: [4] },
          holds: (at) => at.server(4).log.index === 0 && voters(at, 1).length === 3 && at.server(1).catchUp !== null,
        }),
        defineStep('one-entry', on.rule('changeMember', 1), 'D§4.1, D§4.2.1', {
          facts: (at) => ({ fresh: fact.servers(4), need: fact.count(3), after: fact.count(voters(at, 1).length) }),
          about: { servers: [4, 1], cells: [logCells([1], 4)], claim: { type: 'members', of: [1] } },
          holds: (at) =>
            at.server(1).matchIndex[4] === 3 &&
            voters(at, 1).length === 4 &&
            at.log(1).length === 4 &&
            voters(at, 2).length === 3,
        }),
        defineStep('one-commit', on.commit(4, 1), 'D§4.1', {
          facts: (at) => ({ count: fact.count(at.majority), after: fact.count(voters(at, 1).length) }),
          about: { cells: [logCells([1], 4)], claim: { type: 'members', of: [1], count: 4 } },
          holds: (at) => at.server(1).commitIndex === 4 && known(at, 1, 4).length === 3 && at.majority === 3,
        }),
      ],
    },
    {
      scenario: slowNewcomerScenario,
      hidesCommands: true,
      without: ['indexes'],
      steps: [
        defineStep('slow-behind', on.append(3, 1), 'D§4.2.1', {
          part: 'slow',
          facts: () => ({ slow: fact.servers(4) }),
          focus: { servers: [1, 4] },
          about: { servers: [4], cells: [logCells([1], 3)], catchUp: true, messages: true },
          holds: (at) => at.server(1).catchUp?.target === 2 && at.log(4).length === 0 && !voters(at, 1).includes(4),
        }),
        defineStep(
          'slow-round',
          on.condition(({ hosts }) => hosts[0].server.catchUp?.round === 10),
          'D§4.2.1',
          {
            aside: true,
            facts: () => ({ slow: fact.servers(4) }),
            about: { servers: [4], catchUp: true },
            holds: (at) =>
              at.server(1).matchIndex[4] < (at.server(1).catchUp?.target ?? 0) && !voters(at, 1).includes(4),
          },
        ),
        defineStep('slow', on.rule('giveUpCatchUp', 1), 'D§4.2.1', {
          facts: () => ({ slow: fact.servers(4), rounds: fact.number(10) }),
          focus: { servers: [1, 4] },
          about: { servers: [1, 4], cells: [logCells([1], 22)], catchUp: true },
          shows: ['verdicts'],
          holds: (at) =>
            at.server(1).catchUp === null &&
            voters(at, 1).join() === '1,2,3' &&
            at.ids.length === 4 &&
            at.log(1).length === 22 &&
            at.log(4).length === 21,
        }),
      ],
    },
    {
      scenario: deferredMembershipChangesScenario,
      steps: [
        defineStep('wait-early', on.rule('refuseEarlyChange', 1), BUG_REPORT, {
          part: 'wait',
          about: { servers: [1], cells: [logCells([1], 1)] },
          shows: ['verdicts'],
          holds: (at) => at.server(1).commitIndex === 0 && at.log(1).join() === '1' && voters(at, 1).length === 4,
        }),
        defineStep('wait-second', on.rule('refuseSecondChange', 1), 'D§4.1', {
          facts: () => ({ gone: fact.servers(4), fresh: fact.servers(5) }),
          about: { servers: [1, 4, 5], cells: [logCells([1], 2)] },
          shows: ['verdicts'],
          holds: (at) => at.server(1).configurationIndex > at.server(1).commitIndex && voters(at, 1).join() === '1,2,3',
        }),
      ],
    },
    {
      scenario: earlyMembershipChangeScenario,
      steps: [
        defineStep('early-add', on.append(2, 5), BUG_REPORT, {
          part: 'early',
          facts: (at) => ({ fresh: fact.servers(5), count: fact.count(voters(at, 2).length) }),
          about: { servers: [1, 5], cells: [logCells([1, 5], 2)] },
          holds: (at) =>
            isOff(at, 'configBeforeNoop') && voters(at, 1).length === 5 && at.holders(2, 1).join() === '1,5',
        }),
        defineStep('early-next', on.elected(2), BUG_REPORT, {
          about: { servers: [2], claim: { type: 'members', of: [2], count: 'votes' } },
          holds: (at) => voters(at, 2).length === 4 && votes(at, 2).join() === '2,3,4' && at.log(2).join() === '1,2',
        }),
        defineStep('early-remove', on.rule('changeMember', 2), BUG_REPORT, {
          facts: () => ({ gone: fact.servers(1) }),
          about: { servers: [2, 1], cells: [logCells([2], 3)], claim: { type: 'members', of: [2] } },
          holds: (at) =>
            at.server(2).commitIndex < 2 && voters(at, 2).join() === '2,3,4' && isOff(at, 'configBeforeNoop'),
        }),
        defineStep('early-commit', on.commit(3, 2), BUG_REPORT, {
          facts: (at) => ({
            gone: fact.servers(1),
            count: fact.count(known(at, 2, 3).length),
            of: fact.count(voters(at, 2).length),
          }),
          about: { servers: [2, 1], cells: [logCells([2, 3], 3)], claim: { type: 'members', of: [2], count: 3 } },
          holds: (at) => known(at, 2, 3).join() === '2,3' && at.server(2).commitIndex === 3,
        }),
        defineStep('early-back', on.elected(1), BUG_REPORT, {
          about: { servers: [1], claim: { type: 'members', of: [1], count: 'votes' } },
          holds: (at) =>
            votes(at, 1).join() === '1,4,5' &&
            voters(at, 1).length === 5 &&
            at.log(1).join() === '1,1,3' &&
            at.holders(3, 2).join() === '2,3',
        }),
        defineStep('early-lost', on.rule('truncateConflict', 3), BUG_REPORT, {
          aside: true,
          about: { servers: [1, 3] },
          holds: (at) => at.log(3).join() === '1,1,3' && (at.transition.before?.commitIndex ?? 0) === 3,
        }),
        defineStep(
          'early-rule',
          on.condition(({ hosts }) => hosts.every(({ server }) => server.log.term === 3)),
          BUG_REPORT,
          {
            about: { servers: [1, 2] },
            holds: (at) => at.ids.every((id) => voters(at, id).length === 5) && isOff(at, 'configBeforeNoop'),
          },
        ),
      ],
    },
    {
      scenario: { ...earlyMembershipChangeScenario, id: null, run: fixedRun },
      steps: [
        defineStep('fixed-waits', on.rule('refuseEarlyChange', 2), BUG_REPORT, {
          part: 'fixed',
          facts: () => ({ gone: fact.servers(1) }),
          about: { servers: [2, 1], cells: [logCells([2], 2)] },
          shows: ['verdicts'],
          holds: (at) => at.log(2).join() === '1,2' && at.server(2).commitIndex < 2 && voters(at, 2).length === 4,
        }),
        defineStep('fixed-back', on.elected(1), BUG_REPORT, {
          about: { servers: [1] },
          holds: (at) => votes(at, 1).join() === '1,4,5' && at.server(2).commitIndex < 2,
        }),
        defineStep('fixed-safe', on.rule('truncateConflict', 2), BUG_REPORT, {
          tryAt: 'one-commit',
          about: { servers: [1, 2, 3] },
          holds: (at) =>
            at.leaders.join() === '1' && at.transition.before?.log.term === 2 && at.transition.before.commitIndex < 2,
        }),
      ],
    },
  ],
};
