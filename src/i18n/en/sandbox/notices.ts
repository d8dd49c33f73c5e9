import { formatInstant } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server } = commonPhrases;

/** The server, link or client that a refused action was about. */
export interface RefusedActionTextParams {
  readonly server?: number;
  readonly from?: number;
  readonly to?: number | null;
  readonly client?: number;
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
  crashed: sentence((facts) => `${name(facts)} has crashed: restart it first.`),
  notCrashed: sentence((facts) => `${name(facts)} is running, so there is nothing to restart.`),
  paused: sentence((facts) => `${name(facts)} is already paused.`),
  notPaused: sentence((facts) => `${name(facts)} is not paused, so there is nothing to resume.`),
  noTimer: sentence((facts) => `${name(facts)} has no timer running.`),
  fewTimers: sentence(() => 'Fewer than two election timers are running.'),
  noLink: sentence(() => 'There is no link between these two servers.'),
  isolated: sentence((facts) => `${name(facts)} is already isolated.`),
  notIsolated: sentence((facts) => `${name(facts)} is not isolated, so there is nothing to rejoin.`),
  cut: sentence((facts) => `The link ${way(facts)} is already cut.`),
  notCut: sentence((facts) => `The link ${way(facts)} is not cut.`),
  held: sentence((facts) => `The link ${way(facts)} is already held.`),
  notHeld: sentence((facts) => `The link ${way(facts)} is not held.`),
  healed: sentence(() => 'The network is already whole.'),
  oneGroup: sentence(() => 'A partition needs at least two groups.'),
  serverTwice: sentence(() => 'A server cannot be in two groups at once.'),
  samePartition: sentence(() => 'The network is already partitioned like this.'),
  messageGone: sentence(() => 'That message is no longer in flight.'),
  messageBehindCut: sentence(() => 'That message cannot cross the cut: heal the network first.'),
  clientMessage: sentence(() => 'Client messages cannot be duplicated.'),
  noClient: sentence(() => 'There is no such client in this run.'),
  notLeader: sentence((facts) => `${name(facts)} is not the leader, and only a leader can do that.`),
  handingOver: sentence((facts) => `${name(facts)} is handing over leadership: wait until that is done.`),
  lastServer: sentence(() => 'A cluster needs at least one voter.'),
  sameMembers: sentence(() => 'These servers are already the voters.'),
  oneAtATime: sentence(() => 'Without joint consensus only one server can be added or removed at a time.'),
  changePending: sentence(() => 'The members are already changing: wait until that is committed.'),
  ownTermFirst: sentence(
    (facts) => `${name(facts)} must commit an entry of its own term before the members can change.`,
  ),
  noSay: sentence((facts) => `${name(facts)} only asks and counts. Let a participant say no.`),
  notVoter: sentence((facts) => `${target(facts)} is not a voter, so it cannot take over.`),
  targetDown: sentence((facts) => `${target(facts)} is not running, so it cannot take over.`),
  leadsAlready: sentence((facts) => `${target(facts)} is already the leader.`),
  nothingToCompact: sentence((facts) => `${name(facts)} has applied nothing since its last snapshot.`),
  tooManyServers: sentence(() => 'A cluster can have at most nine servers.'),
  clientCrashed: sentence((facts) => `${client(facts)} has crashed: restart it first.`),
  clientRuns: sentence((facts) => `${client(facts)} is running, so there is nothing to restart.`),
  onlyWrites: sentence(() => 'This protocol can only store values: write x ← 8.'),
  outOfRange: sentence(() => 'A value is out of range.'),
  recorded: sentence(() => 'This is a recording: you can watch it, but not interfere.'),
  noChange: sentence(() => 'It is already like that.'),
};

const PARTS = {
  link: 'The link contains nothing that can be opened',
  run: 'The run in the link cannot be read',
  time: 'The time in the link is not valid',
  servers: 'The link asks for fewer than 3 or more than 9 servers',
  seed: 'The seed in the link is not a whole number below 4,294,967,296',
  scenario: 'The scenario in the link does not exist',
};

/** `detail` names the wrong field, in English. */
interface LinkFaultFacts {
  readonly part: keyof typeof PARTS;
  readonly error: { readonly code: keyof typeof RUN_FAULTS; readonly detail: string } | null;
}

