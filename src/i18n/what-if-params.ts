/** What a slide can say after the instructor changes its cluster. `E` is a log entry, or its name in a sentence. */
interface Params<E> {
  crash: { server: number; isLeader: boolean };
  restart: { server: number };
  partition: { cutOffLeader: number | null };
  heal: object;
  request: object;

  timeout: { server: number; term: number; isRetry: boolean };
  timeoutInMinority: { server: number; term: number };
  timeoutWhileBehind: { server: number; term: number };
  timeoutWithoutVoters: { server: number; term: number; isCutOff: boolean };
  rival: { server: number; term: number };
  elected: { server: number; term: number };
  stepsDown: { server: number; term: number };
  appends: { server: number; entry: E; term: number };
  replicates: { servers: readonly number[]; entry: E };
  arrives: { servers: readonly number[]; entry: E };
  replyArrives: { server: number };
  overwrites: { servers: readonly number[]; entry: E };
  commits: { server: number; entry: E; earlier: E | null };

  inherited: { server: number; entry: E; term: number };
  settled: { server: number; reached: number; all: number };
  twoLeaders: { server: number; stranded: number };
  leftover: { server: number; entry: E };
  lostCommit: { server: number; entry: E };
  tooFewUp: object;
  noMajority: object;
  noLeader: object;

  survives: { entry: E; earlier: E | null };
  /**
   * `isDoomed` means that no server that still has the entry can win an election. At least one of `isRuleOff` and
   * `isWiped` is true.
   */
  unsafe: { entry: E; isDoomed: boolean; isRuleOff: boolean; isWiped: boolean };
  undecided: { entry: E };
  discarded: { entry: E };
}

export type Consequence<E> = { [T in keyof Params<E>]: { readonly type: T } & Params<E>[T] }[keyof Params<E>];

export type ConsequenceTexts = { readonly [T in keyof Params<string>]: (params: Params<string>[T]) => string };
