import type { NonRaftProtocolId } from '../../../engine/protocols/protocol-definition';
import type { RuleSwitchTexts } from '../../build-rule-texts';
import type { ProtocolMessageTextParams, ProtocolStepTextParams } from '../../protocol-text-params';
import type { SafetyPropertyTexts } from '../sandbox/safety';
import { nonRaftStageTexts } from './protocol-stage';

type StateWords = Readonly<Record<string, (facts: ProtocolMessageTextParams) => string>>;

/** What a protocol promises, and what has happened when it breaks. */
const promise = (name: string, statement: string, broken: string): SafetyPropertyTexts => ({
  name,
  statement,
  broken: () => `${name} is broken: ${broken}.`,
});

/** The protocols beside Raft. */
export const nonRaftProtocolTexts = {
  ...nonRaftStageTexts,
  /** What these numbers are. */
  numberNames: {
    paxos: 'number',
    zab: 'epoch',
    'viewstamped-replication': 'view',
    own: 'term',
  } as Readonly<Record<string, string>>,
  /** The number in a cell of the table: an example, and what it means. */
  cellNumbers: {
    paxos: { cell: '11', numbered: 'Accepted in proposal 11. The last digit names who proposed' },
    zab: { cell: '1.2', numbered: 'Its zxid: epoch 1, second write' },
    'viewstamped-replication': { cell: '0.2', numbered: 'Its viewstamp: view 0, second request' },
  } as Readonly<Record<string, { readonly cell: string; readonly numbered: string }>>,
  decided: 'something is decided',
  becomes: 'is',
  roles: {
    follower: 'at rest, or following',
    precandidate: 'waiting for others',
    candidate: 'asking the others',
    leader: 'leading',
  },
  /** In what servers differ between two runs. */
  facets: { role: 'what they do', commit: 'what is decided', log: 'what they have stored' },
  timing: {
    intro: 'Whoever hears nothing for a while acts. How long it waits is random, between the shortest and the longest.',
    range: 'Time to wait',
    electionMin: 'Shortest wait',
    electionMax: 'Longest wait',
    heartbeat: 'Repeat messages every',
    risky: 'They repeat themselves too rarely: the others will have lost patience.',
  },
  /** To whom clients turn at first, where not every server takes requests. */
  receivers: { 'two-phase-commit': 'To the coordinator' } as Readonly<Record<string, string>>,
  /** Their clients only write. */
  writing: { open: 'Write…', title: 'Write', more: 'More choices for a write' },
  /** Instead of Raft's key moments, in the legend. */
  momentKinds: { election: 'asks the others', leader: 'leads', commit: 'something is decided' },
  /** What a dashed edge of a server means, in the protocols that use it. */
  doubts: {
    'two-phase-commit': 'Has promised, and waits for the decision',
    'viewstamped-replication': 'Has forgotten all, and asks the others',
  } as Readonly<Record<string, string | undefined>>,
  legend: {
    servers: 'Servers: the hue is the ballot, view or epoch',
    follower: 'At rest, or following: the rim is its timer',
    candidate: 'Asks the others and waits for their answers',
    leader: 'Leads',
    crashed: 'Down: it answers nobody',
    paused: 'Asleep: it handles nothing until it wakes up',
    log: 'What they have stored',
    committed: 'Decided',
    uncommitted: 'May still change',
    messages: 'Messages',
    entries: 'Something to store',
    empty: 'A sign of life',
    votes: 'What a server counts',
    lease: '',
    learner: '',
    unaware: '',
    snapshot: '',
    pushedOut: '',
    harm: '',
    nextIndex: '',
    matchIndex: '',
    refusedSlot: '',
    probe: '',
    twice: '',
    lanes: 'Timeline: whoever leads is thick',
    laneFollower: 'At rest, or following',
    lanePrecandidate: 'Can do nothing until others answer',
    laneCandidate: 'Asks the others',
    laneLeader: 'Leads',
    laneCrashed: 'Down',
    lanePaused: 'Asleep',
  },
  disks: 'What they have stored',
  diskNotes: {
    begin: 'asked',
    prepared: 'promised',
    commit: 'done',
    abort: 'called off',
    chosen: 'chosen',
  } as Readonly<Record<string, string>>,
  why: 'What just happened',
  promises: {
    agreement: promise('Agreement', 'No two servers decide differently.', 'two servers have decided differently'),
    unanimity: promise(
      'Unanimity',
      'Nobody goes ahead before all have said yes.',
      'somebody went ahead before all had said yes',
    ),
    kept: promise('Memory', 'No server forgets what it promised.', 'a server has forgotten what it promised'),
    validity: promise(
      'Validity',
      'Only what somebody has asked for is chosen.',
      'a value was chosen that nobody had asked for',
    ),
    majority: promise(
      'Majority',
      'At the instant a server learns that a value is chosen, a majority has it on disk.',
      'a chosen value was not on most disks',
    ),
    totalOrder: promise(
      'Total order',
      'All servers carry out the same things in the same order.',
      'two servers have carried out different things in the same place',
    ),
    confirmed: promise(
      'Durability',
      'Whoever takes the lead has everything that a client was told is stored.',
      'the new leader lacks a confirmed write',
    ),
    primaryOrder: promise(
      'Primary order',
      'No server skips anything that its leader wrote.',
      'a server has skipped something that its leader wrote',
    ),
    onePrimary: promise('One primary', 'Every view begins only once.', 'a view has begun twice'),
    sameAnswer: promise('Exactly once', 'No request is carried out twice.', 'a request was carried out twice'),
  } as Readonly<Record<string, SafetyPropertyTexts>>,
  /** Promises of the same name that say something else in one protocol. */
  promisesOf: {
    paxos: {
      agreement: promise(
        'Agreement',
        'Once a majority has accepted a proposal, no server learns another value.',
        'a second value was chosen',
      ),
    },
    zab: {
      agreement: promise(
        'Agreement',
        'Every server has the same write under the same zxid.',
        'one transaction says different things at two servers',
      ),
      confirmed: promise(
        'Durability',
        'A new leader has every write that was carried out before it.',
        'a write was carried out, and the new leader does not have it',
      ),
    },
  } as Readonly<Record<string, Readonly<Record<string, SafetyPropertyTexts>>>>,
  rulesAbout: 'Every rule is there for a reason. Leave one out, and the run begins anew without it.',
  /** Why a protocol has no rules to leave out. */
  noRules: {
    copying: 'This protocol has no rule to spare: it is wrong as it is.',
    own: 'The rules of this protocol are in its code.',
  } as Readonly<Record<string, string>>,
  switches: {
    persistFirst: {
      name: 'Write to disk before answering',
      says: 'A server answers only when what it says is on its disk.',
      breaks: 'a crash makes it forget what others rely on.',
    },
    waitInDoubt: {
      name: 'Keep your promise while you wait',
      says: 'Whoever has said yes waits for the decision, however long it takes.',
      breaks: 'one gives up what another has carried out.',
    },
    needAllVotes: {
      name: 'Silence is not a yes',
      says: 'The coordinator goes ahead only when everybody has said yes.',
      breaks: 'a value is committed that somebody has never heard of.',
    },
    keepPromise: {
      name: 'Refuse lower numbers',
      says: 'Whoever has promised a number accepts nothing below it.',
      breaks: 'two values each win a majority.',
    },
    adoptValue: {
      name: 'Propose what others have accepted',
      says: 'A proposer that hears of an accepted value has to propose that one.',
      breaks: 'another value is chosen after the first.',
    },
    randomWait: {
      name: 'Wait a random time before trying again',
      says: 'A proposer that was overtaken waits a while, each time differently.',
      breaks: 'two proposers can overtake each other for ever.',
    },
    latestHistory: {
      name: 'The latest history wins',
      says: 'Votes go to the server that knows most, and only then to the greatest number.',
      breaks: 'the new leader lacks what was carried out, and it is lost.',
    },
    cutExtra: {
      name: 'Cut what the leader never had',
      says: 'A follower drops whatever its new leader does not have.',
      breaks: 'it carries out a write that nobody else has.',
    },
    needMajority: {
      name: 'Commit only what a majority has',
      says: 'A write is done when more than half of the servers have it.',
      breaks: 'a server that is cut off says “done” all alone.',
    },
    bestLog: {
      name: 'The next primary takes the latest log',
      says: 'A view begins with the latest log that anybody in a majority has.',
      breaks: 'a write that was done is missing in the new view.',
    },
    recoverFirst: {
      name: 'After a crash, ask before taking part',
      says: 'A server that is back learns from the others where things stand.',
      breaks: 'it can lead with an empty memory.',
    },
    ignoreForgotten: {
      name: 'Ignore what somebody said and forgot',
      says: 'What a server said before its crash no longer counts.',
      breaks: 'a view begins without writes that were done.',
    },
  } as Readonly<Record<string, RuleSwitchTexts>>,
  /** What a client hears of its request. */
  requests: {
    waits: (write: string, ms: string) => `${write} waits, ${ms} ms`.trim(),
    done: (write: string, ms: string) => `${write} done, ${ms} ms`.trim(),
    refused: (write: string, ms: string) => `${write} refused, ${ms} ms`.trim(),
  },
  openRun: 'Take over this run',
  actionsDone: {
    crash: ({ s }: ProtocolStepTextParams) => `${s} crashes, and forgets what was only in its memory.`,
    restart: ({ s }: ProtocolStepTextParams) => `${s} starts again.`,
    pause: ({ s }: ProtocolStepTextParams) => `${s} falls asleep.`,
    resume: ({ s }: ProtocolStepTextParams) => `${s} wakes up.`,
    isolate: ({ s }: ProtocolStepTextParams) => `${s} is cut off from everybody.`,
    rejoin: ({ s }: ProtocolStepTextParams) => `${s} can reach the others again.`,
    partition: () => 'The network splits.',
    cut: ({ from, to }: ProtocolStepTextParams) => `The cable from ${from} to ${to} breaks.`,
    heal: () => 'The network is whole again.',
    setDisk: ({ s }: ProtocolStepTextParams) => `${s} gets another disk.`,
    refuse: ({ s, yes }: ProtocolStepTextParams) =>
      yes ? `${s} takes writes again.` : `From now on, ${s} takes no writes.`,
    repair: ({ from, to }: ProtocolStepTextParams) => `The cable from ${from} to ${to} works again.`,
    hold: ({ from, to }: ProtocolStepTextParams) => `Whatever ${from} sends to ${to} has to wait.`,
    release: ({ from, to }: ProtocolStepTextParams) => `${to} gets what ${from} has sent.`,
    drop: ({ from, to }: ProtocolStepTextParams) =>
      from === '' || to === '' ? 'A message will never arrive.' : `A message from ${from} to ${to} will never arrive.`,
    duplicate: () => 'This message will arrive twice.',
    deliver: () => 'This message arrives at once.',
    setNetwork: () => 'The network changes its speed or its losses.',
    setLink: ({ from, to }: ProtocolStepTextParams) =>
      `The cable from ${from} to ${to} changes its speed or its losses.`,
    setTiming: () => 'The servers have more patience, or less.',
    setClients: () => 'The clients change their pace.',
    crashClient: () => 'A client crashes.',
    restartClient: () => 'The client is back, and asks again.',
    expireTimer: ({ s }: ProtocolStepTextParams) => `${s} loses its patience.`,
    setClock: ({ s }: ProtocolStepTextParams) => `${s} gets another clock.`,
    clientRequest: ({ value, to }: ProtocolStepTextParams) =>
      to === '' ? `A client wants to store ${value}.` : `A client asks ${to} to store ${value}.`,
  } as Readonly<Record<string, (facts: ProtocolStepTextParams) => string>>,
  /** An event that changes nothing, such as a sign of life. */
  routine: 'Nothing new.',
  busy: 'The client still waits for an answer, and asks for nothing new.',
  crashWhileWriting: (id: number) => `S${id} crashes before its disk is done. What it was writing is lost.`,
  written: ({ s }: ProtocolStepTextParams) => `${s} has finished writing to its disk.`,
  lost: ({ from, to }: ProtocolStepTextParams) => `What ${from} sent to ${to} is lost.`,
  lostRequest: ({ to }: ProtocolStepTextParams) => `What a client sent to ${to} is lost.`,
  lostAnswer: ({ from }: ProtocolStepTextParams) => `What ${from} sent to a client is lost.`,
  answered: 'The client hears the answer.',
  /** What marks on the timeline stand for. */
  moments: {
    election: (s: string) => `${s} asks the others`,
    leader: (s: string) => `${s} leads`,
  } as Readonly<Record<string, (s: string) => string>>,
  unheard: ({ to }: ProtocolStepTextParams) => `${to} is down, so nobody hears the client. It will ask again.`,
  /** What becomes of a request, as its client sees it. */
  requestNews: {
    ok: ({ value }: ProtocolStepTextParams) => `The client hears that ${value} is stored.`,
    /** `told`: what was chosen instead, if that is why. */
    fail: ({ value, description }: ProtocolStepTextParams) =>
      description === ''
        ? `The client hears “no”: ${value} will not be stored.`
        : `The client hears that ${value} comes too late: only one request is chosen here, and that was another, with the value ${description}.`,
    unknown: ({ value }: ProtocolStepTextParams) =>
      `The client has waited long enough and gives up. It can’t know whether ${value} will still be stored.`,
    /** The client was told which server to ask, by the reader or by a redirect. */
    waits: ({ value, to }: ProtocolStepTextParams) =>
      `The client has no answer yet, and sends ${value} to ${to} again. It was told whom to ask, so it tries nobody else.`,
    again: ({ value, to }: ProtocolStepTextParams) => `The client has no answer yet, and sends ${value} to ${to}.`,
  },
  /** A message of a protocol that the reader wrote. */
  sends: ({ from, to, value }: ProtocolMessageTextParams) => `${from} sends ${to}: ${value}.`,
  /**
   * These sentences say only what a server has heard. With a rule off, or after a crash, the other servers may be in a
   * different state.
   */
  rules: {
    // User protocols, and events that no rule covers.
    ownSays: ({ s, description }) => `${s} says: ${description}.`,
    ownRequest: ({ s, value }) => `A client asks ${s} to store ${value}.`,
    ownTimeout: ({ s, description }) => `${s} has waited long enough. ${description}.`,
    ownStart: ({ s }) => `${s} is back. Only what was on its disk is left.`,
    // The protocol "Just copying".
    answerAtOnce: ({ s, value }) => `${s} stores ${value} and says “done” at once. The copies are still on their way.`,
    takeCopy: ({ s }) => `${s} stores the copy.`,
    takeOver: ({ s }) => `${s} has not heard from the one in charge. Now it is in charge itself.`,
    // Shared by the other protocols.
    movedOn: ({ s, value }) => `${s} ignores ${value}. Its client has long moved on, and may have written since.`,
    // Two-phase commit.
    askAll: ({ s, value }) => `${s} asks everybody: can you store ${value}?`,
    voteYes: ({ s }) => `${s} says yes and writes that down. From now on it must wait for the decision.`,
    keyLocked: ({ s, value }) =>
      `${s} says no to ${value}. It has promised an earlier write to the same key, and still waits.`,
    voteNo: ({ s, value }) => `${s} takes no writes for now. It says no to ${value}, and that is final.`,
    commitWhenAll: ({ s }) => `Everybody has said yes. So ${s} writes “commit” to its disk.`,
    abortOnNo: ({ s }) => `One no is enough. ${s} calls the write off.`,
    abortOnSilence: ({ s }) => `A vote is missing, and ${s} has waited long enough. It calls the write off.`,
    obey: ({ s, n }) => `${s} hears the decision on write #${n} and follows it.`,
    askAgain: ({ s }) =>
      `${s} has promised, so it may not decide alone. It asks everybody how the write ended, and waits until somebody knows.`,
    repeatDecision: ({ s }) => `${s} lacks a confirmation, and repeats the decision.`,
    callOff: ({ s, from }) =>
      `${s} remembers no yes of its own, and without one nobody may go ahead. It calls the write off and tells ${from}.`,
    answerInquiry: ({ s, from }) => `By now ${s} knows how the write ends, and tells ${from}.`,
    forget: ({ s, n, decision }) =>
      `Everybody has confirmed that write #${n} is ${decision === 'commit' ? 'committed' : 'called off'}. ${s} can forget about it.`,
    recover: ({ s, n, decision }) =>
      decision === 'commit'
        ? `${s} is back and reads its log. “Commit” for write #${n} had reached the disk, so that stands.`
        : `${s} is back and reads its log. No “commit” for write #${n} had reached the disk, so that write is off.`,
    stillInDoubt: ({ s }) => `${s} is back. Its promise is still on its disk, so it asks how the write ended.`,
    breakPromise: ({ s }) => `${s} is tired of waiting and calls the write off alone. It had promised not to.`,
    silenceIsYes: ({ s }) => `${s} takes silence for a yes.`,
    // Paxos.
    ignoreValue: ({ s, rules }) =>
      rules.includes('proposeOwn')
        ? `${s} ignores what others have accepted, and proposes its own value.`
        : `${s} ignores what others have accepted. It has no value of its own, so it proposes nothing.`,
    adoptValue: ({ s, value }) =>
      `Somebody has accepted ${value} already. ${s} must propose that, whatever it wanted itself.`,
    lead: ({ s }) => `A majority has promised. While ${s} leads, each value takes one round instead of two.`,
    tooFewAnswered: ({ s }) => `${s} has too few answers. It tries again with a higher number.`,
    tryAgain: ({ s }) => `Somebody came with a higher number. ${s} has to start over.`,
    prepare: ({ s, n }) => `${s} picks the number ${n} and asks: will you ignore all lower ones?`,
    promise: ({ s, n, value }) =>
      `${s} promises to ignore everything below ${n}.${value === '' ? '' : ` It already has ${value}.`}`,
    refuse: ({ s, n }) => `${s} refuses ${n}. It has already promised a higher number.`,
    proposeOwn: ({ s, value }) => `${s} holds the promises of a majority, and proposes ${value}.`,
    accept: ({ s, value }) => `${s} accepts ${value || 'an empty value'}.`,
    choose: ({ s, value }) =>
      `${s} has heard “accepted” from a majority, and concludes that ${value || 'an empty value'} is chosen.`,
    learn: ({ s, value }) => `${s} hears that ${value || 'an empty value'} is chosen.`,
    askForMissing: ({ s }) => `${s} notices a gap and asks for what it missed.`,
    tellMissing: ({ s, from }) => `${s} tells ${from} what it missed.`,
    stepDown: ({ s }) => `${s} hears of a higher number and gives way.`,
    redirect: ({ s }) => `${s} does not lead. It sends the client on.`,
    restart: ({ s }) => `${s} is back, and knows what is on its disk.`,
    // Zab.
    quorumLost: ({ s }) => `For too long, fewer than a majority have followed ${s}. It gives up leading.`,
    leaderSilent: ({ s }) => `${s} has heard nothing from its leader. It looks for a new one.`,
    laterEpoch: ({ s, from }) => `${from} has agreed to a later epoch and can’t follow ${s}. So ${s} gives up leading.`,
    othersKnowMore: ({ s, from }) => `${from} knows more than ${s}. So ${s} may not lead.`,
    look: ({ s }) => `${s} looks for a leader. Whoever does so votes for itself first.`,
    betterVote: ({ s }) => `${s} hears of a candidate that it prefers, and changes its vote.`,
    tooFewAgree: ({ s }) => `In this election, too few vote as ${s} does. It asks again.`,
    elected: ({ s }) => `Most servers have voted for ${s}. It gets ready to lead; whoever comes later can only join.`,
    follow: ({ s }) => `${s} follows the one that most have voted for.`,
    join: ({ s }) => `${s} finds out who leads, and joins.`,
    newEpoch: ({ s, n }) => `A majority has gathered around ${s}. It opens epoch ${n}.`,
    acceptEpoch: ({ s, n }) => `${s} agrees to epoch ${n}. Older leaders no longer count.`,
    keepExtra: ({ s }) => `${s} has something that its leader does not have, and keeps it.`,
    cutExtra: ({ s }) => `${s} drops what its leader does not have.`,
    takeHistory: ({ s }) => `${s} has copied the leader’s history.`,
    activate: ({ s }) => `A majority has confirmed the history of ${s}. It leads now, and takes requests.`,
    commitAlone: ({ s, value }) => `${s} commits ${value} without waiting for a majority.`,
    commit: ({ s, value }) => `A majority has confirmed ${value || `what ${s} sent`}. ${s} commits.`,
    deliver: ({ s, value }) => `${s} carries out ${value}.`,
    propose: ({ s, value }) => `${s} numbers ${value} and sends it to everybody.`,
    storeProposal: ({ s, value }) => `${s} writes ${value} to its disk and confirms.`,
    passOn: ({ s }) => `${s} does not lead. It passes the request on.`,
    synchronize: ({ s }) => `${s} brings the others up to its own history.`,
    // Viewstamped Replication.
    ownLog: ({ s, n }) => `Somebody has sent ${s} a later log, but it keeps its own. It leads view ${n} now.`,
    bestLog: ({ s, n }) =>
      `Somebody has sent ${s} a later log. It takes that over, leads view ${n} now, and takes requests.`,
    startView: ({ s, n }) => `A majority has shown ${s} what it has. It leads view ${n} now, and takes requests.`,
    enterView: ({ s, n }) => `${s} copies the log of the new primary and enters view ${n}.`,
    recovered: ({ s }) => `${s} has copied the log of the primary. From now on it takes part again.`,
    takeState: ({ s }) => `${s} gets what it has missed.`,
    ignoreForgotten: ({ s }) =>
      `Somebody has crashed and forgotten what it had said. ${s} no longer counts that, and waits.`,
    doViewChange: ({ s, n }) => `A majority has called for view ${n}. ${s} sends its log to the next primary.`,
    joinViewChange: ({ s, n }) => `${s} hears the call for view ${n} and joins it.`,
    startViewChange: ({ s, n }) =>
      `${s} has waited long enough. It calls for view ${n}, in which the next in line leads.`,
    askRecovery: ({ s }) => `${s} is back and remembers nothing. It asks everybody.`,
    awaitPrimary: ({ s }) =>
      `Enough have answered ${s}, but it also needs the log of whoever leads the latest view. It asks again.`,
    repeatRecovery: ({ s }) => `Too few have told ${s} where things stand. It asks again.`,
    rejoinEmpty: ({ s }) => `${s} is back and remembers nothing, but acts as if it did.`,
    answerRecovery: ({ s, from }) => `${s} tells ${from} where things stand.`,
    getState: ({ s }) => `${s} has missed something, and asks the primary for it.`,
    newState: ({ s, from }) => `${s} sends ${from} what it has missed.`,
    answerAgain: ({ s, value }) => `${s} has done ${value} already. It only repeats its answer.`,
    prepareOk: ({ s, carried }) => `${s} keeps ${carried} in memory and confirms.`,
    execute: ({ s, value }) => `${s} carries out ${value}.`,
    advanceOp: ({ s, value }) => `${s} puts ${value} next in line and sends it to its backups.`,
  } as Readonly<Record<string, (facts: ProtocolStepTextParams) => string>>,
  /** What a message says, by its type. */
  messages: {
    copying: { Copy: ({ from, to, value }) => `${from} sends ${to} a copy${value === '' ? '' : ` of ${value}`}.` },
    'two-phase-commit': {
      Prepare: ({ from, to, value }) => `${from} asks ${to}: can you store ${value}?`,
      Vote: ({ from, to, yes }) => `${from} tells ${to}: ${yes ? 'yes, I promise' : 'no'}.`,
      Commit: ({ from, to }) => `${from} tells ${to}: the write goes ahead. Store the value.`,
      Abort: ({ from, to }) => `${from} tells ${to}: the write is off.`,
      Ack: ({ from, to }) => `${from} tells ${to}: understood.`,
      Inquiry: ({ from, to }) => `${from} asks ${to}: what became of the write?`,
    },
    paxos: {
      Prepare: ({ from, to, n }) => `${from} asks ${to}: will you ignore all numbers below ${n}?`,
      Promise: ({ from, to, n, value }) =>
        `${from} promises ${to} to ignore all numbers below ${n}.${value === '' ? '' : ` It already has ${value}.`}`,
      Refuse: ({ from, to }) => `${from} refuses ${to}. It has already promised a higher number.`,
      Accept: ({ from, to, value, n }) =>
        `${from} asks ${to} to accept ${value || 'an empty value'} under number ${n}.`,
      Accepted: ({ from, to }) => `${from} tells ${to}: accepted.`,
      Learn: ({ from, to, value }) => `${from} tells ${to}: ${value || 'an empty value'} is chosen.`,
      Heartbeat: ({ from, to }) => `${from} tells ${to}: I still lead.`,
      Ask: ({ from, to }) => `${from} asks ${to} for what it missed.`,
    },
    zab: {
      Notification: ({ from, to, leader }) => `${from} tells ${to}: I vote for ${leader}.`,
      FollowerInfo: ({ from, to }) => `${from} tells ${to}: I follow you.`,
      NewEpoch: ({ from, to, n }) => `${from} asks ${to}: shall we begin epoch ${n}?`,
      AckEpoch: ({ from, to, n }) => `${from} tells ${to}: agreed, epoch ${n}.`,
      NewLeader: ({ from, to }) => `${from} sends ${to} its history to copy.`,
      Proposal: ({ from, to, value }) => `${from} asks ${to} to write down ${value}.`,
      Ack: ({ from, to }) => `${from} tells ${to}: everything is on my disk.`,
      Commit: ({ from, to, n, value }) =>
        `${from} tells ${to}: ${n === '' || value !== '' ? 'the write is committed. Carry it out' : `our histories agree, and I lead epoch ${n}`}.`,
      Ping: ({ from, to }) => `${from} tells ${to}: I still lead.`,
      Request: ({ from, to, value }) => `${from} passes a client’s request on to ${to}: ${value}.`,
    },
    'viewstamped-replication': {
      Prepare: ({ from, to, value }) => `${from} asks ${to} to keep ${value}.`,
      PrepareOk: ({ from, to }) => `${from} tells ${to}: I have kept the write.`,
      Commit: ({ from, to }) => `${from} tells ${to}: I still lead, and this is how far we are.`,
      StartViewChange: ({ from, to, n }) => `${from} tells ${to}: it is time for view ${n}.`,
      DoViewChange: ({ from, to, n }) => `${from} tells ${to}: you lead view ${n}. Here is my log.`,
      StartView: ({ from, to, n }) => `${from} tells ${to}: view ${n} begins. Here is its log.`,
      Recovery: ({ from, to }) => `${from} asks ${to}: what have I forgotten?`,
      RecoveryResponse: ({ from, to, n }) => `${from} tells ${to}: we are in view ${n}.`,
      GetState: ({ from, to }) => `${from} asks ${to} for what it has missed.`,
      NewState: ({ from, to }) => `${from} sends ${to} what it has missed.`,
    },
  } as Readonly<Record<NonRaftProtocolId, StateWords>>,
  scenes: {
    copies: {
      title: 'It looks fine',
      see: 'Stored, answered, copied. Five servers have the value. What could go wrong?',
      tryIt: 'Crash S1 and see who takes over.',
    },
    'lost-answer': {
      title: 'Told “done”, and lost',
      see: 'The client was told that x=7 is stored. The new one in charge has never heard of it.',
      tryIt: 'Restart S1. Whose value wins?',
    },
    'two-in-charge': {
      title: 'Two in charge',
      see: 'S1 came back and still gave orders. Whoever spoke last is believed: now S1 follows S3, and S3 follows S1.',
      tryIt: 'Write a value and see how long it lives. Then ask why Raft has terms.',
    },
    'all-say-yes': {
      title: 'Everybody says yes',
      see: 'Two rounds: first everyone promises, then everyone does it.',
      tryIt: 'Select S4 and let it say no. Then write again.',
    },
    'one-says-no': {
      title: 'One says no',
      see: 'Three servers had promised. One no, and all of them drop it.',
      tryIt: 'Select S4 and let it say yes again. Then write once more.',
    },
    'coordinator-gone': {
      title: 'The coordinator dies at the worst moment',
      see: 'All four said yes. Now they are stuck: they ask each other, but S1 alone could say how it ends.',
      tryIt: 'Wait as long as you like. Then restart S1.',
    },
    'one-knows': {
      title: 'Only one has heard the decision',
      see: 'S1 is down, but S2 has heard that it is a yes. S4 asks around, and S2 tells it.',
      tryIt: 'Lose this answer, and crash S2. Who can tell them now?',
    },
    'promise-survives': {
      title: 'A promise survives a crash',
      see: 'S3 was down when the decision came. Its disk reminded it to ask.',
      tryIt: 'Crash S3 again and restart it.',
    },
    'lost-vote': {
      title: 'A yes gets lost',
      see: 'S4 said yes, but S1 never heard it. Silence counts as a no.',
      tryIt: 'Write again. This time nothing gets lost.',
    },
    'slowest-disk': {
      title: 'One slow disk holds up everyone',
      see: 'Three have said yes and wait, with their data locked. S5 has promised too, but may say so only once that is on its disk.',
      tryIt: 'Select S5. Under Clock and disk, set its disk to 1 ms, and write again.',
    },
    'giving-up': {
      title: 'What if they stopped waiting?',
      see: 'S2 committed. S4 grew tired and called it off. Now they disagree for ever.',
      tryIt: 'Under Rules, put the rule back, and watch them ask S2 instead.',
    },
    'one-value': {
      title: 'One proposer, one value',
      see: 'Ask first, then propose. With three of five, the value is chosen.',
      tryIt: 'Send another value. Can it still be chosen?',
    },
    'nobody-knows': {
      title: 'Chosen, and nobody knows',
      see: 'A majority has accepted x=5, so it is chosen. But the one who counts is down.',
      tryIt: 'Play on. Who finds out what is chosen, and how?',
    },
    'late-proposer': {
      title: 'Too late for another value',
      see: 'S5 wants 7. It finds that 5 was accepted, and has to propose 5.',
      tryIt: 'Under Rules, leave out “Propose what others have accepted”.',
    },
    duel: {
      title: 'Two proposers, no end',
      see: 'Each overtakes the other before it can finish. This can go on for ever.',
      tryIt: 'Under Rules, put “Wait a random time” back, and the duel ends.',
    },
    'random-wait': {
      title: 'A little patience ends the duel',
      see: 'S1 waits a random time before it tries again. That is all S5 needs.',
      tryIt: 'Under Rules, leave out the random wait.',
    },
    'one-leader': {
      title: 'A leader saves a round',
      see: 'S4 asked once, for all values to come. Now each takes a single round, as in Raft.',
      tryIt: 'Crash S4. Write again once another leads.',
    },
    'next-leader': {
      title: 'The next leader finishes the work',
      see: 'S5 finds x=2 half done, and finishes it before anything else.',
      tryIt: 'Restart S4. Does it lead again?',
    },
    'ignored-value': {
      title: 'What if a proposer ignored the others?',
      see: 'S1 knows that 5 was chosen. Everybody else says 7.',
      tryIt: 'Under Rules, put the rule back and play again.',
    },
    'first-leader': {
      title: 'Finding the first leader',
      see: 'S5 has won this election: all knew equally little, and it has the highest number.',
      tryIt: 'Crash S5. Who is next?',
    },
    'one-write': {
      title: 'A write through any server',
      see: 'The client asked S2. S2 passed it on, and answers when a majority has it.',
      tryIt: 'Crash S2 and write again.',
    },
    'leader-dies': {
      title: 'The leader dies',
      see: 'S4 leads a new epoch. It still knows x=5, as a majority did.',
      tryIt: 'Restart S5. Does it get its office back?',
    },
    'latest-history': {
      title: 'Who knows most, leads',
      see: 'S4 has the higher number but missed x=5. So S3 gets the votes.',
      tryIt: 'Under Rules, leave out “The latest history wins”.',
    },
    'cut-history': {
      title: 'The old leader has to forget',
      see: 'S5 is back. It wrote x=5 alone, while it was cut off, and no majority ever had it.',
      tryIt: 'An entry’s number begins with its epoch. Which is older? Play on.',
    },
    'smaller-half': {
      title: 'The leader on the smaller side',
      see: 'S5 has one follower left and gives up. The other three have a new leader.',
      tryIt: 'Heal the network and see who joins whom.',
    },
    'slow-follower': {
      title: 'One slow disk bothers nobody',
      see: 'S1 is still writing. The others did not wait: three of five are enough.',
      tryIt: 'Slow down two more disks: select a server, then Clock and disk.',
    },
    'highest-id': {
      title: 'What if the highest number always won?',
      see: 'S4 led without x=5 and wrote x=7 in its place. A stored value is gone.',
      tryIt: 'Under Rules, put the rule back and play again.',
    },
    'no-disk': {
      title: 'Stored without a disk',
      see: 'A majority has x=5 in memory. That is enough for a “done”.',
      tryIt: 'Crash S1. Who leads now, and is x=5 still there?',
    },
    'next-view': {
      title: 'The next in line takes over',
      see: 'S1 is down, so it is S2’s turn. S2 had missed x=5, and gets it from those who have it.',
      tryIt: 'Crash S2 as well. Whose turn is it then?',
    },
    'blank-memory': {
      title: 'A server forgets everything',
      see: 'S3 came back with nothing. Three servers have told it where things stand, and S1 has sent the log.',
      tryIt: 'Crash S1 and restart it. Does it still know that it led?',
    },
    'primary-returns': {
      title: 'The old primary comes back',
      see: 'S1 was cut off, and took x=5 alone. The others have moved on, so it drops x=5 and copies them.',
      tryIt: 'Is x=5 lost? Wait a little: what does the client do?',
    },
    'power-cut': {
      title: 'When the lights go out',
      see: 'All five are back, and each asks the others. Nobody knows anything any more: this is the price of having no disks.',
      tryIt: 'Write again. Does anybody answer?',
    },
    'short-memory': {
      title: 'What if the next primary kept its own log?',
      see: 'S2 leads without x=5, though a client was told that it is stored.',
      tryIt: 'Under Rules, put the rule back and play again.',
    },
    // What each rule is for.
    'forgotten-promise': {
      title: 'A promise that is not on disk',
      see: 'S2 said yes before it had written that down, and crashed. Now it commits, but has forgotten x=5. The others have it.',
      tryIt: 'Under Rules, put the rule back. Does S2 still say yes before it crashes?',
    },
    'nobody-waits': {
      title: 'Nobody waits',
      see: 'S1 has committed x=5, but nobody hears it. S3 loses patience, and drops it.',
      tryIt: 'Under Rules, put the rule back. Who waits now, and until when?',
    },
    'silence-is-yes': {
      title: 'Silence counts as yes',
      see: 'S3 is down, and has never heard of x=5. S1 takes its silence for a yes and commits.',
      tryIt: 'Under Rules, put the rule back. Can you still write while S3 is down?',
    },
    'lost-value': {
      title: 'Accepted, but not on disk',
      see: 'S2 said “accepted” and crashed before it was on disk. S1 counts it, though only S1 itself has x=5.',
      tryIt: 'Under Rules, put the rule back. Does S2 still answer before it crashes?',
    },
    'broken-promise': {
      title: 'Promises don’t count',
      see: 'S2 broke its promise, so x=5 and then x=7 had a majority. Now S2 learns x=5, which only S1 had kept.',
      tryIt: 'Under Rules, put the rule back. Which value is chosen now?',
    },
    'own-value': {
      title: 'Everybody proposes what they like',
      see: 'x=5 was chosen already. S3 was told that S2 had accepted it, and proposed x=7 regardless.',
      tryIt: 'Under Rules, put the rule back. What does S3 propose now?',
    },
    'early-answer': {
      title: 'Confirmed, but not on disk',
      see: 'S2 confirmed x=5 and crashed before it was on disk. S3 said “done”. Now S2 leads without it.',
      tryIt: 'Under Rules, put the rule back. Does the client still hear that x=5 is stored?',
    },
    'greatest-number': {
      title: 'The greatest number leads',
      see: 'S2 had missed x=5, but became leader, because its number is greater. So S1 had to forget a write that was done.',
      tryIt: 'Under Rules, put the rule back. Who leads now?',
    },
    'nothing-cut': {
      title: 'Nothing is cut',
      see: 'S3 had written x=5 alone, and keeps it. Now it carries out a write that nobody else has.',
      tryIt: 'Under Rules, put the rule back. What is left on the disk of S3?',
    },
    'alone-in-view': {
      title: 'The primary does not wait',
      see: 'S1 was cut off, and said “done” to x=5 all alone. S2 leads now, and has never heard of it.',
      tryIt: 'Under Rules, put the rule back. Does S1 still say “done”?',
    },
    'missed-write': {
      title: 'The next primary trusts itself',
      see: 'S3 has x=5 and has sent it. But S2 had missed it, and begins with its own empty log.',
      tryIt: 'Under Rules, put the rule back. What does S2 begin with?',
    },
    'empty-handed': {
      title: 'Back at once, with nothing',
      see: 'S2 had x=5, crashed, and took part again with an empty memory. Now it leads, and x=5 is gone.',
      tryIt: 'Under Rules, put the rule back. Why does nobody lead now?',
    },
    'forgotten-word': {
      title: 'A word that its speaker forgot',
      see: 'S3 sent its log for view 1, crashed, and then stored x=5 in view 0. Its old message counts, so S2 begins without x=5.',
      tryIt: 'Under Rules, put the rule back. The original paper lacks it.',
    },
    'minority-commits': {
      title: 'One server is enough',
      see: 'S3 was cut off, and said “done” to x=5 all alone. The others have x=7 in the same place.',
      tryIt: 'Under Rules, put the rule back. Does S3 still say “done”?',
    },
  } as Readonly<Record<string, { readonly title: string; readonly see: string; readonly tryIt: string }>>,
};
