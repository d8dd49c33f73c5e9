/** Checks an English sequence diagram against the raw transitions, by parsing its labels. */
import { entryAt, type Log } from '../../engine/cluster-model';
import { type AnyTransition, directedLinkIndex, type Flight, type Transition } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { clusterAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { Sequence } from '../../picture/sequence/sequence-types';

const numbersIn = (text: string) => (text.match(/\d+/g) ?? []).map(Number);

/** Whether the text names exactly these entries of the log. */
function namesEntries(text: string, log: Log, from: number, to: number): boolean {
  if (text.includes(`#${from}–${to}`)) return true;
  const named = [...text.matchAll(/#(\d+)([^#]*)/g)];
  return (
    named.length === to - from + 1 &&
    named.every(([, index, rest], i) => {
      const command = entryAt(log, from + i)?.command;
      const value =
        command?.type === 'client' ? formatOperation(command.operation) : command?.type === 'noop' ? 'no-op' : '';
      return Number(index) === from + i && rest.includes(value);
    })
  );
}

function isTrueLabel(
  label: string,
  { packet }: Flight,
  { after }: Transition,
  request: Flight['packet'] | undefined,
): boolean {
  const [number] = numbersIn(label);
  switch (packet.type) {
    case 'ClientRequest':
      return label.startsWith(formatOperation(packet.command.operation));
    case 'ClientResponse': {
      const { answer } = packet;
      if (answer.type === 'redirect') return label.startsWith(answer.leader ? `try S${answer.leader}` : 'try another');
      return label.includes(` = ${answer.value ?? '∅'}`) || label.startsWith(answer.ok ? 'ok' : 'failed');
    }
    case 'RequestVote':
    case 'PreVote':
      return label.startsWith(packet.type) && number === ('nextTerm' in packet ? packet.nextTerm : packet.term);
    case 'AppendEntries': {
      const last = packet.entries.at(-1);
      return last ? namesEntries(label, last, packet.prevLogIndex + 1, last.index) : label.startsWith('heartbeat');
    }
    case 'RequestVoteResponse':
    case 'PreVoteResponse':
    case 'AppendEntriesResponse':
      if ('success' in packet && packet.success && request?.type === 'AppendEntries')
        return label.startsWith('ok') && number === (request.entries.length > 0 ? packet.matchIndex : undefined);
      if ('success' in packet ? packet.success : packet.voteGranted) return /^(yes|ok)/.test(label);
      if (!label.startsWith('no') || !after || !request || !('term' in request)) return label === 'no';
      if (label.includes('voted for')) return after.votedFor === number && number !== packet.to;
      if (label.includes('old term')) return request.term < packet.term;
      if (label.includes('mismatch'))
        return (
          'prevLogTerm' in request &&
          request.prevLogIndex === number &&
          entryAt(after.log, number)?.term !== request.prevLogTerm
        );
      return (
        !label.includes('behind') ||
        ('lastLogTerm' in request && (request.lastLogTerm < after.log.term || request.lastLogIndex < after.log.index))
      );
    default:
      return label.startsWith(packet.type) || packet.type.endsWith('Response');
  }
}

function isTrueNote(
  text: string,
  { server, seq, before, after, kind, action }: Transition,
  transitions: readonly Transition[],
): boolean {
  if (before === null || after === null) return text.startsWith('gives up');
  const numbers = numbersIn(text);
  const own = transitions.filter((transition) => transition.seq <= seq && transition.server === server);
  // A server that forgets its term can reach the same term twice, and only the replies since then count.
  const received = own.slice(
    own.findLastIndex((transition) => transition.before?.currentTerm !== before.currentTerm) + 1,
  );
  /** How many voters, counting this server, have sent it a matching reply in its term. */
  const backers = (matches: (packet: Flight['packet']) => boolean) =>
    before.configuration.voters.filter(
      (id) =>
        id === server ||
        received.some(
          ({ flight }) =>
            flight?.packet.from === id &&
            'term' in flight.packet &&
            flight.packet.term === before.currentTerm &&
            matches(flight.packet),
        ),
    ).length;
  const acks = () => backers((packet) => 'matchIndex' in packet && packet.matchIndex >= numbers[0]);
  const all = before.configuration.voters.length;
  if (/^got only.* votes/.test(text))
    return (
      before.role === 'candidate' &&
      after.role !== 'leader' &&
      numbers[1] === all &&
      (!text.includes('term') || numbers.at(-1) === before.currentTerm) &&
      numbers[0] === backers((packet) => packet.type === 'RequestVoteResponse' && packet.voteGranted)
    );
  if (text.startsWith('can’t commit')) return after.commitIndex < numbers[0] && text.includes(` ${acks()} of ${all} `);
  if (text.includes('on a majority'))
    return (
      after.commitIndex < numbers[0] && acks() > all / 2 && entryAt(after.log, numbers[0])?.term === numbers.at(-1)
    );
  if (text.startsWith('commits')) return namesEntries(text, after.log, before.commitIndex + 1, after.commitIndex);
  if (text.startsWith('deletes'))
    return (
      namesEntries(text, before.log, numbers[0], before.log.index) &&
      (!text.includes('from term') || before.log.term === numbers.at(-1)) &&
      entryAt(after.log, numbers[0]) !== entryAt(before.log, numbers[0])
    );
  if (text.startsWith('becomes')) return after.role === 'leader' && numbers[0] === after.currentTerm;
  if (text.endsWith('steps down'))
    return (
      before.role === 'leader' && after.role !== 'leader' && (numbers[0] ?? before.currentTerm) === after.currentTerm
    );
  if (text === 'times out') return kind === 'electionTimeout' || action?.type === 'expireTimer';
  if (text.includes('snapshot')) return (after.snapshot?.last.index ?? 0) >= numbers[0];
  if (text.startsWith('appends')) return after.log.index === numbers[0];
  return (text === 'crashes') === (after.status === 'crashed') || action?.type === 'wipe';
}

function isTrueBand(text: string, trace: Trace, time: number): boolean {
  const {
    hosts,
    network: { groups, isolated, cuts },
  } = clusterAt(trace, time);
  const sides = /Partition: ([^.]*)/.exec(text)?.[1].split('|').map(numbersIn);
  const cut = /Link cut: ([^.]*)/.exec(text)?.[1] ?? '';
  return hosts.every(({ id: a }) =>
    hosts.every(({ id: b }) => {
      const isTogether = a === b || (groups[a - 1] === groups[b - 1] && !isolated[a - 1] && !isolated[b - 1]);
      const isCut = cuts[directedLinkIndex(a, b)];
      if (text.includes('heals')) return isTogether && !isCut;
      if (!isCut && new RegExp(`S${a}[→–]S${b}|S${b}–S${a}`).test(cut)) return false;
      return sides === undefined || isTogether === sides.some((side) => side.includes(a) && side.includes(b));
    }),
  );
}

/** Whether a fold's text mentions exactly those of its requests that have no result by its end. */
function namesWaiting(text: string, folded: readonly Flight[], all: readonly Flight[], end: number): boolean {
  const waiting = new Map<string, string>();
  for (const { packet } of folded)
    if (packet.type === 'ClientRequest')
      waiting.set(`${packet.from} ${packet.command.serial}`, formatOperation(packet.command.operation));
  for (const { packet, sentAt } of all)
    if (packet.type === 'ClientResponse' && packet.answer.type === 'done' && sentAt <= end)
      waiting.delete(`${packet.to} ${packet.serial}`);
  const named = text.split('No result yet for ')[1] ?? '';
  return named === `${waiting.size} requests` || named.replace(/,? and /, ', ') === [...waiting.values()].join(', ');
}

export function findFalseRows({ rows, until }: Sequence, trace: Trace): string[] {
  const transitions = transitionsBetween(trace, -1, until) as readonly AnyTransition[] as readonly Transition[];
  const launched = transitions.flatMap(({ events }) =>
    events.flatMap((event) => (event.type === 'send' || event.type === 'duplicate' ? event.flight : [])),
  );
  const flights = new Map(launched.map((flight) => [flight.key, flight]));
  const packets = new Map(launched.map(({ packet }) => [packet.id, packet]));
  const delivered = new Map(
    transitions.map((transition) => [transition.kind === 'deliver' && transition.flight?.key, transition]),
  );
  const isRaft = trace.kit.hasRoles;
  const errors: string[] = [];
  const latest: number[] = [];
  const sent = new Set<number>();
  const shown = new Set<number>();
  const unsent = new Set(
    rows.flatMap(({ events }) =>
      events.flatMap((event) => (event.type === 'send' ? flights.get(event.arrow.key)!.packet.id : [])),
    ),
  );
  const counted = { commits: 0, timeouts: 0 };
  for (const { events, band, fold, isOpen, stubs, from, to } of rows) {
    if (band && !fold && !isTrueBand(band.text, trace, from)) errors.push(`false band at ${from}: ${band.text}`);
    if (band && fold?.kind === 'repeats' && !isOpen) {
      for (const { transition } of fold.events) shown.add(transition.seq);
      const folded = fold.events.flatMap((event) => (event.type === 'send' && flights.get(event.arrow.key)) || []);
      if (!namesWaiting(band.text, folded, launched, to)) errors.push(`hidden request at ${from}: ${band.text}`);
      for (const [, count] of band.text.matchAll(/commits (\d+)/g)) counted.commits += Number(count);
      counted.timeouts += Number(/out (\d+)/.exec(band.text)?.[1] ?? 0);
    }
    for (const { key, to: receiver, request, label } of stubs ?? [])
      if (!request && (delivered.get(key)?.seq ?? Infinity) < latest[receiver])
        errors.push(`arrived earlier at ${from}: ${label}`);
    for (const event of events) {
      const transition = transitions[event.transition.seq - 1];
      const text = event.type === 'note' ? event.text : event.arrow.label;
      const check = (holds: boolean, what: string) => holds || errors.push(`${what} at ${transition.at}: ${text}`);
      check(transition.seq >= (latest[event.column] ?? 0), 'out of order');
      latest[event.column] = Math.max(transition.seq, latest[event.column] ?? 0);
      shown.add(transition.seq);
      if (event.type === 'note') {
        check(
          event.column === (transition.server ?? 0) && (!isRaft || isTrueNote(text, transition, transitions)),
          'false note',
        );
        const carriesEntry = ({ packet, sentAt }: Flight) =>
          packet.type === 'AppendEntries' &&
          packet.from === transition.server &&
          packet.term === transition.after?.currentTerm &&
          sentAt <= transition.at &&
          !unsent.has(packet.id) &&
          packet.entries.at(-1)?.index === numbersIn(text)[0];
        if (text.startsWith('can’t commit')) check(launched.some(carriesEntry), 'not replicated yet');
        if (text.startsWith('starts ballot'))
          check(
            transition.after !== null && 'ballot' in transition.after && transition.after.ballot === numbersIn(text)[0],
            'false note',
          );
        if (text.startsWith('commits'))
          counted.commits += transition.after!.commitIndex - transition.before!.commitIndex;
        if (text === 'times out' && transition.after?.role.endsWith('candidate')) counted.timeouts++;
        continue;
      }
      const { key, loss } = event.arrow;
      const flight = flights.get(key)!;
      const { packet } = flight;
      if (event.type === 'send') {
        sent.add(key);
        unsent.delete(packet.id);
        check(!('re' in packet && unsent.has(packet.re)), 'reply above its request');
        check(
          flight.sentAt === transition.at && event.column === (packet.type === 'ClientRequest' ? 0 : packet.from),
          'wrong sender',
        );
        check(event.arrow.to === (packet.type === 'ClientResponse' ? 0 : packet.to), 'wrong receiver');
        check(!loss || !delivered.has(key), 'not lost');
        const request = 're' in packet ? packets.get(packet.re) : undefined;
        check(
          (!isRaft && /^(heartbeat|yes|no)/.test(text)) || isTrueLabel(text, flight, transition, request),
          'false label',
        );
      } else {
        const isLost = transition.events.some((one) => one.type === 'lose' && one.flight.key === key);
        check(
          sent.has(key) && (loss ? isLost : transition.kind === 'deliver' && transition.flight?.key === key),
          'wrong end',
        );
      }
    }
  }
  for (const { seq, at, before, after, kind, action, events } of transitions) {
    if (before === null || after === null) continue;
    for (const field of ['status', 'role', 'currentTerm', 'votedFor', 'log'] as const)
      if (before[field] !== after[field] && !shown.has(seq)) errors.push(`hidden change at ${at}: ${field}`);
    if (after.role === 'leader' || (before.role === 'leader' && before.currentTerm === after.currentTerm))
      counted.commits -= Math.max(0, after.commitIndex - before.commitIndex);
    if (
      (kind === 'electionTimeout' || action?.type === 'expireTimer') &&
      (events.length > 0 || after.currentTerm > before.currentTerm) &&
      after.role.endsWith('candidate')
    )
      counted.timeouts--;
  }
  if (isRaft && (counted.commits !== 0 || counted.timeouts !== 0))
    errors.push(`miscounted: ${JSON.stringify(counted)}`);
  return errors;
}
