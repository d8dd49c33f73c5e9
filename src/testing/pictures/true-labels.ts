/** What each English label on a sequence diagram's arrows claims. A label that isn't listed here is false. */
import { entryAt, type Log, type Operation } from '../../engine/cluster-model';
import type { Flight, Transition } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';

/** Each claim is a pattern for a whole text, and a test of the groups that it captures. */
export type Claims = readonly (readonly [RegExp, (...groups: string[]) => unknown])[];

export const holds = (claims: Claims, text: string): boolean =>
  claims.some(([pattern, test]) => {
    const found = new RegExp(`^(?:${pattern.source})$`).exec(text.replaceAll('\u00a0', ' '));
    return found !== null && Boolean(test(...found.slice(1)));
  });

export const numbersIn = (text: string) => (text.match(/\d+/g) ?? []).map(Number);

export const wordsFor = (operation: Operation) => formatOperation(operation) || 'write';

/** Whether the text names exactly these entries of the log. */
export function namesEntries(text: string, log: Log, from: number, to: number): boolean {
  const names = Array.from({ length: to - from + 1 }, (_, i) => {
    const { command } = entryAt(log, from + i) ?? {};
    if (command?.type === 'client') return `#${from + i} ${formatOperation(command.operation)}`.trim();
    if (command?.type !== 'configuration')
      return `#${from + i} ${command?.type === 'opaque' ? command.text : 'no-op'}`.trim();
    const { voters, next } = command.configuration;
    return `#${from + i} configuration ${[voters, ...(next ? [next] : [])].map((ids) => `{S${ids.join(' S')}}`).join(' + ')}`;
  });
  return text === `#${from}–${to}` || text === names.join(', ');
}

/** The transitions of a run, and the messages that they sent. */
export interface RunFacts {
  readonly transitions: readonly Transition[];
  readonly launched: readonly Flight[];
  readonly start: readonly { readonly log: Log; readonly commitIndex: number }[];
  /** How many entries a built-in scenario's voters all start with, which were committed before it began. */
  readonly shared: number;
}

/** The value of a key after the longest prefix of a log that any server had applied before a time. */
function appliedValue({ transitions, start }: RunFacts, key: string, time: number) {
  const states = [...start, ...transitions.flatMap(({ at, after }) => (at < time && after) || [])];
  const { log, commitIndex } = states.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  let entry = entryAt(log, commitIndex);
  const writes = ({ command }: Log) =>
    command.type === 'client' && command.operation.key === key && !['get', 'read'].includes(command.operation.type);
  while (entry !== null && !writes(entry)) entry = entry.previous;
  const operation = entry?.command.type === 'client' ? entry.command.operation : null;
  return { index: commitIndex, value: operation?.type === 'put' ? operation.value : undefined };
}

function isTrueClientLabel(label: string, { packet, sentAt }: Flight, facts: RunFacts, isRaft: boolean): boolean {
  if (packet.type !== 'ClientRequest' && packet.type !== 'ClientResponse') return false;
  const [client, serial] =
    packet.type === 'ClientRequest' ? [packet.from, packet.command.serial] : [packet.to, packet.serial];
  const first = facts.launched.find(
    ({ packet: one }) => one.type === 'ClientRequest' && one.from === client && one.command.serial === serial,
  );
  if (first?.packet.type !== 'ClientRequest') return false;
  const { operation } = first.packet.command;
  const says = (text: string, ...remarks: string[]) => {
    const all = [...(client === 1 ? [] : [`client ${client}`]), ...remarks];
    return label.replaceAll('\u00a0', ' ') === (all.length === 0 ? text : `${text} (${all.join(', ')})`);
  };
  if (packet.type === 'ClientRequest') return says(wordsFor(operation), ...(first.sentAt < sentAt ? ['retry'] : []));
  const { answer } = packet;
  if (answer.type === 'redirect') return says(answer.leader ? `try S${answer.leader}` : 'try another server');
  const result = `${operation.key} = ${answer.value ?? '∅'}`;
  if (answer.ok && operation.type === 'get') return says(result);
  if (answer.ok && operation.type === 'read') {
    const { index, value } = isRaft ? appliedValue(facts, operation.key, first.sentAt) : { index: 0, value: undefined };
    const isStale = index > answer.index && value !== undefined && value !== answer.value;
    return says(result, ...(isStale ? [`stale: ${operation.key} is already ${value}`] : []));
  }
  const outcome = [answer.ok ? 'ok' : 'failed', formatOperation(operation)].filter(Boolean).join(': ');
  return says(['inc', 'append'].includes(operation.type) && answer.value !== null ? `${outcome}, ${result}` : outcome);
}

