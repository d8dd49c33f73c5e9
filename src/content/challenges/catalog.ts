import type { Challenge } from './challenge-builders';

/** A challenge's entry in the catalog, which is available before the challenge is loaded. */
export interface ChallengeCatalogEntry {
  /** Identifies the challenge in links and texts. */
  readonly id: string;
  readonly topic: ChallengeTopic;
  /** A number that identifies the kind of question. No two challenges share one. */
  readonly kind: number;
  /** The question from the Raft user study that this challenge covers, or null. */
  readonly study: string | null;
  /** Loads the challenge, and rejects if that fails. */
  load(): Promise<Challenge>;
}

const RAFT_TOPICS = ['elections', 'logs', 'commits', 'partitions', 'timing', 'members'] as const;
/** The topics that each cover one protocol other than Raft. */
export const PROTOCOL_CHALLENGE_TOPICS = ['two-phase-commit', 'paxos', 'zab', 'viewstamped-replication'] as const;
export const CHALLENGE_TOPICS = [...RAFT_TOPICS, ...PROTOCOL_CHALLENGE_TOPICS] as const;
export type ChallengeTopic = (typeof CHALLENGE_TOPICS)[number];

type Loader = () => Promise<Readonly<Record<string, Challenge>>>;

const LOADERS: Readonly<Record<ChallengeTopic, Loader>> = {
  elections: () => import('./kinds/elections'),
  logs: () => import('./kinds/logs'),
  commits: () => import('./kinds/commits'),
  partitions: () => import('./kinds/partitions'),
  timing: () => import('./kinds/timing'),
  members: () => import('./kinds/members'),
  'two-phase-commit': () => import('./kinds/two-phase-commit'),
  paxos: () => import('./kinds/paxos'),
  zab: () => import('./kinds/zab'),
  'viewstamped-replication': () => import('./kinds/viewstamped-replication'),
};

const entry = (
  topic: ChallengeTopic,
  kind: number,
  id: string,
  study: string | null = null,
  loader = LOADERS[topic],
): ChallengeCatalogEntry => ({
  id,
  topic,
  kind,
  study,
  load: async () => {
    const found = Object.values(await loader()).find((challenge) => challenge.id === id);
    if (found === undefined) throw new Error(`there is no challenge ${id}`);
    return found;
  },
});

/** These challenges load separately, because they need the scenario compiler and the others in their topics don't. */
const loadRemedies: Loader = () => import('./kinds/remedies');

/** All challenges, in the recommended order. */
export const CHALLENGES: readonly ChallengeCatalogEntry[] = [
  entry('elections', 1, 'first-candidate'),
  entry('elections', 2, 'near-tie'),
  entry('elections', 3, 'short-log'),
  entry('elections', 44, 'long-log'),
  entry('elections', 9, 'forgotten-vote', '6a'),
  entry('logs', 4, 'legal-logs', '1'),
  entry('logs', 6, 'possible-followers', '3'),
  entry('logs', 7, 'wrong-next-index', '4'),
  entry('logs', 24, 'repeated-network'),
  entry('logs', 25, 'snapshot-gap'),
  entry('commits', 26, 'whose-answer'),
  entry('commits', 5, 'safe-to-apply', '2'),
  entry('commits', 15, 'figure-8'),
  entry('commits', 16, 'silent-leader'),
  entry('commits', 11, 'deposed-leader', '7'),
  entry('commits', 10, 'lost-tail', '6b'),
  entry('commits', 23, 'everybody-off'),
  entry('partitions', 17, 'four-or-five'),
  entry('partitions', 13, 'minority-leader'),
  entry('partitions', 14, 'healing'),
  entry('partitions', 21, 'stale-read'),
  entry('partitions', 45, 'safe-read', null, loadRemedies),
  entry('partitions', 22, 'twice'),
  entry('partitions', 46, 'same-number', null, loadRemedies),
  entry('timing', 47, 'slow-votes', null, loadRemedies),
  entry('timing', 20, 'slow-heartbeats'),
  entry('timing', 8, 'go-worldwide', '5'),
  entry('timing', 19, 'rocket-term'),
  entry('timing', 18, 'half-deaf'),
  entry('members', 27, 'joint-majority'),
  entry('members', 12, 'leaving-early', '8'),
  entry('members', 28, 'many-groups'),
  entry('two-phase-commit', 29, 'all-or-none'),
  entry('two-phase-commit', 30, 'who-waits'),
  entry('two-phase-commit', 31, 'back-again'),
  entry('two-phase-commit', 32, 'three-writes'),
  entry('paxos', 33, 'who-promises'),
  entry('paxos', 34, 'which-value'),
  entry('paxos', 35, 'close-race'),
  entry('paxos', 36, 'what-is-kept'),
  entry('zab', 37, 'who-leads'),
  entry('zab', 38, 'last-words'),
  entry('zab', 39, 'what-is-cut'),
  entry('zab', 40, 'which-number'),
  entry('viewstamped-replication', 41, 'next-in-line'),
  entry('viewstamped-replication', 42, 'half-sent'),
  entry('viewstamped-replication', 43, 'all-at-once'),
];

export function findChallenge(id: string): ChallengeCatalogEntry | null {
  return CHALLENGES.find((challenge) => challenge.id === id) ?? null;
}
