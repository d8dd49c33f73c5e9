/** Summarizes a period of time for screen readers, such as its elections, membership changes, and failures. */
import { membersOf, type ServerId, type Term } from '../../cluster-model';
import type { AnyTransition } from '../../sim';
import { becameLeader } from './detect-server-changes';

export interface ScreenReaderAnnouncement {
  /** The latest new leader. */
  readonly leader: { readonly server: ServerId; readonly term: Term } | null;
  /** Candidates that haven't become the leader or crashed since. */
  readonly candidates: readonly ServerId[];
  /** Servers that requested pre-votes and haven't started an election or crashed since. */
  readonly preCandidates: readonly ServerId[];
  /** Leaders that stepped down, except those in `lostQuorum` and `left`. */
  readonly steppedDown: readonly ServerId[];
  /** Leaders that stepped down because a majority was silent. */
  readonly lostQuorum: readonly ServerId[];
  /** Leaders that stepped down because they are no longer members. */
  readonly left: readonly ServerId[];
  /** The latest leadership transfer, and whether it failed. */
  readonly handover: { readonly from: ServerId; readonly to: ServerId; readonly failed: boolean } | null;
  /** New servers that started catching up and haven't become voters since. */
  readonly learners: readonly ServerId[];
  /** Whether a leader gave up on servers that couldn't catch up. */
  readonly gaveUp: boolean;
  /**
   * The latest configuration that a leader appended. `next` is the new half of a joint configuration, and is otherwise
   * empty.
   */
  readonly configuration: { readonly voters: readonly ServerId[]; readonly next: readonly ServerId[] } | null;
  /** Servers that returned to an earlier configuration. */
  readonly rolledBack: readonly ServerId[];
  /** Servers that installed a leader's snapshot. */
  readonly installed: readonly ServerId[];
  readonly crashed: readonly ServerId[];
  readonly restarted: readonly ServerId[];
  readonly paused: readonly ServerId[];
  readonly resumed: readonly ServerId[];
  readonly network: 'cut' | 'healed' | null;
}

export const EMPTY_ANNOUNCEMENT: ScreenReaderAnnouncement = {
  leader: null,
  candidates: [],
  preCandidates: [],
  steppedDown: [],
  lostQuorum: [],
  left: [],
  handover: null,
  learners: [],
  gaveUp: false,
  configuration: null,
  rolledBack: [],
  installed: [],
  crashed: [],
  restarted: [],
  paused: [],
  resumed: [],
  network: null,
};

/** Adds more transitions to an announcement. Returns the same object if there is nothing to add. */
export function addToAnnouncement(
  announcement: ScreenReaderAnnouncement,
  transitions: readonly AnyTransition[],
): ScreenReaderAnnouncement {
  return transitions.reduce(add, announcement);
}

export function isAnnouncementEmpty(announcement: ScreenReaderAnnouncement): boolean {
  return announcement === EMPTY_ANNOUNCEMENT;
}

function add(announcement: ScreenReaderAnnouncement, transition: AnyTransition): ScreenReaderAnnouncement {
  const { server, before, after, action } = transition;
  let next = announcement;
  const change = (fields: Partial<ScreenReaderAnnouncement>) => {
    next = { ...next, ...fields };
  };
  if (action !== null) {
    const network = networkChange(action.type);
    if (network !== null) change({ network });
  }
  if (server === null || before === null || after === null) return next;
  if (before.status !== after.status) change(statusChange(next, server, before.status, after.status));
  if (becameLeader(transition)) {
    change({
      leader: { server, term: after.currentTerm },
      candidates: without(next.candidates, server),
      preCandidates: without(next.preCandidates, server),
    });
  } else if (after.role === 'candidate' && after.currentTerm > before.currentTerm) {
    change({
      candidates: including(next.candidates, server),
      preCandidates: without(next.preCandidates, server),
    });
  } else if (after.role === 'precandidate' && transition.rules.includes('askPreVote')) {
    change({ preCandidates: including(next.preCandidates, server) });
  } else if (before.role === 'leader' && after.role === 'follower' && after.status !== 'crashed') {
    change(steppingDown(next, server, transition));
  }
  const members = memberChange(next, server, transition);
  if (members !== null) change(members);
  return next;
}

