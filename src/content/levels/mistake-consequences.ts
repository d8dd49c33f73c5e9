/** The consequences of a wrong decision, compared with the run in which Raft decides. */

import type { LogIndex, ServerId } from '../../engine/cluster-model';
import { findViolations } from '../../engine/invariants';
import type { Violation } from '../../engine/invariants/safety-property';
import { MILLISECOND, type Microseconds, type Run, SECOND, simulateRaftRun } from '../../engine/sim';
import { type LevelAnswers, levelRunWithAnswers } from './judge-decisions';
import { type BeAServerLevel, USER_PLAYED_SERVER_ID } from './level-types';

interface Delay {
  /**
   * When the event happens after the mistake, and when it would have happened otherwise. `late` is null if it still
   * hasn't happened a second after the level's end.
   */
  readonly late: Microseconds | null;
  readonly usual: Microseconds;
}

export type MistakeConsequence = {
  /** The time at which playback stops, which is normally as soon as the consequence can be seen. */
  readonly at: Microseconds;
} & (
  | { readonly type: 'broken'; readonly violation: Violation }
  /** The next leader is elected later. `server` would have been the leader. */
  | ({ readonly type: 'leader'; readonly server: ServerId } & Delay)
  /** An entry is committed later, either in the whole cluster (`commit`) or on the reader's server (`behind`). */
  | ({ readonly type: 'commit' | 'behind'; readonly index: LogIndex } & Delay)
  /** The mistake had no consequence in this run. */
  | { readonly type: 'none' }
);

/** Shorter delays are not noticeable. */
const MIN_NOTICEABLE_DELAY = 15 * MILLISECOND;
/** Playback waits at most this long for a delayed event, because there's nothing more to see. */
const MAX_SHOWN_DELAY = 400 * MILLISECOND;

/** Playback goes this far past a consequence, so that its effects have begun. */
const MARGIN = 3 * MILLISECOND;

/** @param answers the reader's answers, of which the last is the wrong one */
export function consequenceOfMistake(level: BeAServerLevel, answers: LevelAnswers): MistakeConsequence {
  const since = answers[answers.length - 1].at;
  const end = level.until + SECOND;
  const wrong = levelRunWithAnswers(level, answers);
  const [violation] = findViolations(wrong, end);
  if (violation !== undefined) return { type: 'broken', at: lastSightOf(violation, wrong), violation };
  const right = progressOf(levelRunWithAnswers(level, answers.slice(0, -1)), since, end);
  const now = progressOf(wrong, since, end);
  const lateness = (usual: Microseconds, late: Microseconds | null = null) =>
    late !== null && late - usual <= MIN_NOTICEABLE_DELAY
      ? null
      : { usual, late, at: Math.min(late ?? end, usual + MAX_SHOWN_DELAY) + MARGIN };
  if (right.leader !== null) {
    const late = lateness(right.leader.at, now.leader?.at);
    if (late !== null) return { type: 'leader', server: right.leader.server, ...late };
  }
  for (const type of ['commit', 'behind'] as const) {
    for (const [index, at] of right[type]) {
      const late = at > level.until ? null : lateness(at, now[type].get(index));
      if (late !== null) return { type, index, ...late };
    }
  }
  return { type: 'none', at: level.until };
}

/** A time shortly after a violation, but before any of its servers changes the log or role that shows it. */
function lastSightOf({ at: broken, servers }: Violation, run: Run): Microseconds {
  let last = broken + MARGIN;
  simulateRaftRun(run, last, ({ at, server, before, after }) => {
    const changes = before?.log !== after?.log || before?.role !== after?.role;
    if (at > broken && changes && server !== null && servers.includes(server)) last = Math.min(last, at - 1);
  });
  return last;
}

interface Progress {
  leader: { readonly at: Microseconds; readonly server: ServerId } | null;
  /** When each further entry is first committed by any server (`commit`), and by the reader's server (`behind`). */
  readonly commit: Map<LogIndex, Microseconds>;
  readonly behind: Map<LogIndex, Microseconds>;
}

function progressOf(run: Run, since: Microseconds, end: Microseconds): Progress {
  const progress: Progress = { leader: null, commit: new Map(), behind: new Map() };
  simulateRaftRun(run, end, ({ at, server, rules, before, after }) => {
    if (at <= since || server === null || before === null || after === null) return;
    if (rules.includes('winElection')) progress.leader ??= { at, server };
    for (const known of server === USER_PLAYED_SERVER_ID ? [progress.commit, progress.behind] : [progress.commit]) {
      for (let index = before.commitIndex + 1; index <= after.commitIndex; index++) {
        if (!known.has(index)) known.set(index, at);
      }
    }
  });
  return progress;
}
