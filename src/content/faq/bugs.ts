/** Bugs that real libraries had, each with its public report. We wrote the runs that reproduce them. */
import { type FaqQuestion, type FaqTopic, type RealBug, stepsRef } from './faq-types';

type Runs = Pick<FaqQuestion, 'at' | 'safeWay'>;

/** A bug's two scenes in `content/tours/bugs.*.raft`. */
const ownRuns = (id: string): Runs => ({ at: stepsRef('bugs', id, `${id}-harm`), safeWay: ownSafeWay(id) });
const ownSafeWay = (id: string) => stepsRef('bugs', `${id}-rule`, `${id}-safe`);

/** @param report the report's path on GitHub */
function realBug(
  id: string,
  article: string,
  bug: RealBug,
  report: string,
  next: readonly string[],
  runs = ownRuns(id),
): FaqQuestion {
  return {
    id: `bug-${id}`,
    article,
    ...runs,
    bug,
    next: [`summary=${bug.line}`, ...next],
    sources: [{ title: report.replace(/\/(issues|pull)\//, '#'), url: `https://github.com/${report}` }],
  };
}

export const bugFaq: FaqTopic = {
  id: 'bugs',
  questions: [
    {
      id: 'debug-lab',
      article: 'the-algorithm',
      at: { scenario: 'break-lengthOnly' },
      next: ['summary', 'write=grantVote', 'question=bug-vote-cleared', 'question=bug-old-term-counted'],
    },
    realBug(
      'vote-cleared',
      'leader-election',
      { rule: 'sameTermClearsVote', line: 'one-vote', project: 'Camunda (Zeebe)', year: 2020, isFixed: true },
      'camunda/camunda/issues/5356',
      ['question=voted-for-null', 'question=bug-vote-not-saved'],
    ),
    realBug(
      'vote-not-saved',
      'persistence',
      { rule: 'noPersistVote', line: 'voted-for', project: 'SeaweedFS', year: 2026, isFixed: true },
      'seaweedfs/raft/pull/9',
      ['write=persist', 'question=bug-vote-cleared'],
      { at: stepsRef('tour-2', 'disk', 'two-leaders'), safeWay: stepsRef('tour-2', 'voted-for', 'remembers') },
    ),
    realBug(
      'stale-vote',
      'counting-votes',
      { rule: 'countStaleReplies', line: 'older-term', project: 'little-raft', year: 2025, isFixed: true },
      'andreev-io/little-raft/issues/44',
      ['question=bug-vote-cleared'],
    ),
    realBug(
      'timer-reset',
      'resetting-the-timer',
      { rule: 'timerOnAnyRpc', line: 'timer', project: 'NATS Server', year: 2024, isFixed: true },
      'nats-io/nats-server/pull/5315',
      ['question=no-new-leader', 'question=endless-elections'],
    ),
    realBug(
      'log-comparison',
      'election-restriction',
      { rule: 'termAndLength', line: 'up-to-date', project: 'hashicorp/raft', year: 2016, isFixed: true },
      'hashicorp/raft/issues/94',
      ['write=grantVote', 'question=no-new-leader'],
    ),
    realBug(
      'blind-truncation',
      'log-repair',
      { rule: 'overTruncate', line: 'append', project: 'willemt/raft', year: 2017, isFixed: true },
      'willemt/raft/issues/37',
      ['write=keepEntries', 'question=late-append'],
      {
        at: stepsRef('tour-2', 'delete-all', 'deletes-word'),
        safeWay: stepsRef('tour-2', 'only-conflict', 'only-conflict'),
      },
    ),
    realBug(
      'commit-not-capped',
      'leftovers-and-late-replies',
      { rule: 'commitNoMin', line: 'follow-commit', project: 'CCF', year: 2026, isFixed: true },
      'microsoft/CCF/pull/8172',
      ['question=bug-match-too-high'],
    ),
    realBug(
      'old-term-counted',
      'commit-rule',
      { rule: 'commitOldTerm', line: 'commit', project: 'PySyncObj', year: 2022, isFixed: true },
      'bakwc/PySyncObj/issues/169',
      ['write=commitEntries', 'question=figure-8'],
      {
        at: stepsRef('tour-2', 'on-majority', 'figure-8'),
        safeWay: stepsRef('tour-2', 'not-committed', 'rival-refused'),
      },
    ),
    realBug(
      'reply-before-disk',
      'persistence',
      { rule: 'ackBeforeFsync', line: 'on-disk', project: 'TiKV', year: 2016, isFixed: false },
      'tikv/tikv/issues/994',
      ['write=persist', 'question=lying-disk'],
      { at: stepsRef('tour-2', 'slow-disk', 'log-lost'), safeWay: ownSafeWay('reply-before-disk') },
    ),
    realBug(
      'match-too-high',
      'leftovers-and-late-replies',
      { rule: 'matchWholeLog', line: 'send', project: 'RavenDB', year: 2019, isFixed: true },
      'ravendb/ravendb/pull/9330',
      ['question=three-indexes', 'question=bug-commit-not-capped'],
    ),
    realBug(
      'stale-snapshot',
      'late-snapshots',
      { rule: 'snapshotRules', line: 'install', project: 'openraft', year: 2022, isFixed: true },
      'databendlabs/openraft/pull/543',
      ['question=old-snapshot'],
    ),
    realBug(
      'read-unchecked',
      'linearizable-reads',
      { rule: 'readLocal', line: 'read', project: 'etcd', year: 2014, isFixed: false },
      'etcd-io/etcd/issues/741',
      ['question=read-index', 'question=bug-read-before-no-op'],
      { at: stepsRef('tour-3', 'read', 'stale'), safeWay: stepsRef('tour-3', 'read-again', 'fresh') },
    ),
    realBug(
      'read-before-no-op',
      'linearizable-reads',
      { rule: 'readNoNoop', line: 'no-op', project: 'RedisRaft', year: 2020, isFixed: true },
      'RedisLabs/redisraft/pull/22',
      ['question=no-op', 'question=bug-read-unchecked'],
      { ...ownRuns('read-before-no-op'), safeWay: stepsRef('tour-3', 'lags', 'linearizable') },
    ),
    realBug(
      'retry-twice',
      'client-retries',
      { rule: 'noDedup', line: 'serial', project: 'jetcd', year: 2025, isFixed: true },
      'etcd-io/jetcd/issues/1444',
      ['question=charged-once', 'question=client-retries'],
      { at: stepsRef('tour-3', 'no-answer', 'twice'), safeWay: stepsRef('tour-3', 'serial', 'once') },
    ),
    realBug(
      'early-change',
      'membership-changes',
      { rule: 'configBeforeNoop', line: 'one-server', project: 'Copycat', year: 2015, isFixed: true },
      'atomix/copycat/issues/23',
      ['question=change-overwritten', 'question=joint-consensus'],
    ),
  ],
};

export const REAL_BUGS = bugFaq.questions.flatMap(({ id, bug }) => (bug ? [{ id, ...bug }] : []));

/** The URL hash of the answer about the bug that disabling this rule reproduces, or null if there's none. */
export function bugAddressOf(rule: RealBug['rule'] | null): string | null {
  const found = REAL_BUGS.find((bug) => bug.rule === rule);
  return found ? `#question=${found.id}` : null;
}
