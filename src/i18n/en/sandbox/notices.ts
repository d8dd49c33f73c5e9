import type { RunLinkError } from '../../../engine/share/link-errors';
import type { BudgetLimit } from '../../../engine/sim';
import { MAX_JSON_DEPTH } from '../../../engine/utils';
import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server, servers } = commonPhrases;

/** The server, link or client that a refused action was about. */
export interface RefusedActionTextParams {
  readonly type?: string;
  readonly server?: number;
  readonly from?: number;
  readonly to?: number | null;
  readonly client?: number;
  /** The servers that the leader is bringing up to date. */
  readonly newcomers?: readonly number[] | undefined;
}

const name = (facts: RefusedActionTextParams): string =>
  facts.server === undefined ? 'That server' : server(facts.server);
const target = (facts: RefusedActionTextParams): string =>
  facts.to === undefined || facts.to === null ? 'That server' : server(facts.to);
const client = (facts: RefusedActionTextParams): string =>
  facts.client === undefined ? 'That client' : `Client ${facts.client}`;
const way = (facts: RefusedActionTextParams): string => `from ${server(facts.from ?? 0)} to ${server(facts.to ?? 0)}`;

const sentence =
  (make: (facts: RefusedActionTextParams) => string) =>
  (facts: RefusedActionTextParams): string =>
    make(facts);

export const actionRefusalTexts = {
  noServer: sentence(() => 'There is no such server in this cluster.'),
  crashed: sentence((facts) => `${name(facts)} has crashed. Restart it first.`),
  notCrashed: sentence((facts) => `${name(facts)} is already running.`),
  paused: sentence((facts) => `${name(facts)} is already paused.`),
  notPaused: sentence((facts) => `${name(facts)} isn’t paused.`),
  noTimer: sentence((facts) => `${name(facts)} has no timer running.`),
  fewTimers: sentence(() => 'Fewer than two election timers are running.'),
  noLink: sentence(() => 'There is no link between these two servers.'),
  isolated: sentence((facts) => `${name(facts)} is already isolated.`),
  notIsolated: sentence((facts) => `${name(facts)} isn’t isolated.`),
  cut: sentence((facts) => `The link ${way(facts)} is already cut.`),
  notCut: sentence((facts) => `The link ${way(facts)} is not cut.`),
  held: sentence((facts) => `The link ${way(facts)} is already held.`),
  notHeld: sentence((facts) => `The link ${way(facts)} is not held.`),
  healed: sentence(() => 'The network is already fully connected.'),
  oneGroup: sentence(() => 'A partition needs at least two groups.'),
  serverTwice: sentence(() => 'A server cannot be in two groups at once.'),
  samePartition: sentence(() => 'The network is already partitioned like this.'),
  messageGone: sentence(() => 'That message is no longer in flight.'),
  messageBehindCut: sentence(() => 'That message can’t get through. Heal the network first.'),
  clientMessage: sentence(() => 'Client messages cannot be duplicated.'),
  noClient: sentence(() => 'There is no such client in this run.'),
  notLeader: sentence((facts) => `Only the leader can do that, and ${name(facts)} isn’t the leader.`),
  handingOver: sentence((facts) => `${name(facts)} is transferring leadership. Wait until it finishes.`),
  lastServer: sentence(() => 'A cluster needs at least one voter.'),
  sameMembers: sentence(() => 'These servers are already the voters.'),
  oneAtATime: sentence(() => 'Without joint consensus, you can add or remove only one server at a time.'),
  changePending: sentence(() => 'A membership change is already in progress. Wait until it commits.'),
  catchingUp: sentence(({ newcomers = [] }) =>
    newcomers.length > 1
      ? `The leader is still waiting for ${servers(newcomers)} to catch up. Wait, or remove any one of them to cancel that whole change.`
      : `${newcomers.length > 0 ? servers(newcomers) : 'A new server'} hasn’t caught up yet. Wait until it joins, or remove it to cancel that change.`,
  ),
  ownTermFirst: sentence(
    (facts) => `${name(facts)} must commit an entry from its own term before it can change the configuration.`,
  ),
  noSay: sentence((facts) =>
    facts.type === 'talk'
      ? `${name(facts)} can’t start an election.`
      : `${name(facts)} is the coordinator, so it doesn’t vote. Choose a participant instead.`,
  ),
  notVoter: sentence((facts) =>
    facts.type === 'talk'
      ? `${target(facts)} is not a voter in the sender’s configuration.`
      : `${target(facts)} is not a voter, so it cannot take over.`,
  ),
  targetDown: sentence((facts) => `${target(facts)} is not running, so it cannot take over.`),
  leadsAlready: sentence((facts) => `${target(facts)} is already the leader.`),
  nothingToCompact: sentence((facts) => `${name(facts)} hasn’t applied anything since its last snapshot.`),
  noSite: sentence(() => 'A new server needs a site. Select a site’s name, and choose Add a server.'),
  tooManyServers: sentence(() => 'A cluster can have at most nine servers.'),
  clientCrashed: sentence((facts) => `${client(facts)} has crashed. Restart it first.`),
  clientRuns: sentence((facts) => `${client(facts)} is already running.`),
  onlyWrites: sentence(() => 'This protocol only supports setting a value, such as x ← 8.'),
  outOfRange: sentence(() => 'A value is out of range.'),
  recorded: sentence(() => 'This is a recording, so you can watch it but not change it.'),
  noChange: sentence(() => 'That wouldn’t change anything.'),
};

