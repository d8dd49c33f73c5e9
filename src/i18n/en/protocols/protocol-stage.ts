/** What the first picture of a protocol beside Raft says. Embeds load the rest, `protocols.ts`, after it. */

import type { MessageSymbol } from '../../../engine/cluster-model';
import type { ProtocolId } from '../../../engine/protocols/protocol-definition';

export const nonRaftStageTexts = {
  names: {
    raft: 'Raft',
    'two-phase-commit': 'Two-phase commit',
    paxos: 'Paxos',
    zab: 'Zab',
    copying: 'Just copying',
    'viewstamped-replication': 'Viewstamped Replication',
    own: 'Your own protocol',
  } satisfies Record<ProtocolId, string>,
  /** The number of a server, in the protocols that have one. */
  numbers: {
    paxos: (n) => `no. ${n}`,
    zab: (n) => `epoch ${n}`,
    'viewstamped-replication': (n) => `view ${n}`,
    own: (n) => `term ${n}`,
  } as Readonly<Record<string, (n: number) => string>>,
  /** Above what servers have promised, in the table. */
  pledges: { paxos: 'promised', zab: 'its epoch' } as Readonly<Record<string, string>>,
  messageMarks: {
    vote: 'A question',
    granted: 'Yes',
    denied: 'No',
    append: '',
    heartbeat: '',
    success: 'Done as asked',
    rejected: 'Called off',
    snapshot: 'All that somebody has',
    installed: 'Carry it out',
    prevote: 'Another question',
    pregranted: 'This is how things stand',
    predenied: '',
    handover: 'Let us begin anew',
    readindex: 'What did I miss?',
    readable: '',
  } as Readonly<Record<MessageSymbol, string>>,
  status: { crashed: 'down', paused: 'asleep' },
  /** Under the two sides of a cut. */
  sides: {
    canCommit: 'can decide',
    tooManyCrashed: 'cannot decide: too many crashed',
    cannotCommit: 'cannot decide',
  },
  /** In protocols where majorities do not count: the name of each side, and what holds for all sides. */
  side: (here: number, all: number): string => `${here} of ${all} servers`,
  everySide: {
    'two-phase-commit': 'too few for a new write',
  } as Readonly<Record<string, string | undefined>>,
  states: {
    primary: () => 'in charge',
    backup: (n) => `copies S${n[0]}`,
    coordinator: () => 'coordinator',
    counting: (n) => `${n[0]} of ${n[1]} said yes`,
    writingCommit: () => 'writes “commit”',
    tellingCommit: () => 'says “commit”',
    tellingAbort: () => 'calls it off',
    inDoubt: () => 'promised, waits',
    participant: () => 'idle',
    committed: ([n]) => (n === undefined ? 'committed' : `committed #${n}`),
    aborted: ([n]) => (n === undefined ? 'called off' : `called off #${n}`),
    refuses: () => 'says no',
    preparing: (n) => `asks with ${n[0]}`,
    proposing: (n) => `proposes with ${n[0]}`,
    leading: (n) => `leads with ${n[0]}`,
    acceptor: () => 'ready',
    promised: (n) => `promised ${n[0]}`,
    looking: (n) => `votes for S${n[0]}`,
    leads: (n) => `leads epoch ${n[0]}`,
    gathering: () => 'gathers followers',
    aligning: () => 'shares its history',
    follows: (n) => `follows S${n[0]}`,
    joining: (n) => `joins S${n[0]}`,
    leadsView: (n) => `leads view ${n[0]}`,
    backsUp: (n) => `backs up S${n[0]}`,
    changingView: (n) => `wants view ${n[0]}`,
    recovering: () => 'has forgotten all',
    own: (n) => String(n[0]),
    ownLeads: () => 'leads',
    ownRests: () => '',
  } as Readonly<Record<string, (numbers: readonly (number | string)[]) => string>>,
  start: 'The servers are running. Nothing has happened yet.',
};