function steppingDown(
  announcement: ScreenReaderAnnouncement,
  server: ServerId,
  { rules }: AnyTransition,
): Partial<ScreenReaderAnnouncement> {
  if (rules.includes('quorumLost')) return { lostQuorum: including(announcement.lostQuorum, server) };
  if (rules.includes('leaveCluster')) return { left: including(announcement.left, server) };
  return { steppedDown: including(announcement.steppedDown, server) };
}

/** What to announce about membership changes, snapshots, and transfers, based on the rules that fired. */
function memberChange(
  announcement: ScreenReaderAnnouncement,
  server: ServerId,
  transition: AnyTransition,
): Partial<ScreenReaderAnnouncement> | null {
  const { rules, before, after } = transition;
  let changes: Partial<ScreenReaderAnnouncement> | null = null;
  const change = (fields: Partial<ScreenReaderAnnouncement>) => {
    changes = { ...changes, ...fields };
  };
  for (const rule of rules) {
    switch (rule) {
      case 'beginJoint':
      case 'changeMember':
      case 'leaveJoint':
        if (after?.configuration !== undefined) {
          const { voters, next } = after.configuration;
          // The learners have become voters, so they're no longer catching up.
          change({ configuration: { voters, next: next ?? [] }, learners: [] });
        }
        break;
      case 'catchUp': {
        const { action } = transition;
        if (action?.type !== 'changeMembers' || before?.configuration === undefined) break;
        const members = membersOf(before.configuration);
        change({ learners: action.voters.filter((id) => !members.includes(id)), gaveUp: false });
        break;
      }
      case 'giveUpCatchUp':
        change({ gaveUp: true });
        break;
      case 'rollBackConfiguration':
        change({ rolledBack: including(announcement.rolledBack, server) });
        break;
      case 'installSnapshot':
        change({ installed: including(announcement.installed, server) });
        break;
      case 'beginTransfer':
      case 'sendTimeoutNow': {
        const to = handedTo(transition);
        if (to !== null) change({ handover: { from: server, to, failed: false } });
        break;
      }
      case 'abandonTransfer':
        change({ handover: { from: server, to: announcement.handover?.to ?? 0, failed: true } });
        break;
    }
  }
  return changes;
}

function handedTo({ action, events }: AnyTransition): ServerId | null {
  if (action?.type === 'transfer') return action.to;
  for (const event of events) {
    if (event.type === 'send' && event.flight.packet.type === 'TimeoutNow') return event.flight.packet.to;
  }
  return null;
}

function networkChange(type: string): 'cut' | 'healed' | null {
  if (type === 'partition' || type === 'isolate' || type === 'cut') return 'cut';
  return type === 'heal' || type === 'rejoin' || type === 'repair' ? 'healed' : null;
}

function statusChange(
  announcement: ScreenReaderAnnouncement,
  server: ServerId,
  before: string,
  after: string,
): Partial<ScreenReaderAnnouncement> {
  if (after === 'crashed') {
    const candidates = without(announcement.candidates, server);
    const preCandidates = without(announcement.preCandidates, server);
    return { crashed: including(announcement.crashed, server), candidates, preCandidates };
  }
  if (after === 'paused') return { paused: including(announcement.paused, server) };
  return before === 'crashed'
    ? { restarted: including(announcement.restarted, server) }
    : { resumed: including(announcement.resumed, server) };
}

const including = (servers: readonly ServerId[], server: ServerId): readonly ServerId[] =>
  servers.includes(server) ? servers : [...servers, server];

const without = (servers: readonly ServerId[], server: ServerId): readonly ServerId[] =>
  servers.filter((other) => other !== server);
