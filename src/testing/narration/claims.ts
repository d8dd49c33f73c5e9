/**
 * What each of the sandbox's sentences claims, clause by clause. A narrated situation that's missing here is a type
 * error.
 */

import type { Entry } from '../../engine/cluster-model';
import type { Transition } from '../../engine/sim';
import type { SituationOf as Of, Situation, Trouble } from '../../i18n/situation-text-params';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { availabilityOf, commitsOf, isHung, leaderOf, passes } from './availability';
import { byHandClauses } from './by-hand-claims';
import { eventClauses } from './event-claims';
import {
  answers,
  type Clauses,
  committedIn,
  deletedIn,
  followersOf,
  hasLed,
  hasQuorum,
  isBacked,
  isBehind,
  isSameEntry,
  isWin,
  leads,
  receiversOf,
  requestOf,
  requestsIn,
  runs,
  sentIn,
  serverOf,
  splitClauses,
  stepDownOf,
  textOf,
  votesIn,
  wasOnMajority,
} from './facts';
import { entriesOf, isBlocked, isMajority, leadersIn, type RunPast, type Server, stores, votersOf } from './history';

const lastAction = ({ steps }: RunPast, type: string, server?: number) =>
  steps.findLast((step) => step.action?.type === type && (server ?? step.server) === step.server);

const isSameSet = (one: readonly number[], other: readonly number[]) =>
  String(one.toSorted()) === String(other.toSorted());

const inRole = ({ now }: RunPast, role: string, term: number | null = null) =>
  now.servers.filter((one) => runs(now, one.id) && one.role === role && (term ?? one.currentTerm) === one.currentTerm);

const nobodyHasQuorum = ({ now }: RunPast) => now.servers.every(({ id }) => !hasQuorum(now, id));

const wouldWin = (past: RunPast, term: number, id: number | null = null) =>
  past.future().some((step) => isWin(step) && step.after?.currentTerm === term && (id ?? step.server) === step.server);

const leadsEveryone = ({ leader }: { readonly leader: number }, past: RunPast): Clauses => ({
  'it is the only leader': leads(past, leader) && leadersIn(past.now).length === 1,
  'the cluster is available': leaderOf(past.now),
  'it has followers': followersOf(past, leader).length > 0,
  'its messages reach them': followersOf(past, leader).every((id) => answers(past.now, leader, id)),
});

/** Whether one of the reader's actions reconnected a server to a leader while the server's term was the higher one. */
const cameBackAhead = ({ steps, worlds }: RunPast, id: number, leader: number) =>
  steps.some(({ action }, i) => {
    const [own, led] = [id, leader].map((one) => worlds[i].servers[one - 1]);
    const isBack = action !== null && !answers(worlds[i], leader, id) && answers(worlds[i + 1], leader, id);
    return isBack && led?.role === 'leader' && own?.currentTerm > led.currentTerm;
  });

function hasSteppedDown(past: RunPast, leader: number, by?: number) {
  const step = stepDownOf(past, leader);
  return step !== undefined && !leads(past, leader) && (by ?? step.flight?.packet.from) === step.flight?.packet.from;
}

function readClauses({ server, key, value }: Of<'read' | 'staleRead'>, past: RunPast) {
  const request = requestOf(past, null);
  const reply = request?.returned?.step.flight;
  const sent = past.steps[(reply?.cause ?? 0) - 1];
  const answered = sent?.kind === 'diskWrite' ? past.steps[sent.cause - 1] : sent;
  const clauses = {
    'the read was answered': request?.returned?.status === 'ok' && request.operation.key === key,
    'by this server': reply?.packet.from === server,
    'with this value': request?.returned?.value === value,
  };
  return { request, answered, clauses };
}

/** Whether a majority answered messages that a leader sent between two steps. */
function wasConfirmed({ steps, worlds }: RunPast, first: number, last: number): boolean {
  const during = steps.slice(first - 1, last);
  const asked = new Set(during.flatMap(sentIn).map(({ id }) => id));
  return leadersIn(worlds[last])
    .concat(during.flatMap(({ seq }) => leadersIn(worlds[seq - 1])))
    .some(({ id, configuration }) => {
      const replies = during.flatMap(({ kind, server, flight }) =>
        kind === 'deliver' && server === id && flight && 're' in flight.packet && asked.has(flight.packet.re)
          ? flight.packet.from
          : [],
      );
      return isMajority(configuration, (voter) => voter === id || replies.includes(voter));
    });
}

const configurationsIn = (entries: readonly Entry[]) =>
  entries.flatMap(({ command }) => (command.type === 'configuration' ? command.configuration : []));

const committedConfigurations = (past: RunPast) =>
  configurationsIn(committedIn(past).sort((a, b) => a.index - b.index));

/** Whether majorities of both configurations have stored a joint entry that leads to these voters. */
const bothAccepted = (past: RunPast, voters: readonly number[]) =>
  committedIn(past).some((entry) =>
    configurationsIn([entry]).some(
      (joint) => isSameSet(joint.next ?? [], voters) && isMajority(joint, (id) => stores(serverOf(past, id), entry)),
    ),
  );

