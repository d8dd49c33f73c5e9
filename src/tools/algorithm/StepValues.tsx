/** Shows what a step worked with: its message's fields and its server's variables. */
import type { ReactNode } from 'react';
import type { ListingStep } from '../../engine/listing/listing-step';
import { type Entry, entriesBetween, type RaftServer, type ServerId } from '../../engine/raft';
import { formatOperation } from '../../engine/sim/operation-text';
import { ALGORITHM_TEXTS, serverName, useTexts } from '../../i18n';
import { logCommandLabel } from '../../picture/logs/entry-labels';
import { lastMatchingIndex } from '../../picture/logs/log-lookup';
import { termColorClassName } from '../../picture/primitives/canvas-styles';

function Cell({ entry, state }: { readonly entry: Entry; readonly state?: 'deleted' | 'added' }) {
  const label = logCommandLabel(entry.command, useTexts().stage.verdicts.noop);
  const Tag = state === 'deleted' ? 'del' : state === 'added' ? 'ins' : 'span';
  return <Tag className={`focus__cell ${termColorClassName(entry.term)}`}>{label}</Tag>;
}

interface ValueProps {
  readonly name: string;
  /** Whether the step changed the value, or the highlighted line reads it. */
  readonly isMarked: boolean;
  readonly children: ReactNode;
}

const Value = ({ name, isMarked, children }: ValueProps) => (
  <div data-marked={isMarked}>
    <dt>{name}</dt>
    <dd>{children}</dd>
  </div>
);

/** The fields of a step's message, keyed by their names in the pseudocode. */
function fieldsOf({ transition: { flight } }: ListingStep, none: string): Record<string, ReactNode> {
  const m = flight?.packet;
  switch (m?.type) {
    case 'ClientRequest':
      return { command: formatOperation(m.command.operation) };
    case 'RequestVote':
      return { term: m.term, lastLogIndex: m.lastLogIndex, lastLogTerm: m.lastLogTerm };
    case 'RequestVoteResponse':
      return { term: m.term, voteGranted: String(m.voteGranted) };
    case 'AppendEntries': {
      const { term, prevLogIndex, prevLogTerm, leaderCommit } = m;
      const [first, ...more] = m.entries;
      const entries = first ? [<Cell key="first" entry={first} />, more.length > 0 && `+${more.length}`] : none;
      return { term, prevLogIndex, prevLogTerm, entries, leaderCommit };
    }
    case 'AppendEntriesResponse':
      return {
        term: m.term,
        success: String(m.success),
        ...(m.success ? { match: m.matchIndex } : { prevLogIndex: m.prevLogIndex }),
      };
    default:
      return {};
  }
}

/** @param code the text of the highlighted line */
export function MessageFields({ step, code }: { readonly step: ListingStep; readonly code: string }) {
  const fields = fieldsOf(step, useTexts(ALGORITHM_TEXTS).values.words.none);
  if (Object.keys(fields).length === 0) return null;
  const isRead = (name: string) => code.includes(`m.${name}`) || (name === 'entries' && /\be\b/.test(code));
  return (
    <div className="focus__message" translate="no">
      <b className="focus__letter">{'command' in fields ? 'c' : 'm'}</b>
      <dl>
        {Object.entries(fields).map(([name, value]) => (
          <Value key={name} name={name} isMarked={isRead(name)}>
            {value}
          </Value>
        ))}
      </dl>
    </div>
  );
}

type Reading = readonly [name: string, read: (server: RaftServer) => string];

/** The variable that matters most for what the server is doing in this step. */
function variableOfRole(
  { transition, before, after, lines }: ListingStep,
  nameOf: (id: ServerId | null) => string,
): Reading {
  const packet = transition.flight?.packet;
  const { role } = after.server;
  if (role === 'candidate' || (role === 'leader' && before.server.role === 'candidate')) {
    // If the pseudocode changed `votes` in this step, show its value instead of the engine's.
    const counted = lines.flatMap(({ changes }) => changes).findLast(({ name }) => name === 'votes')?.to;
    const votesOf = (server: RaftServer) => ((server === after.server && counted) || server.votesGranted) as ServerId[];
    return ['votes', (server) => (server.role === 'follower' ? '' : votesOf(server).map(nameOf).join(' '))];
  }
  if (role !== 'leader') return ['leaderId', ({ leader }) => nameOf(leader)];
  if (packet?.type !== 'AppendEntriesResponse')
    return ['matchIndex', ({ peers, matchIndex }) => peers.map((p) => matchIndex[p]).join(' ')];
  const list = packet.success ? 'matchIndex' : 'nextIndex';
  return [`${list}[${nameOf(packet.from)}]`, (server) => String(server[list][packet.from])];
}

/** Shows a server's variables and how the step changed them. They keep the same positions in every step. */
export function ServerVariables({ step }: { readonly step: ListingStep }) {
  const { words } = useTexts(ALGORITHM_TEXTS).values;
  const [old, now] = [step.before.server, step.after.server];
  const nameOf = (id: ServerId | null) => (id === null ? words.none : serverName(id));
  // A restart has no old values, because the crash wiped the server's memory.
  const isRestart = step.lines[0]?.id === 'restart';
  const variable = ([name, read]: Reading) => {
    const isChanged = !isRestart && read(old) !== read(now);
    return (
      <Value key={name} name={name} isMarked={isChanged}>
        {isChanged && name !== 'votes' && <small>{read(old)} → </small>}
        {read(now)}
      </Value>
    );
  };
  const readings: Reading[] = [
    ['role', ({ role }) => words[role]],
    ['currentTerm', ({ currentTerm }) => String(currentTerm)],
    ['votedFor', ({ votedFor }) => nameOf(votedFor)],
    ['commitIndex', ({ commitIndex }) => String(commitIndex)],
  ];
  return (
    <dl className="focus__variables" translate="no" aria-label={serverName(now.id)}>
      {readings.map(variable)}
      <LogValue old={isRestart ? now.log : old.log} now={now.log} />
      {variable(variableOfRole(step, nameOf))}
    </dl>
  );
}

const ENTRIES_SHOWN = 3;

/** The end of a log, with the first entries that were deleted and added. */
function LogValue({ old, now }: { readonly old: Entry; readonly now: Entry }) {
  const { emptyLog } = useTexts(ALGORITHM_TEXTS);
  const kept = old === now ? now.index : lastMatchingIndex(old, now);
  const deleted = entriesBetween(old, kept + 1, Math.min(old.index, kept + 1));
  const added = entriesBetween(now, kept + 1, Math.min(now.index, kept + ENTRIES_SHOWN - deleted.length));
  const first = Math.max(1, kept + 1 - (ENTRIES_SHOWN - deleted.length - added.length));
  const cells = (entries: readonly Entry[], state?: 'deleted' | 'added') =>
    entries.map((entry) => <Cell key={entry.index} entry={entry} state={state} />);
  return (
    <Value name="log" isMarked={deleted.length + added.length > 0}>
      {old.index + now.index === 0 && emptyLog}
      {first > 1 && '… '}
      {cells(entriesBetween(now, first, kept))}
      {cells(deleted, 'deleted')}
      {cells(added, 'added')}
      {kept + added.length < now.index && '…'}
    </Value>
  );
}