const PARTS = {
  link: 'This link doesn’t contain anything to open',
  run: 'Couldn’t read the run in this link',
  time: 'The time in this link isn’t valid',
  servers: 'The link must specify between 3 and 9 servers',
  seed: 'The seed in the link is not a whole number below 4,294,967,296',
  scenario: 'The scenario in this link doesn’t exist',
  beside: 'The link’s second branch is damaged',
  compare: 'This protocol doesn’t have the rule that the link compares',
  luck: 'The near miss in this link doesn’t fit its run',
};

/** Why a link couldn't be opened. `detail` names the invalid field, in English. */
interface LinkFaultFacts {
  readonly part: keyof typeof PARTS;
  readonly error: RunLinkError | null;
}

/** Why a run from a link or a file cannot be opened. */
const RUN_FAULTS = {
  tooLong: (): string => 'it’s too long to be a run',
  longScenario: (): string => 'it’s too long for a scenario, so split it into several files',
  notText: (): string => 'it isn’t UTF-8 text, so save it again as UTF-8',
  notALink: (): string => 'it contains invalid characters',
  damaged: (): string => 'it’s incomplete or corrupted',
  newer: (): string => 'it was made by a newer version of Raftarium',
  notJson: ({ position }: RunLinkError): string =>
    `it isn’t valid JSON${position ? ` at line ${position.line}, column ${position.column}` : ''}`,
  comment: (): string => 'it has a comment, which JSON doesn’t allow',
  tooDeep: (): string => `its JSON is nested more than ${MAX_JSON_DEPTH} levels deep`,
  colorCodes: (): string => 'it contains terminal color codes, so save it again with colors turned off',
  neither: (): string => 'it isn’t a saved run, a link, or a recording with one JSON object per line',
  noRun: (): string => 'it doesn’t contain a run',
  noTime: (): string => 'its time isn’t valid',
  trace: (): string => 'it’s a trace, and the run itself is saved in a separate file',
  invalid: ({ detail }: RunLinkError): string => `it isn’t valid (${detail.replace(/\.$/, '')})`,
};

/** `name` is null for pasted text. If `part` and `error` are both null, the file couldn't be read at all. */
interface NotOpenedFacts {
  readonly name: string | null;
  readonly part: keyof typeof PARTS | null;
  readonly error: LinkFaultFacts['error'];
}

