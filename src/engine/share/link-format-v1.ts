/**
 * Version 1 of the link format. FROZEN: links live on in slides, papers and bookmarks. Only append entries and fields
 * to the tables; never move, remove or change them. An action whose fields change becomes a new entry.
 * `LINK_V1_BASE_CONFIG` is what links omit; it does not change even if `defaultRunConfig()` does.
 */
import type { Operation, ReadMode } from '../cluster-model';
import type { DecisionAnswer, RaftOptions, RuleSwitch } from '../raft';
import type {
  Action,
  ClientConfig,
  DurationRange,
  InitialServerState,
  LatencyShape,
  LinkQuality,
  RoundTrip,
  RunConfig,
  SingleGroupAction,
  Site,
  TimerStop,
  Timing,
} from '../sim';
import {
  type BitCodec,
  booleanCodec,
  changedFieldsCodec,
  dictionaryTextCodec,
  durationCodec,
  enumCodec,
  listCodec,
  naturalNumberCodec,
  nullableCodec,
  numberSetCodec,
  numericTextCodec,
  offsetCodec,
  recordCodec,
  signedCodec,
  smallNumberCodec,
  textCodec,
  unionCodec,
} from './bit-codecs';
import { RUN_LIMITS } from './run-limits';

export const LINK_FORMAT_VERSION = 1;

/** A key's position is its code in links. Taking a record makes the compiler check that no key is missing. */
const names = <T extends string>(table: Readonly<Record<T, true>>): readonly T[] => Object.keys(table) as T[];

const RULES = names<RuleSwitch>({
  voteTwice: true,
  noElectionRestriction: true,
  commitOldTerm: true,
  noConsistencyCheck: true,
  commitNoMin: true,
  acceptStaleLeader: true,
  quorumHalf: true,
  noPersistVote: true,
  noPersistTerm: true,
  ackBeforeFsync: true,
  sameTermClearsVote: true,
  lengthOnly: true,
  lastTermOnly: true,
  noTruncate: true,
  overTruncate: true,
  countSentAsAcked: true,
  countStaleReplies: true,
  configJump: true,
  configBeforeNoop: true,
  configOverlap: true,
  readLocal: true,
  readNoNoop: true,
  leaseDrift: true,
  noDedup: true,
  noPreVote: true,
  timerOnAnyRpc: true,
  snapshotRules: true,
  preVoteIgnoresLowerTerm: true,
  removeSelfEarly: true,
  noCheckQuorum: true,
  termAndLength: true,
  matchWholeLog: true,
});

const SHAPES = names<LatencyShape>({ uniform: true, triangular: true, tail: true });

const READS = names<'log' | ReadMode>({ log: true, readIndex: true, lease: true, stale: true });

const READ_MODES = names<ReadMode>({ readIndex: true, lease: true, stale: true });

const KEYS = ['x', 'y', 'z'];

export const LINK_V1_BASE_CONFIG: Omit<RunConfig, 'servers'> = {
  options: {
    noop: true,
    conflictHint: false,
    pipeline: false,
    batchMax: 8,
    off: [],
    preVote: false,
    checkQuorum: false,
    stickyLeader: false,
    snapshotEvery: 0,
    priorities: [],
  },
  timing: { electionMin: 150_000, electionMax: 300_000, heartbeat: 75_000 },
  network: { latency: { min: 10_000, max: 20_000 }, shape: 'uniform', loss: 0, duplication: 0 },
  disk: { min: 500, max: 1500 },
  clients: { count: 1, interval: 0, timeout: 200_000, patience: 3_000_000, reads: 'log' },
  initial: null,
  voters: 0,
  groups: 1,
};

const server = offsetCodec(1, smallNumberCodec(3));

const span: BitCodec<DurationRange> = {
  write(out, { min, max }) {
    durationCodec.write(out, min);
    durationCodec.write(out, max - min);
  },
  read(from) {
    const min = durationCodec.read(from);
    return { min, max: min + durationCodec.read(from) };
  },
};

const quality = changedFieldsCodec<LinkQuality>(LINK_V1_BASE_CONFIG.network, {
  latency: span,
  shape: enumCodec(SHAPES, 2),
  loss: naturalNumberCodec(16),
  duplication: naturalNumberCodec(16),
});

const timing = changedFieldsCodec<Timing>(LINK_V1_BASE_CONFIG.timing, {
  electionMin: durationCodec,
  electionMax: durationCodec,
  heartbeat: durationCodec,
});

const steps = listCodec(naturalNumberCodec(0), naturalNumberCodec(4), RUN_LIMITS.initialLog);

/** Encodes a log's terms as differences, since terms never decrease along a log. */
const terms: BitCodec<readonly number[]> = {
  write(out, values) {
    steps.write(
      out,
      values.map((term, i) => term - (values[i - 1] ?? 0)),
    );
  },
  read(from) {
    let term = 0;
    return steps.read(from).map((step) => {
      term += step;
      return term;
    });
  },
};

const key = dictionaryTextCodec(KEYS, 2, textCodec(RUN_LIMITS.text));
const value = numericTextCodec(textCodec(RUN_LIMITS.text));
const noKey: BitCodec<''> = { write: () => {}, read: () => '' };

