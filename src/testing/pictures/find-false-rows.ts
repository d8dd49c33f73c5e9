/** Checks an English sequence diagram against the raw transitions, by parsing its labels. */
import type { AnyTransition, Flight, RunConfig, Transition } from '../../engine/sim';
import { clusterAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { statesOf } from '../../picture/sequence/build-sequence';
import type { Lifeline, Sequence } from '../../picture/sequence/sequence-types';
import { isTrueBand } from './true-bands';
import { isTrueLabel, numbersIn, wordsFor } from './true-labels';
import { firstCommittedIn, isLeading, isTrueNote } from './true-notes';

const ROUTINE_FOLD = /^(?:heartbeats|repeated messages|heartbeats and retries)(?: \((?:some|all) lost\))?$/;
const PART_OF_FOLD =
  /^(?:S\d (?:commits|makes) [\d,]+ more \w+|S\d.* starts? [\d,]+ more ballots?|S\d.* times? out [\d,]+ more times?(?: in total)?(?: without winning an election)?|No result yet for .+|more messages)$/;

/** Whether a fold's text mentions exactly those of its requests that have no result by its end. */
function namesWaiting(text: string, folded: readonly Flight[], all: readonly Flight[], end: number): boolean {
  const waiting = new Map<string, string>();
  for (const { packet } of folded)
    if (packet.type === 'ClientRequest')
      waiting.set(`${packet.from} ${packet.command.serial}`, wordsFor(packet.command.operation));
  for (const { packet, sentAt } of all)
    if (packet.type === 'ClientResponse' && packet.answer.type === 'done' && sentAt <= end)
      waiting.delete(`${packet.to} ${packet.serial}`);
  const named = text.split('No result yet for ')[1] ?? '';
  return named === `${waiting.size} requests` || named.replace(/,? and /, ', ') === [...waiting.values()].join(', ');
}

const lookOf = (life: Lifeline | null | undefined) =>
  life?.status === 'up' ? `${life.role === 'leader' ? 'leader' : 'server'} in term ${life.currentTerm}` : 'down';

/** A lifeline must look right wherever something happens on it, and at the end. */
function findFalseLifelines(sequence: Sequence, transitions: readonly Transition[]): string[] {
  const { rows, start, columns } = sequence;
  const states = statesOf(sequence);
  const errors: string[] = [];
  const started = new Set<number>();
  const finished = new Set<number>();
  for (const [i, { events, fold, isOpen }] of rows.entries()) {
    if (fold && !isOpen) for (const { transition } of fold.events) finished.add(transition.seq);
    for (const event of events) {
      const { seq, at, server, before } = transitions[event.transition.seq - 1];
      if (server !== event.column) continue;
      const above = (states[i - 1] ?? start).lifelines[server];
      const isFirst = !started.has(seq) && !events.some((one) => one.column === server && one.transition.seq < seq);
      // A fold stands for a period, so a row from that period may come before the changes that the fold hides.
      const isInFold = rows
        .slice(i)
        .some(
          (row) =>
            !row.isOpen &&
            row.fold?.kind === 'repeats' &&
            row.fold.events.some((one) => one.column === server && one.transition.seq < seq),
        );
      if (isFirst && above && lookOf(above) !== lookOf(before) && !isInFold)
        errors.push(`wrong lifeline at ${at}: S${server}`);
      started.add(seq);
      if (event.type !== 'note') continue;
      if (event.kind === 'commit' && event.text.includes('#') && states[i].lifelines[server]?.role !== 'leader')
        errors.push(`commit without a leader at ${at}`);
      if (event.kind === 'defeat' && finished.has(seq)) errors.push(`tally below its fold at ${at}`);
    }
  }
  for (const id of columns) {
    const last = transitions.findLast(({ server, after }) => server === id && after)?.after;
    const drawn = states.at(-1)?.lifelines[id];
    if (last && drawn && lookOf(drawn) !== lookOf(last)) errors.push(`wrong lifeline at the end: S${id}`);
  }
  return errors;
}

export function findFalseRows(sequence: Sequence, trace: Trace): string[] {
  const { rows, until } = sequence;
  const transitions = transitionsBetween(trace, -1, until) as readonly AnyTransition[] as readonly Transition[];
  const launched = transitions.flatMap(({ events }) =>
    events.flatMap((event) => (event.type === 'send' || event.type === 'duplicate' ? event.flight : [])),
  );
  const flights = new Map(launched.map((flight) => [flight.key, flight]));
  const first = clusterAt(trace, 0);
  const { initial, firstIndex = 1, voters } = trace.run.config as Partial<RunConfig>;
  const start = first.hosts.map((host, i) => ({
    log: trace.kit.viewOf(host, first, 0).log,
    commitIndex: firstIndex - 1 + (initial?.[i]?.committed ?? 0),
  }));
  const logs = (trace.run.text === undefined && initial?.slice(0, voters || undefined).map(({ log }) => log)) || [];
  const shared = logs[0]?.findLastIndex((term, i) => logs.every((log) => log[i] === term)) ?? -1;
  const facts = { transitions, launched, start, shared: shared + 1 };
  const delivered = new Map(
    transitions.map((transition) => [transition.kind === 'deliver' && transition.flight?.key, transition]),
  );
  const isRaft = trace.kit.hasRoles;
  const errors = findFalseLifelines(sequence, transitions);
  const latest: number[] = [];
  const sent = new Set<number>();
  const shown = new Set<number>();
  const unsent = new Set(
    rows.flatMap(({ events }) =>
      events.flatMap((event) => (event.type === 'send' ? flights.get(event.arrow.key)!.packet.id : [])),
    ),
  );
  const drawn = new Set(
    rows.flatMap(({ events }) => events.flatMap((one) => (one.type === 'send' ? one.arrow.key : []))),
  );
  const counted = { commits: 0, timeouts: 0 };
  for (const { events, band, fold, isOpen, stubs, from, to } of rows) {
    const isKnownFold = (text: string) =>
      fold?.kind === 'routine' ? ROUTINE_FOLD.test(text) : text.split('. ').every((part) => PART_OF_FOLD.test(part));
    if (band && band.kind !== 'caption' && !(fold ? isKnownFold(band.text) : isTrueBand(band.text, trace, from)))
      errors.push(`false band at ${from}: ${band.text}`);
    if (band && fold?.kind === 'repeats' && !isOpen) {
      for (const { transition } of fold.events) shown.add(transition.seq);
      const folded = fold.events.flatMap((event) => (event.type === 'send' && flights.get(event.arrow.key)) || []);
      if (!namesWaiting(band.text, folded, launched, to)) errors.push(`hidden request at ${from}: ${band.text}`);
      for (const [, count] of band.text.matchAll(/commits (\d+)/g)) counted.commits += Number(count);
      counted.timeouts += Number(/out (\d+)/.exec(band.text)?.[1] ?? 0);
    }
    for (const { sent, key, label } of stubs ?? []) {
      const arrivedAt = delivered.get(key)?.at ?? 0;
      if (rows.some((row) => row.band?.kind === 'caption' && sent.at < row.from && row.from <= arrivedAt))
        errors.push(`stub above a caption at ${from}: ${label}`);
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
        check(event.column === (transition.server ?? 0) && isTrueNote(text, transition, facts, trace), 'false note');
        const carriesEntry = ({ packet, sentAt }: Flight) =>
          packet.type === 'AppendEntries' &&
          packet.from === transition.server &&
          packet.term === transition.after?.currentTerm &&
          sentAt <= transition.at &&
          !unsent.has(packet.id) &&
          packet.entries.at(-1)?.index === numbersIn(text)[0];
        if (text.startsWith('can’t commit')) check(launched.some(carriesEntry), 'not replicated yet');
        if (isRaft && text.startsWith('commits'))
          counted.commits += transition.after!.commitIndex - firstCommittedIn(transition, facts) + 1;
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
        const original = launched.find((one) => one.packet.id === packet.id)!.key;
        check(sent.has(original) || !drawn.has(original), 'duplicate above its original');
        const arrival = delivered.get(key);
        if (isRaft && arrival?.rules.includes('failConsistencyCheck'))
          check(/, after #|, from the start/.test(text), 'hidden check');
        check(isTrueLabel(text, flight, facts, isRaft), 'false label');
      } else {
        const isLost = transition.events.some((one) => one.type === 'lose' && one.flight.key === key);
        check(
          sent.has(key) && (loss ? isLost : transition.kind === 'deliver' && transition.flight?.key === key),
          'wrong end',
        );
      }
    }
  }
  for (const transition of transitions) {
    const { seq, at, before, after, kind, action, events } = transition;
    if (before === null || after === null) continue;
    for (const field of ['status', 'role', 'currentTerm', 'votedFor', 'log'] as const)
      if (before[field] !== after[field] && !shown.has(seq)) errors.push(`hidden change at ${at}: ${field}`);
    if (isRaft && isLeading(transition) && after.commitIndex > before.commitIndex)
      counted.commits -= after.commitIndex - firstCommittedIn(transition, facts) + 1;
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
