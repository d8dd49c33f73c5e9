/** Plays a cluster whose servers are groups of students, and pauses at each decision that a group has to make. */

import { createStore } from 'zustand/vanilla';
import {
  type JudgedLevelDecision,
  levelRunWithAnswers,
  nextPendingLevelDecision,
  type PendingLevelDecision,
  withLevelAnswer,
} from '../../content/levels/judge-decisions';
import type { BeAServerLevel } from '../../content/levels/level-types';
import { randomTimeoutConfig } from '../../content/scenarios';
import type { ServerId } from '../../engine/cluster-model';
import { createRaftRun, type Microseconds, type Run, SECOND } from '../../engine/sim';
import type { ProjectedRunState } from '../../presenting/phone-mirroring';
import type { AppStore } from '../../store';

/** One server times out well before the others, so the first election is uncontested. */
const CLASS_ROLE_PLAY_RUN: Run = createRaftRun(3, randomTimeoutConfig());

const STUDENT_DECISIONS: BeAServerLevel['decides'] = [
  'standForElection',
  'grantVote',
  'countVotes',
  'acceptEntries',
  'commitEntries',
];

const DECISION_HORIZON = 2 * SECOND;

export const nextDecisionForServers = (
  run: Run,
  from: Microseconds,
  players: readonly ServerId[],
): PendingLevelDecision | null =>
  nextPendingLevelDecision({ run, from, until: from + DECISION_HORIZON, decides: STUDENT_DECISIONS }, [], players);

export interface ClassRolePlayState {
  readonly isStarted: boolean;
  /** The decision that a group has to make now, or null if there isn't one. */
  readonly due: PendingLevelDecision | null;
  readonly last: JudgedLevelDecision | null;
}

export type ClassRolePlay = ReturnType<typeof createClassRolePlay>;

/**
 * @param players returns the servers that currently have a group. Raft decides for the others.
 * @param before the state to resume from, or null for a new cluster
 */
export function createClassRolePlay(
  store: AppStore,
  players: () => readonly ServerId[],
  before: ProjectedRunState | null,
) {
  const {
    getState: state,
    setState: set,
    subscribe,
  } = createStore<ClassRolePlayState>(() => ({ isStarted: (before?.time ?? 0) > 0, due: null, last: null }));
  let planned: {
    readonly run: unknown;
    readonly next: PendingLevelDecision | null;
    readonly until: number;
    readonly by: string;
  };

  const plan = () => {
    const run = store.getState().session.run as Run;
    const from = store.time();
    const by = players();
    const next = nextDecisionForServers(run, from, by);
    planned = { run, next, until: next === null ? from + DECISION_HORIZON : next.at - 1, by: by.join() };
    if (state().due !== null) set({ due: null });
  };
  const look = () => {
    const time = store.time();
    const { run, next, until } = planned;
    const isElsewhere = state().due === null ? next === null && time > until : time !== until;
    // Planning withdraws an open question and its votes, so a change of groups waits until it's answered.
    const hasOtherGroups = state().due === null && planned.by !== players().join();
    // Plan again if the instructor acted, rewound, or continued without an answer, or if a group joined or left.
    if (run !== store.getState().session.run || isElsewhere || hasOtherGroups) plan();
    else if (next !== null && state().due === null && time >= until) {
      store.pause();
      store.seek(until);
      set({ due: next });
    }
  };
  store.openRun(before?.run ?? CLASS_ROLE_PLAY_RUN, before?.time ?? 0);
  plan();
  look();
  if (state().isStarted && state().due === null) store.play();
  const endings = [store.subscribeTime(look), store.subscribe(look)];
  return {
    state,
    subscribe,
    start: () => {
      set({ isStarted: true });
      store.play();
    },
    /** Continues with the option that the group chose, given by its index. With null, Raft decides for them. */
    decide: (place: number | null) => {
      const { due } = state();
      if (due === null) return;
      const answer = place === null ? due.raftAnswer.answer : due.choices[place];
      const run = levelRunWithAnswers({ run: planned.run as Run }, withLevelAnswer([], due, answer));
      const last = place === null ? null : { due, answer, isRight: answer === due.raftAnswer.answer };
      set({ due: null, last });
      store.amend(run);
      store.play();
    },
    dispose: () => {
      for (const end of endings) end();
      store.pause();
    },
  };
}

/**
 * The start of a decision's poll ID. The server records only an option's place, so the ID also lists any log indexes and
 * the place of Raft's answer.
 */
export function pollPrefixOf({ by, decision, at, choices, raftAnswer }: PendingLevelDecision): string {
  const indexes = decision === 'commitEntries' ? `${choices.map((index) => `i${index}`).join('')}-` : '';
  return `s${by}-${decision.toLowerCase()}-${at}-${indexes}r${choices.map(String).indexOf(String(raftAnswer.answer)) + 1}-`;
}
