/** The values to show beside each line that ran. */
import type { ExecutedLine, VariableChange } from '../../engine/listing/interpreter';
import type { ListingStep } from '../../engine/listing/listing-step';
import { logRange } from '../../engine/listing/vocabulary';
import { entriesBetween, type Log, type ServerId } from '../../engine/raft';
import { formatOperation } from '../../engine/sim/operation-text';
import { type AlgorithmTexts, serverName } from '../../i18n';

type Words = AlgorithmTexts['values'];

export interface LineValues {
  /** What the line checked, such as "1 ≠ 2, true". */
  readonly read: string;
  /** What the line changed, such as "commitIndex 1 → 3". */
  readonly did: readonly string[];
  /** False if the line only found that its condition was false. */
  readonly tookEffect: boolean;
}

/** The values to show for a line, or null if it didn't run. In a loop, prefers iterations where its condition held. */
export function lineValues({ lines, transition }: ListingStep, id: string, words: Words): LineValues | null {
  const all = lines.filter((line) => line.id === id);
  if (all.length === 0) return null;
  const effective = all.filter(({ check }) => check?.holds !== false);
  const visits = effective.length > 0 ? effective : all;
  const translate = (text: string) =>
    text.replace(/\b[a-z]+\b/g, (word) => words.words[word as keyof Words['words']] ?? word);
  const packet = transition.flight?.packet;
  const read = () => {
    if (id === 'anyMessage' && packet) return words.from(serverName(packet.from));
    const values = translate(brief(visits.map(({ check, inputs }) => check?.values ?? inputs ?? '')));
    const { check } = visits[0];
    if (check === null) return values;
    return values === '' ? words[`${check.holds}`] : words.check(values, words[`${check.holds}`]);
  };
  const changes = netChanges(visits).flatMap((change) =>
    change.name === 'log'
      ? logChange(change.from as Log, change.to as Log, words)
      : variableChange(change).map(translate),
  );
  return {
    read: id === 'command' && packet?.type === 'ClientRequest' ? formatOperation(packet.command.operation) : read(),
    did: [...changes, ...requestsSent(visits, words)],
    tookEffect: effective.length > 0,
  };
}

/** The distinct values, or only the first and the last if there are many. */
function brief(values: readonly string[]): string {
  const distinct = [...new Set(values)];
  return distinct.length > 2 ? `${distinct[0]} … ${distinct.at(-1)}` : distinct.join('; ');
}

function netChanges(visits: readonly ExecutedLine[]): VariableChange[] {
  const net = new Map<string, VariableChange>();
  for (const change of visits.flatMap(({ changes }) => changes))
    net.set(change.name, { ...(net.get(change.name) ?? change), to: change.to });
  return [...net.values()];
}

function requestsSent(visits: readonly ExecutedLine[], words: Words): string[] {
  const receivers = visits
    .flatMap(({ effects }) => effects)
    .flatMap((effect) =>
      effect.type === 'send' && !effect.fields.type?.endsWith('Response') ? serverName(effect.to) : [],
    );
  return receivers.length === 0 ? [] : [words.to(receivers.join(' '))];
}

/** With more entries than this, show only their indexes and omit their commands. */
const COMMANDS_SHOWN = 2;

function logChange(from: Log | undefined, to: Log, words: Words): string {
  if (from === undefined) return `lastLogIndex = ${to.index}`;
  const isDeletion = to.index < from.index;
  const [short, long] = isDeletion ? [to, from] : [from, to];
  const entries = entriesBetween(long, short.index + 1, long.index);
  const commands = entries.map(({ command }) => (command.type === 'client' ? formatOperation(command.operation) : ''));
  const named = commands.length <= COMMANDS_SHOWN && !commands.includes('') ? ` (${commands.join(', ')})` : '';
  return words[isDeletion ? 'deleted' : 'appended'](logRange(short.index + 1, long.index) + named);
}

function variableChange({ name, from, to }: VariableChange): string[] {
  if (name === 'votes') return [`{${(to as ServerId[]).map(serverName).join(', ')}}`];
  if (Array.isArray(to)) {
    const old = from as readonly number[];
    const peers = to.flatMap((value, p) => (value === old[p] ? [] : p));
    if (peers.length > 1) return [`${name}[p] = ${brief(peers.map((p) => String(to[p])))}`];
    return peers.map((p) => assignment(`${name}[${serverName(p)}]`, old[p], to[p]));
  }
  if (name !== 'votedFor' && name !== 'leaderId') return [assignment(name, from, to)];
  const server = (id: unknown) => (id === null ? 'none' : id && serverName(id as ServerId));
  return [assignment(name, server(from), server(to))];
}

const assignment = (name: string, from: unknown, to: unknown): string =>
  from === undefined ? `${name} = ${to}` : `${name} ${from} → ${to}`;