function changedMembers({ server, members }: Of<'joined' | 'left'>, past: RunPast, isIn: boolean): Clauses {
  const voters = committedConfigurations(past).map(votersOf).at(-1) ?? [];
  return {
    'the change is committed': voters.length > 0 && voters.includes(server) === isIn,
    'it is a change': past.worlds.some(({ servers }) =>
      servers.some((one) => one.role === 'leader' && votersOf(one.configuration).includes(server) !== isIn),
    ),
    'the majority is of this many': voters.length === members,
  };
}

const SITUATIONS: { readonly [Type in Situation['type']]: (facts: Of<Type>, past: RunPast) => Clauses } = {
  leaderless: ({ fallen, isPaused, hadLeader }, past) =>
    fallen === null
      ? {
          'there is no leader': leadersIn(past.now).length === 0,
          '“yet” means there never was one': hadLeader || !hasLed(past, null),
        }
      : {
          'it is down or paused': serverOf(past, fallen).status === (isPaused ? 'paused' : 'crashed'),
          'it was the leader': hasLed(past, fallen),
          'nobody else sends the followers heartbeats': inRole(past, 'leader').every(
            ({ id }) => !isBacked(past.now, id),
          ),
        },
  outdatedLeader: ({ leader, term }, past) => ({
    'it thinks it’s the leader': leads(past, leader),
    'a later term has begun':
      serverOf(past, leader).currentTerm < term && past.now.servers.some((one) => one.currentTerm === term),
  }),
  preVote: ({ candidates }, past) => ({
    'they ask for pre-votes': candidates.every((id) => inRole(past, 'precandidate').some((one) => one.id === id)),
  }),
  election: ({ candidates, term, deposed, isAfterTie }, past) => ({
    'these are the term’s candidates': isSameSet(
      candidates,
      inRole(past, 'candidate', term).map(({ id }) => id),
    ),
    'the leader has stepped down': deposed === undefined || hasSteppedDown(past, deposed),
    ...(isAfterTie && deposed === undefined && splitClauses(past, term - 1)),
  }),
  awaitingVotes: ({ candidates, term }, past) => ({
    'they are candidates in this term': candidates.every((id) =>
      inRole(past, 'candidate', term).some((one) => one.id === id),
    ),
  }),
  splitVote: ({ term }, past) => ({ ...splitClauses(past, term), 'nobody will win': !wouldWin(past, term) }),
  staleCandidate: ({ server, term, deposed }, past) => {
    const own = serverOf(past, server);
    const votes = votesIn(past, term);
    const mayVote = (voter: typeof own) => voter.currentTerm <= term && !isBehind(own, voter);
    const isFree = (id: number) =>
      (votes.get(id) ?? server) === server && (votes.has(id) || answers(past.now, server, id));
    return {
      'the leader has stepped down': deposed === undefined || hasSteppedDown(past, deposed),
      'it is a candidate': own.role === 'candidate' && own.currentTerm === term,
      'it won’t win': !wouldWin(past, term, server),
      'a voter with a better log denied it': past.steps.some(
        ({ flight, before, after, kind }) =>
          kind === 'deliver' &&
          flight?.packet.type === 'RequestVote' &&
          flight.packet.from === server &&
          flight.packet.term === term &&
          before !== null &&
          isBehind(own, before) &&
          after?.votedFor !== server,
      ),
      'it couldn’t win if every server were back': !isMajority(own.configuration, (id) =>
        votes.has(id) ? votes.get(id) === server : mayVote(serverOf(past, id)),
      ),
      'with a better log, it could win': isMajority(own.configuration, isFree),
    };
  },
  elected: ({ leader: { id, term }, isAfterTie }, past) => ({
    'it won this term': past.steps.some(
      (step) => isWin(step) && step.server === id && step.after?.currentTerm === term,
    ),
    'it is the leader': leads(past, id) && serverOf(past, id).currentTerm === term,
    ...(isAfterTie && splitClauses(past, term - 1)),
  }),
  recovered: ({ leader, isNew, length, isAfterTie }, past) => {
    const periods = availabilityOf(past);
    const gap = periods.findLastIndex((one, i) => one.leader === null && periods[i + 1] !== undefined);
    const [before, during, after] = [gap - 1, gap, gap + 1].map((i) => periods[i]);
    return {
      'it is the leader': leads(past, leader) && after?.leader === leader,
      'the cluster had been available before': before !== undefined,
      'the gap was this long': after?.from - during?.from === length,
      'it is new or not, as stated': isNew === after?.term > before?.term,
      ...(isAfterTie && splitClauses(past, after.term - 1)),
    };
  },
  deposed: ({ server, term }, past) => ({
    'it has stepped down': hasSteppedDown(past, server),
    'for a message from this term': Reflect.get(stepDownOf(past, server)?.flight?.packet ?? {}, 'term') === term,
  }),
  heartbeats: (facts, past) => ({
    ...leadsEveryone(facts, past),
    'no link holds them back': followersOf(past, facts.leader).every(
      (id) => !past.now.held.includes(`${facts.leader}>${id}`),
    ),
    'not all of them are lost': past.now.quality.loss < 1_000_000,
  }),
  stream: leadsEveryone,
  alone: ({ leader }, past) => ({
    'it is the leader': leads(past, leader),
    'nobody else votes': followersOf(past, leader).length === 0,
  }),
  away: ({ servers, how, leader }, past) => ({
    'they are away': servers.every((id) =>
      how === 'unreachable' ? !answers(past.now, leader, id) : serverOf(past, id).status === how,
    ),
    'the leader has a majority': isBacked(past.now, leader) && leaderOf(past.now),
  }),
  termClimbs: ({ servers }, past) => ({
    'they are cut off': servers.every((id) => runs(past.now, id) && !hasQuorum(past.now, id)),
    'they hold elections': servers.some((id) => serverOf(past, id).role === 'candidate'),
    'each one raises the term': !past.now.options.preVote,
  }),
  termStays: ({ servers }, past) => ({
    'they are cut off': servers.every((id) => runs(past.now, id) && !hasQuorum(past.now, id)),
    'they ask for pre-votes': servers.some((id) => serverOf(past, id).role === 'precandidate'),
    'PreVote is on': past.now.options.preVote,
  }),
  ignored: ({ servers, leader }, past) => ({
    'they were removed': servers.every((id) => !votersOf(serverOf(past, leader).configuration).includes(id)),
    'they ask for votes': servers.every((id) => serverOf(past, id).role === 'candidate'),
    'the option protects the leader': past.now.options.stickyLeader && leads(past, leader),
  }),
  returning: ({ server, term, leader }, past) => ({
    'it is back': cameBackAhead(past, server, leader) && answers(past.now, leader, server),
    'in this term': serverOf(past, server).currentTerm === term,
    'ahead of the leader': leads(past, leader) && serverOf(past, leader).currentTerm < term,
  }),
  disrupted: ({ server, leader }, past) => ({
    'it came back with a higher term': cameBackAhead(past, server, leader),
    'its message made the leader step down': hasSteppedDown(past, leader, server),
  }),
  stopped: ({ server, isPaused }, past) => ({
    'it has stopped': serverOf(past, server).status === (isPaused ? 'paused' : 'crashed'),
  }),
  unsaved: ({ server, write, count }, past) => {
    const crash = lastAction(past, 'crash', server);
    const lost = crash ? deletedIn(crash) : [];
    return {
      'its crash erased these entries': lost.length === count && textOf(lost[count - 1].command) === write,
      'it was writing them': (past.worlds[(crash?.seq ?? 1) - 1].writing[server] ?? 0) > 0,
    };
  },
  staleTerm: ({ server, term, voted, passed }, past) => {
    const { servers } = past.worlds.findLast((world) => world.servers[server - 1].currentTerm < term)!;
    const { currentTerm, configuration } = servers[server - 1];
    return {
      'it ran for this term': currentTerm + 1 === term,
      'they had voted in it': voted.every((id) => servers[id - 1].currentTerm === term && servers[id - 1].votedFor),
      'they had moved past it': passed.every((id) => servers[id - 1].currentTerm > term),
      'the rest are too few': !isMajority(configuration, (id) => ![...voted, ...passed].includes(id)),
      'it won’t win': !wouldWin(past, term, server) && !hasLed(past, server, term),
    };
  },
  heldBack: ({ write, index, term, leader, copies, all }, past) => {
    const own = serverOf(past, leader.id);
    const entry = entriesOf(own.log).find((one) => one.index === index && one.term === term);
    const holders = past.now.servers.filter((one) => stores(one, { index, term })).map(({ id }) => id);
    return {
      'the leader has it from an earlier term':
        leads(past, leader.id) && own.currentTerm === leader.term && term < leader.term && entry !== undefined,
      'it is this write': entry && textOf(entry.command) === write,
      'this many store it': holders.length === copies && past.now.servers.length === all,
      'they are a majority': isMajority(own.configuration, (id) => holders.includes(id)),
      'it isn’t committed': !committedIn(past).some((one) => one.index === index && one.term === term),
    };
  },
  back: ({ servers }, past) => ({
    'they have restarted': servers.every((id) => runs(past.now, id) && lastAction(past, 'restart', id) !== undefined),
  }),
  cutOff: ({ servers, sides }, { now }) => ({
    'there are this many sides': sides <= 2 || new Set(now.sides).size === sides,
    'no message gets across': now.servers.every(
      ({ id }) =>
        servers.includes(id) || servers.every((other) => isBlocked(now, id, other) && isBlocked(now, other, id)),
    ),
  }),
  healed: (_, past) => ({
    'the reader healed it': lastAction(past, 'heal'),
    'every link works': past.now.servers.every((a) => past.now.servers.every((b) => !isBlocked(past.now, a.id, b.id))),
  }),
  brokenLink: ({ from, to, isOneWay, unled }, { now }) => ({
    'the link is broken': isBlocked(now, from, to),
    'in one direction or in both': isBlocked(now, to, from) !== isOneWay,
    'it gets no heartbeats': unled === null || leadersIn(now).every(({ id }) => isBlocked(now, id, unled)),
  }),
  snapshotSent: ({ server, leader }, past) => ({
    'it sent a snapshot of entries that the follower was missing': past.steps.some((step, i) =>
      sentIn(step).some(
        (packet) =>
          packet.type === 'InstallSnapshot' &&
          packet.from === leader &&
          packet.to === server &&
          !stores(past.worlds[i].servers[server - 1], packet.snapshot.last),
      ),
    ),
  }),
  catchingUp: ({ servers, leader }, past) => ({
    'they are behind': servers.every((id) => !stores(serverOf(past, id), serverOf(past, leader).log)),
    'the leader sends to them':
      leads(past, leader) &&
      servers.every((id) => followersOf(past, leader).includes(id) && answers(past.now, leader, id)),
  }),
  caughtUp: ({ servers, index }, past) => {
    const goal = leadersIn(past.now).flatMap(({ log }) => entriesOf(log).filter((entry) => entry.index === index));
    const gains = (id: number) =>
      past.steps.some(
        ({ server, before, after }) =>
          server === id &&
          before &&
          after &&
          goal.some((entry) => before.log !== after.log && !stores(before, entry) && stores(after, entry)),
      );
    return {
      'they have the leader’s entry': goal.some((entry) => servers.every((id) => stores(serverOf(past, id), entry))),
      'they were missing it': servers.every(gains),
    };
  },
  matchTooHigh: ({ server, leader, index }, past) => ({
    'it acknowledged the entry': past.steps.some(
      ({ kind, server: receiver, flight }) =>
        kind === 'deliver' &&
        receiver === leader &&
        flight?.packet.from === server &&
        'matchIndex' in flight.packet &&
        flight.packet.matchIndex >= index &&
        flight.packet.term === serverOf(past, leader).currentTerm,
    ),
    'it lost its disk': lastAction(past, 'wipe', server),
    'it doesn’t have the entry': serverOf(past, server).log.index < index,
    'the leader never resends it': !past
      .future()
      .flatMap(sentIn)
      .some(
        (packet) =>
          packet.type === 'AppendEntries' &&
          packet.from === leader &&
          packet.to === server &&
          packet.term === serverOf(past, leader).currentTerm &&
          packet.entries.some((entry) => entry.index === index),
      ),
  }),
  sending: ({ write, server }, past) => ({
    'the client sent it there': receiversOf(past, requestOf(past, write)).includes(server),
    'it isn’t over': requestOf(past, write)?.returned === undefined,
  }),
  copying: ({ write, server }, past) => {
    const request = requestOf(past, write);
    return {
      'this server appended it': past.steps.some(
        (step) =>
          step.server === server &&
          step.flight?.packet.type === 'ClientRequest' &&
          step.after &&
          step.after.log !== step.before?.log &&
          request?.isIn(step.after.log),
      ),
      'it is the leader and reaches its followers': leads(past, server) && hasQuorum(past.now, server),
      'it isn’t over': request?.returned === undefined,
    };
  },
  stuck: ({ write, server }, past) => {
    const request = requestOf(past, write);
    const { log, configuration } = serverOf(past, server);
    const entry = entriesOf(log).findLast((one) => request?.isIn(one));
    return {
      'it isn’t committed': !committedIn(past).some((one) => request?.isIn(one)),
      'the leader can’t reach a majority': leads(past, server) && !hasQuorum(past.now, server),
      'too few servers store it': entry && !isMajority(configuration, (id) => stores(serverOf(past, id), entry)),
    };
  },
  committed: ({ write, server, isByRules, took, by, waited, slowDisks = [], isQueued }, past) => {
    const request = requestOf(past, write);
    const isOwn = (step: RunPast['steps'][number]) => step.server === server;
    const entries = committedIn({ ...past, steps: past.steps.filter(isOwn) }).filter((one) => request?.isIn(one));
    const isStored = entries.some((entry) =>
      isMajority(serverOf(past, server).configuration, (id) => stores(serverOf(past, id), entry)),
    );
    const timed = commitsOf(past).find(
      ({ appendedAt, commit, ...place }) =>
        entries.some(({ index, term }) => index === place.index && term === place.term) &&
        commit !== null &&
        commit.at - appendedAt === took &&
        commit.by === by,
    );
    const [from, to] = [timed?.appendedAt ?? 0, timed?.commit?.at ?? 0];
    const during = past.steps.filter(({ at }) => from <= at && at <= to);
    const attempts = past.steps.filter((step) => sentIn(step).some((one) => 'command' in one && request?.isIn(one)));
    const isRetry = during[0]?.flight?.sentAt !== attempts[0]?.at;
    const carries = ({ events }: Transition, isIt: (entry: Entry) => boolean) =>
      events.some(
        (event) =>
          event.type === 'send' &&
          event.flight.packet.type === 'AppendEntries' &&
          event.flight.packet.from === server &&
          event.flight.packet.to === by &&
          event.flight.packet.entries.some(isIt),
      );
    const waitsForDisk = (id: number) =>
      during.some(
        (step) => step.server === id && step.kind === 'diskWrite' && step.at - past.steps[step.cause - 1].at >= 10_000,
      );
    const isBehindAnother = during.some(
      (step) =>
        step.at > from &&
        step.kind !== 'diskWrite' &&
        step.server === server &&
        past.steps
          .slice(0, step.seq - 1)
          .findLast((one) => carries(one, () => true) && !carries(one, ({ index }) => index === timed?.index)),
    );
    const firstSent = during.find((step) => carries(step, ({ index }) => index === timed?.index));
    return {
      'it was a retry or not, and the client had waited this long':
        !isByRules || !timed || waited === (isRetry ? to - attempts[0].at : undefined),
      'it waited for these slow disks': !isByRules || slowDisks.every(waitsForDisk),
      'it was held back behind an earlier request':
        !isByRules || !isQueued || (isBehindAnother && firstSent?.at !== from && firstSent?.cause !== during[0].seq),
      'this server committed it': entries.length > 0,
      'a majority stores it': !isByRules || isStored,
      'it took this long, and this acknowledgment decided it': !isByRules || took === undefined || timed,
    };
  },
  unanswered: ({ write, server, status, isCommitted, remedy }, past) => {
    const request = requestOf(past, write);
    return {
      'the client is still waiting': request !== undefined && request.returned === undefined,
      'the write is committed': !isCommitted || committedIn(past).some(({ command }) => textOf(command) === write),
      'it last tried this server': receiversOf(past, request).at(-1) === server,
      'which can’t help': serverOf(past, server).status === status && !leads(past, server),
      'the button sends it to a leader': remedy === undefined || ('to' in remedy && isBacked(past.now, remedy.to ?? 0)),
    };
  },
  lateWrite: ({ write, after }, past) => {
    const log = committedIn(past).sort((a, b) => a.index - b.index);
    const requests = requestsIn(past).map((one) => ({ ...one, index: log.find(one.isIn)?.index ?? Number.NaN }));
    return {
      'the one that was sent first comes later in the log': requests.some(
        (late) =>
          late.text === write &&
          requests.some((one) => one.text === after && late.step.at < one.step.at && late.index > one.index),
      ),
    };
  },
  lostWrite: ({ writes, retried, author, by, term, isMinority, remedy }, past) => {
    const deleted = past.steps
      .filter(({ flight, after }) => flight?.packet.from === by && after?.currentTerm === term)
      .flatMap(deletedIn);
    const lost = writes.map((write) => deleted.findLast(({ command }) => textOf(command) === write));
    const entries = lost.filter((entry) => entry !== undefined);
    const requests = entries.map((entry) => requestsIn(past).find(({ isIn }) => isIn(entry)));
    const committed = committedIn(past);
    const isBack = (i: number) =>
      past.now.servers.some(({ log }) =>
        entriesOf(log).some((one) => one.term > entries[i].term && requests[i]?.isIn(one)),
      );
    return {
      'this leader overwrote them': entries.length === writes.length && hasLed(past, by, term),
      'the other one accepted them': entries.every((entry) => hasLed(past, author, entry.term)),
      'they never committed': !entries.some((entry) => committed.some((one) => isSameEntry(one, entry))),
      'they never reached a majority':
        !isMinority || retried.length > 0 || !entries.some((entry) => wasOnMajority(past, entry)),
      'the client retried those that are back': entries.every(
        (_, i) => !retried.includes(writes[i]) || (isBack(i) && receiversOf(past, requests[i]).length > 1),
      ),
      'the others are lost': entries.every(
        (_, i) => retried.includes(writes[i]) || (!isBack(i) && !committed.some((one) => requests[i]?.isIn(one))),
      ),
      'the button sends it to a leader': remedy === undefined || ('to' in remedy && isBacked(past.now, remedy.to ?? 0)),
    };
  },
  overwriting: ({ write, index, leader }, past) => {
    const logs = new Set(past.worlds.flatMap(({ servers }) => servers.map(({ log }) => log)));
    const entries = [...new Set([...logs].flatMap(entriesOf))].filter(
      (entry) =>
        entry.index === index &&
        textOf(entry.command) === write &&
        !stores(serverOf(past, leader), entry) &&
        wasOnMajority(past, entry),
    );
    return {
      'it reached a majority, and the leader lacks it': entries.length > 0 && leads(past, leader),
      'it was never committed': !committedIn(past).some((one) => entries.some((entry) => isSameEntry(one, entry))),
    };
  },
  reading: ({ server, isChecked }, past) => {
    const request = requestOf(past, null);
    const whole = [...past.steps, ...(isChecked ? past.future() : [])];
    const isAlone = followersOf(past, server).length === 0;
    const atOnce = whole.some(
      (step) =>
        step.server === server &&
        step.flight?.packet.type === 'ClientRequest' &&
        request?.isIn(step.flight.packet) &&
        sentIn(step).some(
          (packet) =>
            packet.type === 'ClientResponse' && packet.serial === request.serial && packet.answer.type === 'done',
        ),
    );
    return {
      'the client is reading from it': request?.returned === undefined && receiversOf(past, request).at(-1) === server,
      'it waits for a majority': !isChecked || isAlone || !atOnce,
    };
  },
  readWaits: ({ server }, past) => {
    const request = requestOf(past, null);
    return {
      'it can’t reach a majority': !hasQuorum(past.now, server),
      'it doesn’t answer': ![...past.steps, ...past.future()]
        .flatMap(sentIn)
        .some(
          (packet) =>
            packet.type === 'ClientResponse' &&
            packet.from === server &&
            packet.to === request?.client &&
            packet.serial === request.serial &&
            packet.answer.type === 'done',
        ),
    };
  },
  read: (facts, past) => {
    const { request, answered, clauses } = readClauses(facts, past);
    const isAtOnce = answered?.flight?.packet.type === 'ClientRequest';
    const ways = {
      log: () => committedIn(past).some((entry) => request?.isIn(entry)),
      confirmed: () => request && answered && wasConfirmed(past, request.step.seq, answered.seq),
      lease: () => isAtOnce && request?.text.endsWith('lease') && past.worlds[answered.seq].options.stickyLeader,
      unchecked: () => isAtOnce,
    };
    return { ...clauses, [`the read was ${facts.how}`]: ways[facts.how]() };
  },
  staleRead: (facts, past) => {
    const { request, answered, clauses } = readClauses(facts, past);
    const applied = past.steps
      .slice(0, request?.step.seq)
      .flatMap(({ events }) => events.filter((event) => event.type === 'apply'));
    const given = past.worlds[0].servers.flatMap(({ log, lastApplied }) =>
      entriesOf(log).filter(({ index }) => index <= lastApplied),
    );
    const isNewer = ({ index, command }: (typeof given)[number]) =>
      index > (answered?.after?.lastApplied ?? 0) && command.type === 'client' && command.operation.key === facts.key;
    return {
      ...clauses,
      'a newer value was committed before the read began':
        facts.newer !== facts.value &&
        (applied.some(({ entry, value }) => isNewer(entry) && value === facts.newer) || given.some(isNewer)),
    };
  },
  lostCommit: ({ write, index, leader }, past) => ({
    'it is the leader': leadersIn(past.now).some(({ id }) => id === leader),
    'it lacks a committed entry': committedIn(past).some(
      (entry) => entry.index === index && textOf(entry.command) === write && !stores(serverOf(past, leader), entry),
    ),
  }),
  sharedTerm: ({ servers, term }, { now }) => ({
    'they lead in one term':
      servers.length > 1 &&
      isSameSet(
        servers,
        leadersIn(now).flatMap((one) => (one.currentTerm === term ? one.id : [])),
      ),
  }),
  twoLeaders: ({ leaders, able }, past) => ({
    'these are the leaders': isSameSet(
      leaders.map(({ id }) => id),
      leadersIn(past.now).map(({ id }) => id),
    ),
    'in these terms': leaders.every(({ id, term }) => serverOf(past, id).currentTerm === term),
    'only this one has a majority':
      able === 'several' || leaders.every(({ id }) => isBacked(past.now, id) === (id === able)),
  }),
  leaderCutOff: ({ leader }, past) => ({
    'it thinks it’s the leader': leads(past, leader),
    'it can’t reach a majority': !hasQuorum(past.now, leader),
  }),
  tooFewUp: ({ down, all, isPaused }, past) => ({
    'there are this many servers': past.now.servers.length === all,
    'this many are down':
      past.now.servers.filter(({ status }) => status === 'crashed' || (isPaused && status === 'paused')).length ===
      down,
    'the rest aren’t a majority': (all - down) * 2 <= all && nobodyHasQuorum(past),
  }),
  noMajority: (_, past) => ({ 'nobody reaches a majority': nobodyHasQuorum(past) }),
  removed: ({ server, hasEntry, deposed }, past) => {
    const latest = committedIn(past)
      .sort((a, b) => a.index - b.index)
      .findLast(({ command }) => command.type === 'configuration')?.command;
    const own = serverOf(past, server);
    return {
      'it was removed': latest?.type === 'configuration' && !votersOf(latest.configuration).includes(server),
      'it has the entry or doesn’t, as stated': votersOf(own.configuration).includes(server) !== hasEntry,
      'it doesn’t know that the entry is committed':
        !hasEntry ||
        entriesOf(own.log).some(({ index, command }) => index > own.commitIndex && command.type === 'configuration'),
      'it starts elections': past.steps.some((step) => step.server === server && step.after?.role === 'candidate'),
      'its message made the leader step down': deposed === undefined || hasSteppedDown(past, deposed, server),
    };
  },
  deaf: ({ server }, past) => ({
    'it hears nobody': past.now.servers.every(
      ({ id }) => id === server || !runs(past.now, id) || isBlocked(past.now, id, server),
    ),
    'it asks for votes': serverOf(past, server).role.endsWith('candidate'),
  }),
  lostMessage: ({ from, to }, past) => ({
    'such a message was dropped': lastAction(past, 'drop')?.events.some(
      (event) => event.type === 'lose' && event.flight.packet.from === from && event.flight.packet.to === to,
    ),
  }),
  spare: ({ server }, { now }) => ({
    'it isn’t a member': now.servers.every(({ configuration }) => !votersOf(configuration).includes(server)),
  }),
  joining: ({ server }, past) => {
    const asked = lastAction(past, 'changeMembers');
    const leader = serverOf(past, asked?.server ?? 1);
    return {
      'a leader is adding it':
        asked?.action?.type === 'changeMembers' &&
        leads(past, leader.id) &&
        past.steps.some(({ action }) => action?.type === 'changeMembers' && action.voters.includes(server)),
      'it isn’t a voter yet': !votersOf(leader.configuration).includes(server),
    };
  },
  stalledJoin: ({ server, how }, past) => {
    const asked = past.steps.findLast(({ rules, action }) => {
      return action?.type === 'changeMembers' && action.voters.includes(server) && rules.includes('catchUp');
    });
    const leader = serverOf(past, asked?.server ?? 1);
    const isCut = isBlocked(past.now, leader.id, server) || isBlocked(past.now, server, leader.id);
    return {
      'a leader is adding it': asked !== undefined && leads(past, leader.id),
      'it isn’t a voter yet': !votersOf(leader.configuration).includes(server),
      'it’s away': how === 'unreachable' ? isCut : serverOf(past, server).status === how,
    };
  },
  canceledJoin: ({ leader, servers }, past) => {
    const { action, before, after } = lastAction(past, 'changeMembers', leader) ?? {};
    const voters = before?.configuration.voters ?? [];
    return {
      'it was asked to keep its voters': action?.type === 'changeMembers' && isSameSet(action.voters, voters),
      'it appended nothing': before?.log === after?.log,
      'they had been asked to join': past.steps.some(
        ({ action: one }) => one?.type === 'changeMembers' && servers.every((id) => one.voters.includes(id)),
      ),
      'they aren’t voters': servers.every((id) => !votersOf(serverOf(past, leader).configuration).includes(id)),
    };
  },
  changeDropped: ({ server, leader, isRemoved, outlook, remedy }, past) => {
    const { steps, worlds, now } = past;
    const asked = lastAction(past, 'changeMembers', leader);
    const since = steps.slice(asked?.seq ?? steps.length);
    const fall = since.find((step) => step.server === leader && step.after?.role !== 'leader');
    const isIn = ({ configuration }: Pick<Server, 'configuration'>) => votersOf(configuration).includes(server);
    const timeouts = steps.filter(
      ({ seq, server: id, before, after }) =>
        id === server &&
        seq < (fall?.seq ?? 0) &&
        after?.role === 'candidate' &&
        after.currentTerm > before!.currentTerm,
    );
    const isOutAt = ({ seq }: Transition) => {
      const committed = committedConfigurations({ ...past, steps: steps.slice(0, seq) });
      const history = [worlds[0].servers[0].configuration, ...committed].map((configuration) =>
        isIn({ configuration }),
      );
      return history.includes(true) && history.at(-1) === false;
    };
    const hasPreVote = now.options.preVote && !now.options.off.includes('noPreVote');
    const isAhead = leadersIn(now).every(({ currentTerm }) => currentTerm < serverOf(past, server).currentTerm);
    return {
      'the leader was adding it':
        asked?.action?.type === 'changeMembers' && asked.action.voters.includes(server) && !isIn(asked.before!),
      'its higher term made the leader step down':
        fall?.flight?.packet.from === server && fall.after!.currentTerm > fall.before!.currentTerm,
      'the change never reached the log': fall !== undefined && !isIn(fall.before!),
      'it kept timing out after its removal': !isRemoved || timeouts.filter(isOutAt).length > 1,
      'its term is ahead or not, as stated': outlook === null || isAhead === (outlook === 'stillAhead'),
      'PreVote holds its term': outlook !== 'stillAhead' || hasPreVote,
      'PreVote is off, and would have helped': remedy === undefined || (!hasPreVote && timeouts.length > 0),
    };
  },
  changing: ({ leader, phase }, past) => {
    const { log, commitIndex, configuration } = serverOf(past, leader);
    const { voters, next } = configuration;
    const old = (configurationsIn(entriesOf(log)).at(-2) ?? past.worlds[0].servers[0].configuration).voters;
    const moved = past.now.servers.filter(({ id }) => old.includes(id) !== voters.includes(id));
    return {
      'it replicates a configuration':
        isBacked(past.now, leader) &&
        configurationsIn(entriesOf(log).filter(({ index }) => index > commitIndex)).length > 0,
      'the entry is joint': (next !== null) === (phase === 'joint'),
      'only one server changes': phase !== 'single' || moved.length === 1,
      'both majorities accepted': phase !== 'afterJoint' || bothAccepted(past, voters),
    };
  },
  changed: ({ members, resigned }, past) => {
    const { voters = [], next } = committedConfigurations(past).at(-1) ?? {};
    return {
      'the change is complete': next === null && voters.length === members,
      'both majorities accepted': bothAccepted(past, voters),
      'it was removed and stepped down':
        resigned === null || (!voters.includes(resigned) && hasSteppedDown(past, resigned)),
    };
  },
  joined: (facts, past) => changedMembers(facts, past, true),
  left: (facts, past) => changedMembers(facts, past, false),
};