const operation = unionCodec<Operation>(
  {
    put: recordCodec({ key, value }),
    get: recordCodec({ key }),
    append: recordCodec({ key, value }),
    inc: recordCodec({ key }),
    cas: recordCodec({ key, expected: nullableCodec(value), value }),
    read: recordCodec({ key, mode: enumCodec(READ_MODES, 2) }),
    text: recordCodec({ key: noKey, text: textCodec(RUN_LIMITS.text) }),
  },
  2,
);

const initialServer = changedFieldsCodec<InitialServerState>(
  { currentTerm: 0, votedFor: null, log: [] },
  {
    currentTerm: naturalNumberCodec(3),
    votedFor: nullableCodec(server),
    log: terms,
    commands: listCodec(nullableCodec(operation), naturalNumberCodec(4), RUN_LIMITS.initialLog),
    committed: naturalNumberCodec(2),
    leader: booleanCodec,
    crashed: booleanCodec,
    inMemory: booleanCodec,
  },
);

const options = changedFieldsCodec<RaftOptions>(LINK_V1_BASE_CONFIG.options, {
  noop: booleanCodec,
  conflictHint: booleanCodec,
  pipeline: booleanCodec,
  batchMax: naturalNumberCodec(4),
  off: listCodec(enumCodec(RULES, 3), smallNumberCodec(2), RULES.length),
  preVote: booleanCodec,
  checkQuorum: booleanCodec,
  stickyLeader: booleanCodec,
  snapshotEvery: naturalNumberCodec(4),
  priorities: listCodec(naturalNumberCodec(1), smallNumberCodec(4), RUN_LIMITS.serversMost),
  heartbeatsWait: booleanCodec,
  followerReads: booleanCodec,
  retryLookup: booleanCodec,
  backgroundWrites: booleanCodec,
});

const roundTrip = recordCodec<RoundTrip>({ one: smallNumberCodec(2), other: smallNumberCodec(2), time: span });

export const runConfigBitCodec = changedFieldsCodec<Omit<RunConfig, 'servers'>>(LINK_V1_BASE_CONFIG, {
  options,
  timing,
  network: quality,
  disk: span,
  clients: changedFieldsCodec<ClientConfig>(LINK_V1_BASE_CONFIG.clients, {
    count: naturalNumberCodec(2),
    interval: durationCodec,
    timeout: durationCodec,
    patience: durationCodec,
    reads: enumCodec(READS, 2),
    isTrick: booleanCodec,
  }),
  initial: nullableCodec(listCodec(initialServer, smallNumberCodec(4), RUN_LIMITS.serversMost)),
  voters: smallNumberCodec(3),
  groups: offsetCodec(1, smallNumberCodec(2)),
  names: listCodec(textCodec(RUN_LIMITS.name), smallNumberCodec(4), RUN_LIMITS.serversMost),
  firstIndex: naturalNumberCodec(4),
  timerStops: listCodec(
    recordCodec<TimerStop>({ from: durationCodec, to: durationCodec }),
    smallNumberCodec(2),
    RUN_LIMITS.timerStops,
  ),
  sites: listCodec(
    recordCodec<Site>({ name: textCodec(RUN_LIMITS.siteName), servers: numberSetCodec }),
    smallNumberCodec(3),
    RUN_LIMITS.sites,
  ),
  roundTrips: listCodec(roundTrip, smallNumberCodec(3), RUN_LIMITS.sites ** 2),
});

/** For an action whose optional field makes it a type of its own; see `FLAGGED`. */
const noFields: BitCodec<object> = recordCodec({});

const yesOrNo = recordCodec({ answer: booleanCodec });
const upTo = recordCodec({ answer: naturalNumberCodec(3) });

const decision = unionCodec<DecisionAnswer>(
  {
    grantVote: yesOrNo,
    standForElection: yesOrNo,
    countVotes: yesOrNo,
    acceptEntries: yesOrNo,
    keepEntries: upTo,
    commitEntries: upTo,
    electionTerm: upTo,
    candidateVote: recordCodec({ answer: nullableCodec(server) }),
    storeTerm: yesOrNo,
    storeVote: yesOrNo,
    storeLog: yesOrNo,
    takeSnapshot: upTo,
  },
  3,
);

const toServer = recordCodec({ server });
const toClient = recordCodec({ client: offsetCodec(1, smallNumberCodec(2)) });
const onLink = recordCodec({ from: server, to: server });
const onMessage = recordCodec({ message: naturalNumberCodec(9) });
const request = recordCodec({ client: offsetCodec(1, smallNumberCodec(2)), operation, to: nullableCodec(server) });

const talk = recordCodec({ server, to: nullableCodec(server) });
const submit = recordCodec({ server, operation });

type Request = Extract<Action, { type: 'clientRequest' }>;
type Flagged =
  | (Omit<Request, 'type'> & { readonly type: 'clientRequestOnce' })
  | { readonly type: 'setClientsSteady'; readonly interval: number }
  | { readonly type: 'spreadTimersLocal' }
  | { readonly type: 'addServerToSite'; readonly site: number };

