import type { NonRaftProtocolId } from '../../../engine/protocols/protocol-definition';
import type { RuleSwitchTexts } from '../../build-rule-texts';
import type { ProtocolMessageTextParams, ProtocolStepTextParams } from '../../protocol-text-params';
import type { SafetyPropertyTexts } from '../sandbox/safety';
import { nonRaftStageTexts } from './protocol-stage';

type StateWords = Readonly<Record<string, (facts: ProtocolMessageTextParams) => string>>;

/** Builds the texts for a safety property: its name, what it promises, and what a violation means. */
const promise = (name: string, statement: string, broken: string): SafetyPropertyTexts => ({
  name,
  statement,
  broken: () => `${name} was violated: ${broken}.`,
});

/** The texts for protocols other than Raft. */
export const nonRaftProtocolTexts = {
  ...nonRaftStageTexts,
  /** What each protocol calls its equivalent of a term. */
  numberNames: {
    paxos: 'ballot',
    zab: 'epoch',
    'viewstamped-replication': 'view',
    own: 'term',
  } as Readonly<Record<string, string>>,
  /** The number in a cell of the table: an example, and what it means. */
  cellNumbers: {
    paxos: { cell: '11', numbered: 'Accepted in ballot 11. The last digit identifies the proposer' },
    zab: { cell: '1.2', numbered: 'Its zxid: epoch 1, second write' },
    'viewstamped-replication': { cell: '0.2', numbered: 'Its viewstamp: view 0, second request' },
  } as Readonly<Record<string, { readonly cell: string; readonly numbered: string }>>,
  /** What a tally means, for the protocols in which a majority isn't enough. */
  tallyMeanings: {
    'two-phase-commit': 'Each circle is one participant. The write commits only if all of them vote yes.',
  } as Readonly<Record<string, string>>,
  decided: 'a decision is reached',
  becomes: 'is',
  roles: {
    follower: 'idle or following',
    precandidate: 'waiting for others',
    candidate: 'requesting votes',
    leader: 'the leader',
  },
  /** Names for the ways in which a server can differ between two runs. */
  facets: { role: 'role', commit: 'decisions', log: 'stored data' },
  timing: {
    intro:
      'A server times out if it hears nothing for a while. Each timeout is chosen at random between the minimum and maximum.',
    range: 'Timeouts',
    electionMin: 'Minimum timeout',
    electionMax: 'Maximum timeout',
    heartbeat: 'Resend interval',
  },
  /** The client's default target, for protocols in which not every server accepts requests. */
  receivers: { 'two-phase-commit': 'To the coordinator' } as Readonly<Record<string, string>>,
  /** Clients of protocols other than Raft can only write, so these labels don't mention reads. */
  writing: { open: 'Write…', title: 'Write', more: 'More write options' },
  /** Replaces the names of Raft's key moments in the legend. */
  momentKinds: { election: 'vote requested', leader: 'new leader', commit: 'decision' },
  /** What a dashed edge of a server means, in the protocols that use it. */
  doubts: {
    'two-phase-commit': 'Prepared: voted yes and is waiting for the decision',
    'viewstamped-replication': 'Recovering: lost its state and is asking the others for it',
  } as Readonly<Record<string, string | undefined>>,
  legend: {
    servers: 'Servers (the color shows the view, the epoch, or whose ballot it is)',
    follower: 'Idle or following. The ring is its timer',
    candidate: 'Requesting votes and waiting for replies',
    leader: 'Leader',
    crashed: 'Down: doesn’t respond',
    paused: 'Paused: does nothing until it resumes',
    log: 'Stored data',
    committed: 'Decided',
    uncommitted: 'May still change',
    messages: 'Messages',
    entries: 'Data to store',
    empty: 'Heartbeat',
    votes: 'Counting replies',
    lease: '',
    learner: '',
    unaware: 'A bar under an entry means this server knows the outcome',
    snapshot: '',
    pushedOut: '',
    harm: '',
    nextIndex: '',
    matchIndex: '',
    refusedSlot: '',
    probe: '',
    twice: '',
    lanes: 'Timeline (a thick line is the leader)',
    laneFollower: 'Idle or following',
    lanePrecandidate: 'Blocked until other servers reply',
    laneCandidate: 'Requesting votes',
    laneLeader: 'Leader',
    laneCrashed: 'Down',
    lanePaused: 'Paused',
  },
  why: 'What just happened',
  promises: {
    agreement: promise('Agreement', 'No two servers decide differently.', 'two servers reached different decisions'),
    unanimity: promise(
      'Unanimity',
      'No server commits until every participant has voted yes.',
      'a server committed before every participant had voted yes',
    ),
    kept: promise('Persistence', 'No server forgets what it promised.', 'a server has forgotten what it promised'),
    validity: promise(
      'Validity',
      'Only a value that was proposed can be chosen.',
      'a value was chosen that was never proposed',
    ),
    majority: promise(
      'Majority',
      'By the time a server learns that a value is chosen, a majority has it on disk.',
      'a chosen value wasn’t on a majority of disks',
    ),
    totalOrder: promise(
      'Total order',
      'All servers apply the same writes in the same order.',
      'two servers applied different writes at the same position',
    ),
    confirmed: promise(
      'Durability',
      'A new leader has every write that was acknowledged to a client.',
      'the new leader is missing an acknowledged write',
    ),
    primaryOrder: promise(
      'Primary order',
      'No server skips anything that its leader wrote.',
      'a server has skipped something that its leader wrote',
    ),
    onePrimary: promise('One primary', 'Each view starts only once.', 'a view started twice'),
    sameAnswer: promise('Exactly once', 'No request is executed twice.', 'a request was executed twice'),
  } as Readonly<Record<string, SafetyPropertyTexts>>,
  /** Overrides for properties that share a name but mean something different in one protocol. */
  promisesOf: {
    paxos: {
      agreement: promise(
        'Agreement',
        'Once a majority has accepted a proposal, no server learns a different value.',
        'a second value was chosen',
      ),
    },
    zab: {
      agreement: promise(
        'Agreement',
        'Every server has the same write under the same zxid.',
        'two servers have different writes under the same zxid',
      ),
      confirmed: promise(
        'Durability',
        'A new leader has every write that was applied under earlier leaders.',
        'the new leader is missing a write that was already applied',
      ),
    },
  } as Readonly<Record<string, Readonly<Record<string, SafetyPropertyTexts>>>>,
  rulesAbout: 'Every rule is there for a reason. Turn one off to restart the run without it.',
  /** Explains why a protocol has no rules to turn off. */
  noRules: {
    copying: 'This protocol has no rules to turn off. It’s already broken.',
    own: 'The rules of this protocol are in its code.',
  } as Readonly<Record<string, string>>,
  switches: {
    persistFirst: {
      name: 'Persist before replying',
      says: 'A server writes its state to disk before it replies.',
      breaks: 'a crash makes a server forget something that others rely on.',
    },
    waitInDoubt: {
      name: 'Keep your promise while you wait',
      says: 'A participant that has voted yes waits for the decision, however long it takes.',
      breaks: 'one participant aborts a write that another has committed.',
    },
    needAllVotes: {
      name: 'Silence is not a yes',
      says: 'The coordinator commits only after every participant has voted yes.',
      breaks: 'a write commits even though one participant never received it.',
    },
    keepPromise: {
      name: 'Reject lower ballots',
      says: 'A server that has promised a ballot never accepts a lower one.',
      breaks: 'two values each win a majority.',
    },
    adoptValue: {
      name: 'Propose what others have accepted',
      says: 'A proposer that learns about accepted values must propose the one with the highest ballot.',
      breaks: 'a second, different value is chosen.',
    },
    randomWait: {
      name: 'Wait a random time before trying again',
      says: 'A proposer that’s preempted backs off for a random time.',
      breaks: 'two proposers can preempt each other forever.',
    },
    latestHistory: {
      name: 'The latest history wins',
      says: 'Votes go to the server with the most recent history. The server ID only breaks ties.',
      breaks: 'a new leader can be missing committed writes, which are then lost.',
    },
    cutExtra: {
      name: 'Discard what the leader doesn’t have',
      says: 'A follower discards any writes that its new leader doesn’t have.',
      breaks: 'a follower applies a write that no other server has.',
    },
    needMajority: {
      name: 'Commit only what a majority has',
      says: 'A write commits once more than half of the servers have it.',
      breaks: 'an isolated server acknowledges a write on its own.',
    },
    bestLog: {
      name: 'The next primary adopts the latest log',
      says: 'A new view starts with the most recent log from a majority of the servers.',
      breaks: 'a committed write is missing from the new view.',
    },
    recoverFirst: {
      name: 'Recover before participating',
      says: 'A restarted server gets the current state from the others before it does anything else.',
      breaks: 'a server can become the primary with an empty log.',
    },
    ignoreForgotten: {
      name: 'Ignore messages from before a crash',
      says: 'Once a server has crashed and lost its state, its earlier messages no longer count.',
      breaks: 'a view starts without some committed writes.',
    },
  } as Readonly<Record<string, RuleSwitchTexts>>,
  /** The status of a client's request. */
  requests: {
    waits: (write: string) => `${write} is waiting`,
    done: (write: string) => `✓ ${write} done`,
    refused: (write: string) => `✕ ${write} aborted`,
  },
  openRun: 'Take over this run',
  actionsDone: {
    crash: ({ s }: ProtocolStepTextParams) => `${s} crashes and loses everything that was only in memory.`,
    restart: ({ s }: ProtocolStepTextParams) => `${s} restarts.`,
    pause: ({ s }: ProtocolStepTextParams) => `${s} pauses.`,
    resume: ({ s }: ProtocolStepTextParams) => `${s} resumes.`,
    isolate: ({ s }: ProtocolStepTextParams) => `${s} is cut off from the other servers.`,
    rejoin: ({ s }: ProtocolStepTextParams) => `${s} can reach the others again.`,
    partition: () => 'The network splits.',
    cut: ({ from, to }: ProtocolStepTextParams) => `The link from ${from} to ${to} breaks.`,
    heal: () => 'The network heals.',
    setDisk: ({ s }: ProtocolStepTextParams) => `${s}’s disk speed changes.`,
    refuse: ({ s, yes }: ProtocolStepTextParams) =>
      yes ? `${s} accepts writes again.` : `From now on, ${s} votes no on every write.`,
    repair: ({ from, to }: ProtocolStepTextParams) => `The link from ${from} to ${to} works again.`,
    hold: ({ from, to }: ProtocolStepTextParams) => `Messages from ${from} to ${to} are now held.`,
    release: ({ from, to }: ProtocolStepTextParams) => `${to} receives the held messages from ${from}.`,
    drop: ({ from, to }: ProtocolStepTextParams) =>
      from === '' || to === '' ? 'A message is dropped.' : `A message from ${from} to ${to} is dropped.`,
    duplicate: () => 'This message will arrive twice.',
    deliver: () => 'This message arrives immediately.',
    setNetwork: () => 'The network’s latency or loss rate changes.',
    setLink: ({ from, to }: ProtocolStepTextParams) =>
      `The latency or loss rate changes on the link from ${from} to ${to}.`,
    setTiming: () => 'The timeouts change.',
    setClients: () => 'The client load changes.',
    crashClient: () => 'A client crashes.',
    restartClient: () => 'The client restarts and retries.',
    expireTimer: ({ s }: ProtocolStepTextParams) => `${s} times out.`,
    setClock: ({ s }: ProtocolStepTextParams) => `${s}’s clock changes.`,
    clientRequest: ({ value, to }: ProtocolStepTextParams) =>
      to === '' ? `A client wants to store ${value}.` : `A client asks ${to} to store ${value}.`,
  } as Readonly<Record<string, (facts: ProtocolStepTextParams) => string>>,
  /** The fallback for a routine event that has no sentence of its own. */
  routine: 'Nothing new.',
  busy: 'The client is still waiting for a reply, so it doesn’t send a new request.',
  crashWhileWriting: (id: number) => `S${id} crashes in the middle of a disk write, and that write is lost.`,
  written: ({ s }: ProtocolStepTextParams) => `${s} has finished writing to its disk.`,
  lost: ({ from, to }: ProtocolStepTextParams) => `A message from ${from} to ${to} is lost.`,
  lostRequest: ({ to }: ProtocolStepTextParams) => `A client’s request to ${to} is lost.`,
  lostAnswer: ({ from }: ProtocolStepTextParams) => `${from}’s reply to a client is lost.`,
  answered: 'The client receives the reply.',
  /** What marks on the timeline stand for. */
  moments: {
    election: (s: string) => `${s} requests votes`,
    leader: (s: string) => `${s} becomes the leader`,
  } as Readonly<Record<string, (s: string) => string>>,
  unheard: ({ to }: ProtocolStepTextParams) => `${to} is down, so the client gets no reply. It will retry.`,
  /** What becomes of a request, as its client sees it. */
  requestNews: {
    ok: ({ value }: ProtocolStepTextParams) => `The client learns that ${value} is stored.`,
    /** `description` is the value that was chosen instead, if that's why the request failed. */
    fail: ({ value, description }: ProtocolStepTextParams) =>
      description === ''
        ? `The client learns that ${value} was rejected.`
        : `The client learns that ${value} came too late. This cluster chooses only one request, and it already chose another one with the value ${description}.`,
    unknown: ({ value }: ProtocolStepTextParams) =>
      `The client times out and gives up. It can’t tell whether ${value} will still be stored.`,
    /** Shown when the reader or a redirect has told the client which server to ask. */
    waits: ({ value, to }: ProtocolStepTextParams) =>
      `The client hasn’t heard back, so it resends ${value} to ${to}. It was told to use that server and won’t try any other.`,
    again: ({ value, to }: ProtocolStepTextParams) => `The client hasn’t heard back, so it resends ${value} to ${to}.`,
  },
  /** A message of a protocol that the reader wrote. */
  sends: ({ from, to, value }: ProtocolMessageTextParams) => `${from} sends ${to}: ${value}.`,
  /**
   * These sentences say only what a server has heard. With a rule off, or after a crash, the other servers may be in a
   * different state.
   */
  rules: {
    // User-written protocols.
    ownSays: ({ s, description }) => `${s} says: ${description}.`,
    ownRequest: ({ s, value }) => `A client asks ${s} to store ${value}.`,
    ownTimeout: ({ s, description }) => `${s} times out. ${description}.`,
    ownStart: ({ s }) => `${s} restarts with only what was on its disk.`,
    // Naive replication.
    answerAtOnce: ({ s, value }) =>
      `${s} stores ${value} and reports success immediately, while the copies are still in flight.`,
    takeCopy: ({ s }) => `${s} stores the copy.`,
    takeOver: ({ s }) => `${s} hasn’t heard from the primary, so it takes over.`,
    // Shared by the other protocols.
    movedOn: ({ s, value }) =>
      `${s} ignores ${value}. The client has moved on and may have sent newer writes since then.`,
    // Two-phase commit.
    askAll: ({ s, value }) => `${s} asks every participant whether it can commit ${value}.`,
    voteYes: ({ s }) => `${s} votes yes and records that on disk. Now it has to wait for the decision.`,
    keyLocked: ({ s, value }) =>
      `${s} votes no on ${value}, because the key is locked by an earlier write that’s still undecided.`,
    voteNo: ({ s, value }) => `${s} isn’t accepting writes right now. It votes no on ${value}, and that vote is final.`,
    commitWhenAll: ({ s }) => `Every participant has voted yes, so ${s} writes “commit” to its disk.`,
    abortOnNo: ({ s }) => `A single no is enough, so ${s} aborts the write.`,
    abortOnSilence: ({ s }) => `${s} times out waiting for a vote and aborts the write.`,
    obey: ({ s, n }) => `${s} receives the decision on write #${n} and follows it.`,
    askAgain: ({ s }) =>
      `${s} voted yes, so it can’t decide on its own. It asks the others for the outcome and waits until one of them knows.`,
    repeatDecision: ({ s }) => `${s} is still missing an acknowledgment, so it resends the decision.`,
    callOff: ({ s, from }) =>
      `${s} has no record of voting yes, and a write can’t commit without that vote. It aborts the write and tells ${from}.`,
    answerInquiry: ({ s, from }) => `${s} knows the outcome and tells ${from}.`,
    forget: ({ s, n, decision }) =>
      `Every participant has acknowledged that write #${n} is ${decision === 'commit' ? 'committed' : 'aborted'}. ${s} can forget about it.`,
    recover: ({ s, n, decision }) =>
      decision === 'commit'
        ? `${s} restarts and finds “commit” for write #${n} on its disk, so that decision stands.`
        : `${s} restarts and finds no “commit” for write #${n} on its disk, so it aborts that write.`,
    stillInDoubt: ({ s }) => `${s} restarts and finds its yes vote on disk, so it asks for the outcome.`,
    breakPromise: ({ s }) => `${s} gives up waiting and aborts the write on its own, breaking its promise.`,
    silenceIsYes: ({ s }) => `${s} treats a missing vote as a yes.`,
    // Paxos.
    ignoreValue: ({ s, rules }) =>
      rules.includes('proposeOwn')
        ? `${s} ignores what others have accepted and proposes its own value.`
        : `${s} ignores what others have accepted. It has no value of its own, so it proposes nothing.`,
    adoptValue: ({ s, value }) =>
      `Some server has already accepted ${value}, so ${s} has to propose that value, no matter whose it is.`,
    lead: ({ s }) =>
      `A majority has promised. As long as ${s} is the leader, each value takes one round instead of two.`,
    tooFewAnswered: ({ s }) => `${s} didn’t get enough replies, so it tries again with a higher ballot.`,
    tryAgain: ({ s }) => `Another proposer has used a higher ballot, so ${s} has to start over.`,
    prepare: ({ s, n }) => `${s} picks ballot ${n} and asks the others to promise to ignore lower ones.`,
    promise: ({ s, n, value }) =>
      `${s} promises to ignore ballots below ${n}.${value === '' ? '' : ` It has already accepted ${value}.`}`,
    refuse: ({ s, n }) => `${s} rejects ballot ${n} because it has already promised a higher one.`,
    proposeOwn: ({ s, value }) => `${s} has promises from a majority, so it proposes ${value}.`,
    accept: ({ s, value }) => `${s} accepts ${value || 'a no-op'}.`,
    choose: ({ s, value }) =>
      `${s} has heard “accepted” from a majority and concludes that ${value || 'a no-op'} is chosen.`,
    learn: ({ s, value }) => `${s} learns that ${value || 'a no-op'} is chosen.`,
    askForMissing: ({ s }) => `${s} notices a gap and asks for what it missed.`,
    tellMissing: ({ s, from }) => `${s} tells ${from} what it missed.`,
    stepDown: ({ s }) => `${s} sees a higher ballot and steps down.`,
    redirect: ({ s }) => `${s} isn’t the leader, so it redirects the client.`,
    restart: ({ s }) => `${s} restarts and reloads its state from disk.`,
    // Zab.
    quorumLost: ({ s }) => `${s} has gone too long without a majority behind it, so it steps down.`,
    leaderSilent: ({ s }) => `${s} hasn’t heard from its leader, so it looks for a new one.`,
    laterEpoch: ({ s, from }) => `${from} has accepted a later epoch and can’t follow ${s}, so ${s} steps down.`,
    othersKnowMore: ({ s, from }) => `${from} has a more recent history than ${s}, so ${s} can’t be the leader.`,
    look: ({ s }) => `${s} starts looking for a leader and votes for itself first.`,
    betterVote: ({ s }) => `${s} hears about a better candidate and changes its vote.`,
    tooFewAgree: ({ s }) => `Not enough servers agree with ${s}’s vote, so it asks again.`,
    elected: ({ s }) =>
      `A majority has voted for ${s}, so it prepares to lead. Any server that arrives later joins as a follower.`,
    follow: ({ s }) => `${s} follows the server that a majority voted for.`,
    join: ({ s }) => `${s} finds the current leader and joins it.`,
    newEpoch: ({ s, n }) => `A majority has joined ${s}, so it starts epoch ${n}.`,
    acceptEpoch: ({ s, n }) => `${s} accepts epoch ${n} and will ignore leaders from earlier epochs.`,
    keepExtra: ({ s }) => `${s} keeps a write that its leader doesn’t have.`,
    cutExtra: ({ s }) => `${s} discards the writes that its leader doesn’t have.`,
    takeHistory: ({ s }) => `${s} has copied the leader’s history.`,
    activate: ({ s }) => `A majority has acknowledged ${s}’s history. It’s now the leader and can accept requests.`,
    commitAlone: ({ s, value }) => `${s} commits ${value} without waiting for a majority.`,
    commit: ({ s, value }) => `A majority has acknowledged ${value || `${s}’s proposal`}, so ${s} commits.`,
    deliver: ({ s, value }) => `${s} applies ${value}.`,
    propose: ({ s, value }) => `${s} assigns a zxid to ${value} and sends it to the followers.`,
    storeProposal: ({ s, value }) => `${s} writes ${value} to its disk and acknowledges it.`,
    passOn: ({ s }) => `${s} isn’t the leader, so it forwards the request.`,
    synchronize: ({ s }) => `${s} syncs the followers with its own history.`,
    // Viewstamped Replication.
    ownLog: ({ s, n }) => `${s} received a more recent log but keeps its own. It’s now the primary for view ${n}.`,
    bestLog: ({ s, n }) =>
      `${s} received a more recent log and adopts it. It’s now the primary for view ${n} and can accept requests.`,
    startView: ({ s, n }) =>
      `${s} has logs from a majority. It’s now the primary for view ${n} and can accept requests.`,
    enterView: ({ s, n }) => `${s} copies the new primary’s log and enters view ${n}.`,
    recovered: ({ s }) => `${s} has copied the primary’s log and can participate again.`,
    takeState: ({ s }) => `${s} receives the entries it missed.`,
    ignoreForgotten: ({ s }) =>
      `A server sent a message, then crashed and lost its state. ${s} stops counting that message and waits.`,
    doViewChange: ({ s, n }) => `A majority has called for view ${n}. ${s} sends its log to the next primary.`,
    joinViewChange: ({ s, n }) => `${s} joins the change to view ${n}.`,
    startViewChange: ({ s, n }) => `${s} times out and calls for view ${n}, whose primary is the next server in line.`,
    askRecovery: ({ s }) => `${s} restarts with no state and asks the others for the current state.`,
    awaitPrimary: ({ s }) =>
      `${s} has enough replies, but it also needs the log from the latest view’s primary. It asks again.`,
    repeatRecovery: ({ s }) => `${s} doesn’t have enough replies to recover, so it asks again.`,
    rejoinEmpty: ({ s }) => `${s} restarts with no state but rejoins without recovering.`,
    answerRecovery: ({ s, from }) => `${s} replies to ${from}’s recovery request.`,
    getState: ({ s }) => `${s} has missed some entries and asks the primary for them.`,
    newState: ({ s, from }) => `${s} sends ${from} the entries it missed.`,
    answerAgain: ({ s, value }) => `${s} has already executed ${value}, so it just resends the reply.`,
    prepareOk: ({ s, carried }) => `${s} stores ${carried} in memory and acknowledges it.`,
    execute: ({ s, value }) => `${s} applies ${value}.`,
    advanceOp: ({ s, value }) => `${s} appends ${value} to its log and sends it to its backups.`,
  } as Readonly<Record<string, (facts: ProtocolStepTextParams) => string>>,
  /** What a message says, by its type. */
  messages: {
    copying: { Copy: ({ from, to, value }) => `${from} sends ${to} a copy${value === '' ? '' : ` of ${value}`}.` },
    'two-phase-commit': {
      Prepare: ({ from, to, value }) => `${from} asks ${to} whether it can commit ${value}.`,
      Vote: ({ from, to, yes }) => `${from} tells ${to} that it votes ${yes ? 'yes' : 'no'}.`,
      Commit: ({ from, to }) => `${from} tells ${to} to commit the write.`,
      Abort: ({ from, to }) => `${from} tells ${to} to abort the write.`,
      Ack: ({ from, to }) => `${from} tells ${to} that it received the decision.`,
      Inquiry: ({ from, to }) => `${from} asks ${to} for the outcome of the write.`,
    },
    paxos: {
      Prepare: ({ from, to, n }) => `${from} asks ${to} to promise to ignore ballots below ${n}.`,
      Promise: ({ from, to, n, value }) =>
        `${from} promises ${to} that it will ignore ballots below ${n}.${value === '' ? '' : ` It has already accepted ${value}.`}`,
      Refuse: ({ from, to }) => `${from} rejects ${to}’s ballot because it has already promised a higher one.`,
      Accept: ({ from, to, value, n }) => `${from} asks ${to} to accept ${value || 'a no-op'} in ballot ${n}.`,
      Accepted: ({ from, to }) => `${from} tells ${to} that it accepted the proposal.`,
      Learn: ({ from, to, value }) => `${from} tells ${to} that ${value || 'a no-op'} is chosen.`,
      Heartbeat: ({ from, to }) => `${from} tells ${to} that it’s still the leader.`,
      Ask: ({ from, to }) => `${from} asks ${to} for what it missed.`,
    },
    zab: {
      Notification: ({ from, to, leader }) => `${from} tells ${to} that it’s voting for ${leader}.`,
      FollowerInfo: ({ from, to }) => `${from} asks to join ${to} as a follower.`,
      NewEpoch: ({ from, to, n }) => `${from} proposes epoch ${n} to ${to}.`,
      AckEpoch: ({ from, to, n }) => `${from} tells ${to} that it accepts epoch ${n}.`,
      NewLeader: ({ from, to }) => `${from} sends ${to} its history to copy.`,
      Proposal: ({ from, to, value }) => `${from} asks ${to} to store ${value}.`,
      Ack: ({ from, to }) => `${from} tells ${to} that everything is on its disk.`,
      Commit: ({ from, to, n, value }) =>
        `${from} tells ${to} that ${n === '' || value !== '' ? 'the write is committed and can be applied' : `their histories match and epoch ${n} has started`}.`,
      Ping: ({ from, to }) => `${from} tells ${to} that it’s still the leader.`,
      Request: ({ from, to, value }) => `${from} forwards the client’s request ${value} to ${to}.`,
    },
    'viewstamped-replication': {
      Prepare: ({ from, to, value }) => `${from} asks ${to} to store ${value}.`,
      PrepareOk: ({ from, to }) => `${from} tells ${to} that it has stored the write.`,
      Commit: ({ from, to }) => `${from} tells ${to} that it’s still the primary, and how much is committed.`,
      StartViewChange: ({ from, to, n }) => `${from} asks ${to} to change to view ${n}.`,
      DoViewChange: ({ from, to, n }) => `${from} sends its log to ${to}, the primary for view ${n}.`,
      StartView: ({ from, to, n }) => `${from} tells ${to} that view ${n} has started and sends the new log.`,
      Recovery: ({ from, to }) => `${from} asks ${to} for the state it lost.`,
      RecoveryResponse: ({ from, to, n }) => `${from} tells ${to} that it’s in view ${n}.`,
      GetState: ({ from, to }) => `${from} asks ${to} for what it has missed.`,
      NewState: ({ from, to }) => `${from} sends ${to} the entries it missed.`,
    },
  } as Readonly<Record<NonRaftProtocolId, StateWords>>,
  scenes: {
    copies: {
      title: 'It looks fine',
      see: 'The primary stored the value, replied, and copied it to the others. All five servers have it. What could go wrong?',
      tryIt: 'Crash S1 and see who takes over.',
    },
    'lost-answer': {
      title: 'Acknowledged, then lost',
      see: 'The client was told that x=7 was stored, but the new primary has never seen it.',
      tryIt: 'Restart S1. Whose value wins?',
    },
    'two-in-charge': {
      title: 'Two primaries',
      see: 'S1 came back and kept acting as the primary. Each server follows the last primary it heard from, so now S1 and S3 follow each other.',
      tryIt: 'Write a value and see how long it lasts. Can you see why Raft has terms?',
    },
    'all-say-yes': {
      title: 'Everyone votes yes',
      see: 'A write takes two rounds. First every participant votes, and then they all commit.',
      tryIt: 'Select S4 and make it vote no. Then write again.',
    },
    'one-says-no': {
      title: 'One participant votes no',
      see: 'Three participants voted yes, but a single no makes them all abort.',
      tryIt: 'Select S4 and make it vote yes again. Then send another write.',
    },
    'coordinator-gone': {
      title: 'The coordinator dies at the worst moment',
      see: 'All four voted yes, and now they’re stuck. They ask each other, but only S1 can tell them the outcome.',
      tryIt: 'Wait as long as you like. Then restart S1.',
    },
    'one-knows': {
      title: 'Only one participant knows the decision',
      see: 'S1 is down, but S2 knows that the write committed. S4 asks around, and S2 tells it.',
      tryIt: 'Drop this reply and crash S2. Who can tell the others now?',
    },
    'promise-survives': {
      title: 'A promise survives a crash',
      see: 'S3 was down when the decision came. It found its yes vote on disk, so it knew to ask.',
      tryIt: 'Crash S3 again and restart it.',
    },
    'lost-vote': {
      title: 'A yes vote gets lost',
      see: 'S4 voted yes, but S1 never got the message. Silence counts as a no.',
      tryIt: 'Write again. This time nothing gets lost.',
    },
    'slowest-disk': {
      title: 'One slow disk holds up everyone',
      see: 'Three participants have voted yes and are waiting with their data locked. S5 can’t send its vote until it’s on disk.',
      tryIt: 'Select S5, set its disk to 1 ms under Clock and disk, and write again.',
    },
    'giving-up': {
      title: 'What if they stopped waiting?',
      see: 'S2 committed, but S4 gave up and aborted. Now they disagree permanently.',
      tryIt: 'Under Rules, turn the rule back on and watch them ask S2 instead.',
    },
    'one-value': {
      title: 'One proposer, one value',
      see: 'The proposer collects promises and then proposes. Once three of the five accept, the value is chosen.',
      tryIt: 'Send another value. Can it still be chosen?',
    },
    'nobody-knows': {
      title: 'Chosen, but nobody knows',
      see: 'A majority has accepted x=5, so it’s chosen. But the proposer that was counting the replies is down.',
      tryIt: 'Keep playing. Which server finds out what was chosen, and how?',
    },
    'late-proposer': {
      title: 'Too late for another value',
      see: 'S5 wants to propose 7, but it finds that 5 was already accepted and has to propose that instead.',
      tryIt: 'Under Rules, turn off “Propose what others have accepted”.',
    },
    duel: {
      title: 'Dueling proposers',
      see: 'Each proposer preempts the other before it can finish. This can go on forever.',
      tryIt: 'Under Rules, turn the random wait back on to end the duel.',
    },
    'random-wait': {
      title: 'Random backoff ends the duel',
      see: 'S1 waits a random time before it tries again, which gives S5 time to finish.',
      tryIt: 'Under Rules, turn off the random wait.',
    },
    'one-leader': {
      title: 'A leader saves a round',
      see: 'S4 collected promises once for all future slots. Now each write takes a single round, as in Raft.',
      tryIt: 'Crash S4, and write again once there’s a new leader.',
    },
    'next-leader': {
      title: 'The next leader finishes the work',
      see: 'S5 finds that x=2 was left unfinished and completes it before doing anything else.',
      tryIt: 'Restart S4. Does it become the leader again?',
    },
    'ignored-value': {
      title: 'What if a proposer ignored the others?',
      see: 'S1 knows that 5 was chosen, but every other server thinks it was 7.',
      tryIt: 'Under Rules, turn the rule back on and play it again.',
    },
    'first-leader': {
      title: 'Finding the first leader',
      see: 'S5 won this election because every server had the same history and S5 has the highest ID.',
      tryIt: 'Crash S5. Who is next?',
    },
    'one-write': {
      title: 'A write through any server',
      see: 'The client sent its write to S2, which forwarded it to the leader. S2 replies once a majority has it.',
      tryIt: 'Crash S2 and write again.',
    },
    'leader-dies': {
      title: 'The leader dies',
      see: 'S4 is the leader in a new epoch. It has x=5 because a majority stored it.',
      tryIt: 'Restart S5. Does it become the leader again?',
    },
    'latest-history': {
      title: 'The most recent history wins',
      see: 'S4 has the higher ID but missed x=5, so S3 gets the votes.',
      tryIt: 'Under Rules, turn off “The latest history wins”.',
    },
    'cut-history': {
      title: 'The old leader discards a write',
      see: 'S5 is back. It wrote x=5 while it was cut off, so the write never reached a majority.',
      tryIt: 'A zxid starts with its epoch. Which entry is older? Keep playing to see what happens.',
    },
    'smaller-half': {
      title: 'The leader on the smaller side',
      see: 'S5 has only one follower left, so it steps down. The other three have a new leader.',
      tryIt: 'Heal the network and see which leader the servers follow.',
    },
    'slow-follower': {
      title: 'One slow disk doesn’t matter',
      see: 'S1 is still writing. The others didn’t wait, because three out of five is enough.',
      tryIt: 'Slow down two more disks by selecting a server and opening Clock and disk.',
    },
    'highest-id': {
      title: 'What if the highest ID always won?',
      see: 'S4 became the leader without x=5 and wrote x=7 in its place. A committed write is lost.',
      tryIt: 'Under Rules, turn the rule back on and play it again.',
    },
    'no-disk': {
      title: 'Stored without a disk',
      see: 'A majority has x=5 in memory, which is enough to commit it.',
      tryIt: 'Crash S1. Who is the primary now, and is x=5 still there?',
    },
    'next-view': {
      title: 'The next in line takes over',
      see: 'S1 is down, so it’s S2’s turn. S2 missed x=5 but gets it from the other servers.',
      tryIt: 'Crash S2 as well. Whose turn is it then?',
    },
    'blank-memory': {
      title: 'A server forgets everything',
      see: 'S3 restarted with no state. Three servers have told it the current view, and S1 has sent the log.',
      tryIt: 'Crash S1 and restart it. Does it remember being the primary?',
    },
    'primary-returns': {
      title: 'The old primary comes back',
      see: 'S1 accepted x=5 while it was cut off. The others have moved on, so it discards x=5 and adopts their log.',
      tryIt: 'Is x=5 lost? Wait a moment and see what the client does.',
    },
    'power-cut': {
      title: 'When the lights go out',
      see: 'All five servers restart and ask each other for the state, but none of them has it. That’s the price of not using disks.',
      tryIt: 'Write again. Does any server reply?',
    },
    'short-memory': {
      title: 'What if the next primary kept its own log?',
      see: 'S2 is the primary without x=5, even though a client was told that it was stored.',
      tryIt: 'Under Rules, turn the rule back on and play it again.',
    },
    // These scenarios show what each rule is for.
    'forgotten-promise': {
      title: 'A vote that isn’t on disk',
      see: 'S2 voted yes and crashed before writing that to disk. Now it commits, but unlike the others, it no longer has x=5.',
      tryIt: 'Under Rules, turn the rule back on. Does S2 still vote yes before it crashes?',
    },
    'nobody-waits': {
      title: 'Nobody waits',
      see: 'S1 has committed x=5, but the decision never reaches the participants. S3 times out and aborts.',
      tryIt: 'Under Rules, turn the rule back on. Who waits now, and until when?',
    },
    'silence-is-yes': {
      title: 'Silence counts as yes',
      see: 'S3 is down and never received x=5. S1 treats its silence as a yes and commits.',
      tryIt: 'Under Rules, turn the rule back on. Can you still write while S3 is down?',
    },
    'lost-value': {
      title: 'Accepted, but not on disk',
      see: 'S2 accepted x=5 but crashed before writing it to disk. S1 counts that reply, even though only S1 has the value.',
      tryIt: 'Under Rules, turn the rule back on. Does S2 still answer before it crashes?',
    },
    'broken-promise': {
      title: 'Promises don’t count',
      see: 'S2 broke its promise, so first x=5 and then x=7 reached a majority. Now S2 learns x=5, which only S1 had kept.',
      tryIt: 'Under Rules, turn the rule back on. Which value is chosen now?',
    },
    'own-value': {
      title: 'Proposers ignore accepted values',
      see: 'x=5 was already chosen. S3 learned that S2 had accepted it but proposed x=7 anyway.',
      tryIt: 'Under Rules, turn the rule back on. What does S3 propose now?',
    },
    'early-answer': {
      title: 'Acknowledged, but not on disk',
      see: 'S2 acknowledged x=5 but crashed before writing it to disk. S3 reported success, and now S2 is the leader without it.',
      tryIt: 'Under Rules, turn the rule back on. Does the client still hear that x=5 is stored?',
    },
    'greatest-number': {
      title: 'The highest ID wins',
      see: 'S2 missed x=5 but became the leader because its ID is higher. S1 then had to discard a committed write.',
      tryIt: 'Under Rules, turn the rule back on. Who is the leader now?',
    },
    'nothing-cut': {
      title: 'Nothing is discarded',
      see: 'S3 wrote x=5 on its own and never discarded it. Now it applies a write that no other server has.',
      tryIt: 'Under Rules, turn the rule back on. What’s left on S3’s disk?',
    },
    'alone-in-view': {
      title: 'The primary does not wait',
      see: 'S1 acknowledged x=5 on its own while it was cut off. The new primary, S2, has never seen it.',
      tryIt: 'Under Rules, turn the rule back on. Does S1 still report success?',
    },
    'missed-write': {
      title: 'The next primary trusts itself',
      see: 'S3 sent S2 a log that contains x=5, but S2 starts the view with its own empty log.',
      tryIt: 'Under Rules, turn the rule back on. What does S2 begin with?',
    },
    'empty-handed': {
      title: 'Rejoining without recovering',
      see: 'S2 had x=5, crashed, and rejoined with no state. Now it’s the primary, and x=5 is gone.',
      tryIt: 'Under Rules, turn the rule back on. Why is there no primary now?',
    },
    'forgotten-word': {
      title: 'A message from before the crash',
      see: 'S3 sent its log for view 1, crashed, and then stored x=5 in view 0. Its old message still counts, so S2 starts the view without x=5.',
      tryIt: 'Under Rules, turn the rule back on. It’s missing from the original paper.',
    },
    'minority-commits': {
      title: 'One server is enough',
      see: 'S3 acknowledged x=5 on its own while it was cut off. The others have x=7 at the same position.',
      tryIt: 'Under Rules, turn the rule back on. Does S3 still report success?',
    },
  } as Readonly<Record<string, { readonly title: string; readonly see: string; readonly tryIt: string }>>,
};
