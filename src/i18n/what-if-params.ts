import type { JointHalf } from '../engine/trace/reach';

/** What a slide can say after the instructor changes its cluster. `E` is a log entry, or its name in a sentence. */
interface Params<E> {
  crash: { server: number; isLeader: boolean };
  restart: { server: number };
  crashSite: { site: string };
  restartSite: { site: string };
  partition: { cutOffLeader: number | null; missing: JointHalf | null };
  heal: object;
  request: object;

  timeout: { server: number; term: number; isRetry: boolean };
  timeoutInMinority: { server: number; term: number; missing: JointHalf | null };
  timeoutWhileBehind: { server: number; term: number };
  timeoutWithoutVoters: { server: number; term: number; isCutOff: boolean };
  rival: { server: number; term: number };
  elected: { server: number; term: number; isJoint: boolean };
  stepsDown: { server: number; term: number };
  appends: { server: number; entry: E; term: number };
  replicates: { servers: readonly number[]; entry: E };
  arrives: { servers: readonly number[]; entry: E };
  replyArrives: { server: number };
  overwrites: { servers: readonly number[]; entry: E };
  commits: { server: number; entry: E; earlier: E | null; isJoint: boolean; endsJoint: boolean };

  inherited: { server: number; entry: E; term: number };
  settled: { server: number; reached: number; all: number; hasOutsiders: boolean };
  twoLeaders: { server: number; stranded: number; missing: JointHalf | null };
  leftover: { server: number; entry: E };
  lostCommit: { server: number; entry: E };
  tooFewUp: object;
  noMajority: object;
  oneMajority: { server: number; missing: JointHalf };
  noLeader: object;

  survives: { entry: E; earlier: E | null };
  /**
   * `isDoomed` means that no server that still has the entry can win an election. At least one of `isRuleOff` and
   * `isWiped` is true.
   */
  unsafe: { entry: E; isDoomed: boolean; isRuleOff: boolean; isWiped: boolean };
  undecided: { entry: E };
  discarded: { entry: E };

  changeNotStarted: { voters: readonly number[] };
  changeAwaitsLearners: object;
  changeAbandoned: { voters: readonly number[]; wasLogged: boolean };
  changeLeftOut: { server: number };
  changeUndecided: object;
  changeHalfway: object;
  changeComplete: { voters: readonly number[] };
  changeUnsafe: { rivals: readonly number[] };
  changeLost: object;
}

export type Consequence<E> = { [T in keyof Params<E>]: { readonly type: T } & Params<E>[T] }[keyof Params<E>];

export type ConsequenceTexts = { readonly [T in keyof Params<string>]: (params: Params<string>[T]) => string };