/** A released entry can't get a new field, so an action with a newer flag or field is written as a type of its own. */
const FLAGGED = [
  { type: 'clientRequest', flag: 'once', written: 'clientRequestOnce' },
  { type: 'setClients', flag: 'steady', written: 'setClientsSteady' },
  { type: 'spreadTimers', flag: 'local', written: 'spreadTimersLocal' },
  { type: 'addServer', flag: 'site', written: 'addServerToSite' },
];

function withFlags<A extends Action>(table: BitCodec<A | Flagged>): BitCodec<A> {
  return {
    write(out, action) {
      const found = FLAGGED.find(({ flag }) => Reflect.get(action, flag) !== undefined);
      table.write(out, found ? { ...action, type: found.written } : action);
    },
    read(from) {
      const entry = table.read(from);
      const found = FLAGGED.find(({ written }) => written === entry.type);
      return (found ? { [found.flag]: true, ...entry, type: found.type } : entry) as A;
    },
  };
}

/** The actions on one of several Raft groups. They have their own table, so that `inGroup` can't be nested. */
const singleGroupActions = unionCodec<SingleGroupAction | Exclude<Flagged, { site: number }>>(
  {
    expireTimer: toServer,
    clientRequest: request,
    drop: onMessage,
    duplicate: onMessage,
    deliver: onMessage,
    setClients: recordCodec({ interval: durationCodec }),
    crashClient: toClient,
    restartClient: toClient,
    changeMembers: recordCodec({ server, voters: numberSetCodec, joint: booleanCodec }),
    transfer: recordCodec({ server, to: server }),
    compact: toServer,
    alignTimers: recordCodec({}),
    spreadTimers: noFields,
    decide: recordCodec({ server, decision }),
    clientRequestOnce: request,
    setClientsSteady: recordCodec({ interval: durationCodec }),
    spreadTimersLocal: recordCodec({}),
    talk,
    submit,
  },
  3,
);

/** The table of actions. The first seven take the fewest bits. */
const actions = unionCodec<Action | Flagged>(
  {
    crash: toServer,
    restart: toServer,
    clientRequest: request,
    expireTimer: toServer,
    pause: toServer,
    resume: toServer,
    heal: recordCodec({}),
    partition: recordCodec({ groups: listCodec(numberSetCodec, smallNumberCodec(2), RUN_LIMITS.serversMost) }),
    isolate: toServer,
    rejoin: toServer,
    cut: onLink,
    repair: onLink,
    drop: onMessage,
    duplicate: onMessage,
    deliver: onMessage,
    hold: onLink,
    release: onLink,
    setNetwork: recordCodec({ quality }),
    setLink: recordCodec({ from: server, to: server, quality }),
    setClock: recordCodec({ server, rate: naturalNumberCodec(20), offset: signedCodec(durationCodec) }),
    setDisk: recordCodec({ server, latency: span }),
    setClients: recordCodec({ interval: durationCodec }),
    setTiming: recordCodec({ timing }),
    setOptions: recordCodec({ options }),
    addServer: noFields,
    changeMembers: recordCodec({ server, voters: numberSetCodec, joint: booleanCodec }),
    transfer: recordCodec({ server, to: server }),
    compact: toServer,
    crashClient: toClient,
    restartClient: toClient,
    inGroup: recordCodec({
      group: offsetCodec(2, smallNumberCodec(2)),
      action: withFlags<SingleGroupAction>(singleGroupActions),
    }),
    alignTimers: recordCodec({}),
    spreadTimers: noFields,
    decide: recordCodec({ server, decision }),
    setElectionTimeout: recordCodec({ server, timeout: span }),
    retryRequest: recordCodec({ client: offsetCodec(1, smallNumberCodec(2)), to: server }),
    setElectionMin: recordCodec({ server, electionMin: durationCodec }),
    clientRequestOnce: request,
    wipe: toServer,
    askVote: recordCodec({ server, to: server }),
    setClientsSteady: recordCodec({ interval: durationCodec }),
    spreadTimersLocal: recordCodec({}),
    setRoundTrip: roundTrip,
    resetLink: onLink,
    resetTimeout: toServer,
    setClientTimeout: recordCodec({ timeout: durationCodec, patience: durationCodec }),
    awaitHeartbeats: recordCodec({}),
    talk,
    submit,
    letRun: recordCodec({}),
    lead: toServer,
    addServerToSite: recordCodec({ site: smallNumberCodec(2) }),
  },
  3,
);

export const actionBitCodec = withFlags<Action>(actions);

const SERVER_COUNTS = [3, 4, 5, 6, 7, 8, 9, 2];
const serverCountIndex = smallNumberCodec(3);

/** Released links depend on the order of `SERVER_COUNTS`, so don't sort it. */
export const serverCountCodec: typeof serverCountIndex = {
  write: (out, count) => serverCountIndex.write(out, SERVER_COUNTS.indexOf(count)),
  read: (from) => SERVER_COUNTS[serverCountIndex.read(from)],
};