function replyClaims(packet: Flight['packet'], facts: RunFacts): Claims {
  if (!('re' in packet)) return [];
  const request = facts.launched.find((one) => one.packet.id === packet.re)?.packet;
  const isYes = 'success' in packet ? packet.success : !('voteGranted' in packet) || packet.voteGranted;
  const sent = facts.launched.find((one) => one.packet.id === packet.id)?.cause ?? 0;
  const { before, after, recorded } =
    facts.transitions.findLast(
      ({ seq, kind, flight }) => seq <= sent && kind === 'deliver' && flight?.packet.id === packet.re,
    ) ?? {};
  if (!request || !('term' in request) || !before || !after) return [];
  const { log } = before;
  const isVote = 'lastLogTerm' in request;
  const isAppend = request.type === 'AppendEntries';
  const isBehind = isVote && (request.lastLogTerm < log.term || request.lastLogIndex < log.index);
  const earlierVote =
    before.currentTerm === after.currentTerm && before.votedFor !== packet.to ? before.votedFor : null;
  if (packet.type === 'ReadIndexResponse') return [[/read index (\d+)/, (index) => +index === packet.readIndex]];
  if (isYes)
    return [
      [/yes/, () => isVote && (recorded || request.type === 'PreVote' || earlierVote === null)],
      [/yes \(already voted for S(\d)\)/, (id) => request.type === 'RequestVote' && earlierVote === +id],
      [/ok/, () => request.type === 'InstallSnapshot' || (isAppend && request.entries.length === 0)],
      [/ok #(\d+)/, (index) => isAppend && request.entries.at(-1)?.index === +index],
    ];
  const wasOverruled = facts.transitions.some(({ action }) => action?.type === 'decide');
  return [
    [/no/, () => recorded || wasOverruled],
    [/no: voted for S(\d)/, (id) => isVote && earlierVote === +id],
    [/no: my term is (\d+), yours is (\d+)/, (a, b) => +a === before.currentTerm && +b === request.term && +a > +b],
    [
      /no: my log ends in term (\d+), yours in term (\d+)/,
      (a, b) => isVote && +a === log.term && +b === request.lastLogTerm && +a > +b,
    ],
    [
      /no: my log ends at #(\d+), yours (?:at #(\d+)|is empty)/,
      (a, b = '0') => isVote && +a === log.index && +b === request.lastLogIndex && +a > +b,
    ],
    [/no: I’m the leader/, () => request.type === 'PreVote' && before.role === 'leader'],
    [
      /no: there may still be a leader/,
      () => request.type === 'PreVote' && (!isBehind || request.lastLogTerm > log.term),
    ],
    [/no: I don’t have #(\d+)/, (index) => isAppend && request.prevLogIndex === +index && log.index < +index],
    [
      /no: my #(\d+) is from term (\d+), not (\d+)/,
      (index, a, b) =>
        isAppend &&
        request.prevLogIndex === +index &&
        entryAt(log, +index)?.term === +a &&
        request.prevLogTerm === +b &&
        a !== b,
    ],
  ];
}

export function isTrueLabel(text: string, flight: Flight, facts: RunFacts, isRaft: boolean): boolean {
  const { packet, key } = flight;
  const isCopy = facts.launched.find((one) => one.packet.id === packet.id)?.key !== key;
  if (isCopy !== text.endsWith(' (duplicate)')) return false;
  // A delayed message never arrives without having waited.
  const fate = facts.transitions.find(({ flight: one }) => one?.key === key);
  if (text.includes(' (delayed)') && fate?.kind === 'deliver') return false;
  const [, label, check, index = '0', term = '0'] =
    /^(.*?)(, after #(\d+) \(term (\d+)\)|, from the start of the log)?(?: \(delayed\))?(?: \(duplicate\))?$/s.exec(
      text,
    ) ?? [];
  if (check && !(packet.type === 'AppendEntries' && packet.prevLogIndex === +index && packet.prevLogTerm === +term))
    return false;
  if (packet.type === 'ClientRequest' || packet.type === 'ClientResponse')
    return isTrueClientLabel(label, facts.launched.find((one) => one.packet.id === packet.id)!, facts, isRaft);
  if (!isRaft) return /^(?:heartbeat|yes|no)$/.test(label) || label.split(/[ :]/)[0] === packet.type;
  const last = packet.type === 'AppendEntries' ? packet.entries.at(-1) : undefined;
  return holds(
    [
      [/RequestVote, term (\d+)/, (term) => packet.type === 'RequestVote' && packet.term === +term],
      [/PreVote, term (\d+)/, (term) => packet.type === 'PreVote' && packet.nextTerm === +term],
      [/heartbeat/, () => packet.type === 'AppendEntries' && !last],
      [
        /AppendEntries (.+)/,
        (named) => last && 'prevLogIndex' in packet && namesEntries(named, last, packet.prevLogIndex + 1, last.index),
      ],
      [/InstallSnapshot #(\d+)/, (index) => packet.type === 'InstallSnapshot' && packet.lastIncludedIndex === +index],
      [/(TimeoutNow|ReadIndex)/, (type) => packet.type === type],
      ...replyClaims(packet, facts),
    ],
    label,
  );
}