export const noticeTexts = {
  branchKept: (facts: { readonly name: string }): string =>
    `The run takes a different path from here. The original is now branch ${facts.name}.`,
  branchOpened: (facts: { readonly name: string }): string => `Switched to ${facts.name}.`,
  branchCopied: (facts: { readonly name: string }): string => `Opened a copy of ${facts.name}.`,
  branchRestored: (facts: { readonly name: string }): string => `Restored ${facts.name}.`,
  branchMade: (facts: { readonly name: string }): string => `Created branch ${facts.name}.`,
  branchDeleted: (facts: { readonly name: string }): string => `Deleted ${facts.name}. Use Undo to restore it.`,
  noServer: (): string => 'Select a server first, then step through its events.',
  noStep: (): string => 'Nothing like that happens in the next ten simulated seconds.',
  undone: ({ at }: { readonly at: number }): string => `Undone. You’re back at ${formatInstant(at)}.`,
  nothingToDrop: () => 'There’s no message to drop, because none can get through right now.',
  bookmarkUndone: (): string => 'Undid your last change to the bookmarks.',
  nothingToUndo: (): string => 'There is nothing to undo.',
  queued: ({ count }: { readonly count: number }): string =>
    `${count === 1 ? 'This request waits' : `${count} requests wait`} behind your earlier one until there’s a leader.`,
  howToCut: (): string =>
    'Drag a line between the servers to partition them. To cut one link, select a server and open “Messages and links.”',
  /** The button that leads to a branch that was just created. */
  savedBranch: (name: string): string => `Original in branch ${name}`,
  noMoment: (facts: { readonly direction: -1 | 1 }): string =>
    facts.direction < 0
      ? 'There is no earlier key moment.'
      : 'There is no key moment in the next ten simulated seconds.',
  noEvent: (): string => 'Nothing else will happen until you do something.',
  runFull: (): string =>
    'That change wasn’t made, because the run would no longer fit in a link. Shorten its bookmarks or start a new run.',
  overBudget: (facts: { readonly limit: BudgetLimit }): string =>
    facts.limit === 'events'
      ? 'That’s too far ahead to simulate, so the run stopped here. You can still replay it up to this point.'
      : 'Too many messages have piled up to simulate, so the run stopped here. You can still replay it up to this point.',
  badLink: (facts: LinkFaultFacts): string => {
    const why = facts.error === null ? '' : `: ${RUN_FAULTS[facts.error.code](facts.error)}`;
    const what = PARTS[facts.part] + why;
    if (['compare', 'luck', 'beside'].includes(facts.part)) return `${what}, so here’s the run by itself.`;
    return facts.part === 'time'
      ? `${what}, so the run starts from the beginning.`
      : `${what}. Here’s a new cluster instead.`;
  },
  notOpened: ({ name, part, error }: NotOpenedFacts): string => {
    const what = name ?? 'the pasted text';
    if (error !== null) return `Couldn’t open ${what}: ${RUN_FAULTS[error.code](error)}.`;
    return part === null ? `Couldn’t read ${what}.` : `${PARTS[part]}, so nothing was opened.`;
  },
  opened: (facts: { readonly name: string | null }): string =>
    `Opened ${facts.name ?? 'another run'}. Use Undo to return to the previous run.`,
  saved: (facts: { readonly name: string; readonly omitsNotes?: true }): string =>
    `Saved as ${facts.name}${facts.omitsNotes ? ', without your notes. To include them, use “Save run with notes” under Share' : ''}.`,
  oneFile: (facts: { readonly name: string }): string =>
    `Only ${facts.name} was opened. To view recordings from several servers, merge them into one file, sorted by time.`,
  notSaved: (): string => 'There is not enough memory for this file.',
  offerPlay: (): string => 'Your system is set to reduce motion. Press Play to start.',
  /** Labels of the buttons in notices. */
  back: 'Back to the previous run',
  play: 'Play',
  dismiss: 'Dismiss',
};

export const branchTexts = {
  name: (letter: string): string => `Branch ${letter}`,
  bookmarked: 'saved for its bookmarks',
  actions: (count: number): string => (count === 1 ? '1 action' : `${count} actions`),
};