/** Whether servers have timed out more than once recently. */
function keepsTimingOut({ steps, time, now: { timing, quality } }: RunPast): Clauses {
  const since = time - 5 * (timing.electionMax + 2 * quality.latency.max);
  return {
    'servers keep timing out': steps.filter(({ at, kind }) => at > since && kind === 'electionTimeout').length > 1,
  };
}

const linksOf = ({ now }: RunPast) =>
  now.servers.flatMap((a) =>
    now.servers.flatMap((b) => (a === b ? [] : (now.links[`${a.id}>${b.id}`] ?? now.quality))),
  );

const hasTiming = ({ timing }: Pick<RunPast['now'], 'timing'>, { now }: RunPast): Clauses => ({
  'these are the timeouts': JSON.stringify(timing) === JSON.stringify(now.timing),
});

const TROUBLES: {
  readonly [Cause in Trouble['cause']]: (facts: Extract<Trouble, { cause: Cause }>, past: RunPast) => Clauses;
} = {
  totalLoss: ({ leader }, past) => ({
    'every link loses everything': linksOf(past).every(({ loss }) => loss === 1_000_000),
    'no message will arrive': !past
      .future()
      .some(({ kind, flight }) => kind === 'deliver' && flight && 'term' in flight.packet),
    'it thinks it’s the leader': leader === null || leads(past, leader),
  }),
  heavyLoss: ({ loss }, past) => ({ 'this share is lost': past.now.quality.loss === loss, ...keepsTimingOut(past) }),
  slowMessages: (facts, past) => {
    const { min, max } = past.now.quality.latency;
    const isAbout = 2 * min <= facts.roundTrip && facts.roundTrip <= 2 * max;
    return { 'a round trip takes this long': isAbout, ...hasTiming(facts, past), ...keepsTimingOut(past) };
  },
  rareHeartbeats: (facts, past) => ({ ...hasTiming(facts, past), ...keepsTimingOut(past) }),
  similarTimeouts: (facts, past) => {
    const terms = inRole(past, 'candidate').flatMap(({ currentTerm }) => [currentTerm, currentTerm - 1]);
    const isSplit = terms.some((term) => Object.values(splitClauses(past, term)).every(Boolean));
    return { 'the vote was split': isSplit, ...hasTiming(facts, past) };
  },
  sameTimeouts: ({ servers, timeout }, { steps }) => {
    const lastTwo = servers.map((id) =>
      steps.filter((one) => one.kind === 'electionTimeout' && one.server === id).slice(-2),
    );
    return {
      'each waited this long between its elections': lastTwo.every(([a, b]) => Math.abs(b.at - a.at - timeout) < 2000),
      'nobody has won since': !steps.some(({ at, rules }) => at > lastTwo[0][0].at && rules.includes('winElection')),
    };
  },
  shakyLeader: ({ leader }, past) => ({
    'it is the leader': leads(past, leader),
    'a heartbeat can be lost or late':
      past.now.held.length > 0 ||
      linksOf(past).some(
        ({ loss, latency }) =>
          loss > 0 || past.now.timing.heartbeat + latency.max - latency.min > past.now.timing.electionMin,
      ),
  }),
  silentLinks: ({ leader }, past) => ({
    'it is connected to a majority': isBacked(past.now, leader),
    'too few links deliver': !isMajority(
      serverOf(past, leader).configuration,
      (id) =>
        runs(past.now, id) &&
        serverOf(past, id).currentTerm <= serverOf(past, leader).currentTerm &&
        passes(past.now, leader, id) &&
        passes(past.now, id, leader),
    ),
  }),
  hungDisks: ({ servers, leader }, past) => ({
    'their disks are hung': servers.length > 0 && servers.every((id) => isHung(past.now, id)),
    'the cluster is unavailable': leads(past, leader) && !leaderOf(past.now),
    'with working disks, it would be available': leaderOf({ ...past.now, disks: {}, writing: {} }),
  }),
  deafLeader: ({ leader }, past) => ({
    'its messages reach a majority': isMajority(
      serverOf(past, leader).configuration,
      (id) => runs(past.now, id) && !isBlocked(past.now, leader, id),
    ),
    'too few replies get back': leads(past, leader) && !hasQuorum(past.now, leader),
  }),
  muteFollowers: ({ servers, leader }, past) => ({
    'they don’t reply': servers.every((id) => !answers(past.now, leader, id)),
    'the leader has a majority': isBacked(past.now, leader),
  }),
  oneMajority: ({ server, missing }, past) => {
    const { voters, next } = serverOf(past, server).configuration;
    const reaches = (half: readonly number[]) =>
      half.filter((id) => answers(past.now, server, id)).length * 2 > half.length;
    return {
      'it reaches only the other majority':
        next !== null && reaches(voters) === (missing === 'new') && reaches(next) === (missing === 'old'),
    };
  },
  oneWayLinks: (_, past) => ({
    'some links work one way': past.now.servers.some((a) =>
      past.now.servers.some((b) => isBlocked(past.now, a.id, b.id) && !isBlocked(past.now, b.id, a.id)),
    ),
    'nobody gets replies from a majority': nobodyHasQuorum(past),
  }),
};

export const KINDS_OF_SENTENCES = [...Object.keys(SITUATIONS), ...Object.keys(TROUBLES), 'event'];

export const kindOf = ({ situation }: NarratedSituation): string =>
  situation.type === 'trouble' ? situation.cause : situation.type;

function clausesOf({ situation, says }: NarratedSituation, past: RunPast): Clauses {
  if (situation.type === 'event') return eventClauses(situation.transition, says, past);
  if (situation.type === 'byHand')
    return Object.assign(
      {},
      ...situation.parts.map(
        (part) => byHandClauses(part, past) ?? SITUATIONS[part.type as 'heldBack'](part as never, past),
      ),
    );
  if (situation.type === 'trouble') return TROUBLES[situation.cause](situation as never, past);
  return SITUATIONS[situation.type](situation as never, past);
}

/** The clauses of a sentence that are false at the point where `past` ends. */
export const falseClauses = (told: NarratedSituation, past: RunPast): string[] =>
  Object.entries(clausesOf(told, past)).flatMap(([clause, isTrue]) => (isTrue ? [] : clause));