/** Why a run from a link or a file cannot be opened. */
const RUN_FAULTS = {
  tooLong: (_detail: string): string => 'it is too long to be a run',
  notALink: (_detail: string): string => 'it contains characters that no link has',
  damaged: (_detail: string): string => 'it is damaged, with a part missing or changed',
  newer: (_detail: string): string => 'it was made by a newer version of Raftarium',
  notJson: (_detail: string): string => 'it is not JSON',
  neither: (_detail: string): string => 'it is not a saved run, a link, or a recording with one JSON object per line',
  noRun: (_detail: string): string => 'it contains no run',
  noTime: (_detail: string): string => 'its time is not valid',
  trace: (_detail: string): string => 'it is a trace; the run itself is saved as a separate file',
  invalid: (detail: string): string => `it is not valid: ${detail.replace(/\.$/, '')}`,
};

/** `name` is null for pasted text. Without part and error, the file could not be read at all. */
interface NotOpenedFacts {
  readonly name: string | null;
  readonly part: keyof typeof PARTS | null;
  readonly error: LinkFaultFacts['error'];
}

export const noticeTexts = {
  branchKept: (facts: { readonly name: string }): string =>
    `The run now continues differently. The earlier one is saved as branch ${facts.name}.`,
  branchOpened: (facts: { readonly name: string }): string => `Now open: ${facts.name}.`,
  branchMade: (facts: { readonly name: string }): string => `Kept as branch ${facts.name}.`,
  branchDeleted: (facts: { readonly name: string }): string => `Deleted: ${facts.name}. Undo brings it back.`,
  noServer: (): string => 'Select a server first, then step through its events.',
  noStep: (): string => 'Nothing like that happens in the next ten virtual seconds.',
  undone: ({ at, kept }: { readonly at: number; readonly kept: string | null }): string =>
    `Undone. You are back at ${formatInstant(at)}.${kept === null ? '' : ` What happened since is kept as branch ${kept}.`}`,
  nothingToUndo: (): string => 'There is nothing to undo.',
  noLeader: (): string => 'Nobody leads yet, so the client will ask again until somebody does.',
  noMoment: (facts: { readonly direction: -1 | 1 }): string =>
    facts.direction < 0 ? 'There is no earlier key moment.' : 'There is no key moment in the next ten virtual seconds.',
  noEvent: (): string => 'Nothing more will happen unless you act.',
  badLink: (facts: LinkFaultFacts): string => {
    const why = facts.error === null ? '' : `: ${RUN_FAULTS[facts.error.code](facts.error.detail)}`;
    const what = PARTS[facts.part] + why;
    return facts.part === 'time' ? `${what}, so you are at the start.` : `${what}. Here is a new cluster instead.`;
  },
  notOpened: ({ name, part, error }: NotOpenedFacts): string => {
    const what = name ?? 'The text';
    if (error !== null) return `${what} was not opened: ${RUN_FAULTS[error.code](error.detail)}.`;
    return part === null ? `${what} was not opened: it cannot be read.` : `${PARTS[part]}, so nothing was opened.`;
  },
  opened: (facts: { readonly name: string | null }): string =>
    `${facts.name ?? 'Another run'} is open. Undo returns to the one before.`,
  saved: (facts: { readonly name: string }): string => `Saved as ${facts.name}.`,
  oneFile: (facts: { readonly name: string }): string =>
    `Only ${facts.name} was opened. Merge the recordings of several servers into one file, sorted by time.`,
  notSaved: (): string => 'There is not enough memory for this file.',
  offerPlay: (): string => 'Your system asks for reduced motion. Press Play to begin.',
  /** Labels of the buttons in notices. */
  back: 'Go back to it',
  play: 'Play',
  dismiss: 'Dismiss',
};

export const branchTexts = {
  name: (letter: string): string => `Branch ${letter}`,
  leftAt: (at: number): string => `left at ${formatInstant(at)}`,
  actions: (count: number): string => (count === 1 ? '1 action' : `${count} actions`),
  none: 'One future so far. Act in the past, and the old one is kept here.',
};
