/**
 * Matches a program's log lines against patterns. In a pattern, `…` matches any text, `{a|b}` matches one of several
 * alternatives, and `^` matches the start of the text. These placeholders capture values, where the "writer" is the
 * server that logged the line:
 *
 * - `$me`: the writer's ID. `$self` matches the same ID again.
 * - `$other`: the other server that the line is about. `$others` is a list of them, and each gets its own fact.
 * - `$peer`: another server that the line only mentions.
 * - `$leader`: the server that the writer believes is the leader. `$lost` is the leader that it had until now.
 * - `$members`: the IDs of all members. `$voters` is the same, for hexadecimal IDs that are logged in decimal.
 * - `$learners`: the IDs of non-voting members. `$decimalLearners` is its counterpart in decimal.
 * - `$term`: the term. `$former` is the writer's previous term.
 * - `$vote`: the server that the writer has voted for.
 * - `$index`, `$logterm`: the last entry in the writer's log. `$commit` is its commit index.
 * - `$theirIndex`, `$theirTerm`: the last entry in a candidate's log.
 * - `$took`: a duration.
 * - `$id`: an ID or number that's ignored.
 */

import {
  type LogFactCollector,
  type LogFactKind,
  type LoggingProgram,
  NOTICE_KINDS,
  type NoticeKind,
  TROUBLE_KINDS,
  type TroubleKind,
  type VoteRefusalReason,
} from '../parse/log-facts';
import { parseGoDuration, parseNetworkError } from '../parse/parse-line-fields';

/** What a line pattern yields: a fact, a kind of trouble, a notice, or just the names of servers. */
export type LinePatternMeaning = LogFactKind | TroubleKind | NoticeKind | 'names';

type Row = readonly [
  says: LinePatternMeaning | readonly [LinePatternMeaning, VoteRefusalReason],
  ...patterns: string[],
];

/** What a format knows about a line before matching it, such as its writer and its Raft group. */
interface Context {
  /** The text to match instead of the whole line. */
  readonly text?: string;
  /** The Raft group, for programs that run several. */
  readonly group?: string | null;
  readonly me?: string | null;
  readonly other?: string;
  readonly term?: string | null;
  readonly reason?: VoteRefusalReason;
  /** Converts a server ID in the line to one that identifies the server throughout the file. */
  id?(id: string): string;
}

export interface ServerLogFormat {
  readonly program: LoggingProgram;
  readonly sentences: readonly CompiledPattern[];
  /**
   * More substrings that pass the prefilter, for lines that the patterns' own signs would miss, such as those that only
   * `context` reads.
   */
  readonly signs?: readonly string[];
  /** Whether to skip a line because it's too frequent and unimportant to parse. */
  ignores?(raw: string): boolean;
  /** Normalizes a line in another notation to the one that the patterns expect. */
  rewrite?(line: string): string;
  /**
   * Extracts a line's context, and may also record facts. Returns null to skip the patterns, as for a line from another
   * program.
   */
  context?(text: string, evidence: LogFactCollector): Context | null;
}

interface CompiledPattern {
  readonly says: LinePatternMeaning;
  readonly reason: VoteRefusalReason | null;
  /** A literal substring of every matching line, as a fast prefilter. */
  readonly sign: string;
  readonly pattern: RegExp;
}

/** Escapes text for a regular expression, so that a field matches as name=value, name="value", or "name":"value". */
const escaped = (text: string): string =>
  text.replace(/[.*+?^${}()|[\]\\/]/g, String.raw`\$&`).replace(/=/g, '(?:=|": ?)"?');

/**
 * Skips to the first match of a piece without ever backtracking to a later one, which could take minutes on a long
 * line.
 */
const firstMatchOf = (source: string, i: number): string =>
  String.raw`(?=(?<piece${i}>${i === 0 ? '[^]' : '.'}*?${source}))\k<piece${i}>`;

/** Only this much of a line is searched. Messages about Raft are far shorter. */
const MAX_SENTENCE_CHARS = 20_000;

/** @param id a regular expression that matches the program's server IDs */
export function compileLinePatterns(id: string, table: readonly Row[]): CompiledPattern[] {
  const slots: Readonly<Record<string, string>> = {
    $me: String.raw`(?<![\w.-])(?<me>${id})`,
    $self: String.raw`\k<me>`,
    $other: `(?<other>${id})`,
    $peer: `(?<peer>${id})`,
    $others: String.raw`(?<others>[^\]]*)`,
    $leader: `(?<leader>${id})`,
    $lost: `(?<lost>${id})`,
    $vote: `(?<vote>${id})`,
    $id: id,
    $former: String.raw`(?<former>\d+)`,
    $theirIndex: String.raw`(?<theirIndex>\d+)`,
    $theirTerm: String.raw`(?<theirTerm>\d+)`,
    $members: String.raw`(?<members>[^\])}]*)`,
    $voters: String.raw`(?<voters>[^)]*(?:\)&&\([^)]*)?)`,
    $learners: '(?<learners>[^}]*)',
    $decimalLearners: '(?<decimalLearners>[^)]*)',
    $term: String.raw`(?<term>\d+)`,
    $index: String.raw`(?<index>\d+)`,
    $commit: String.raw`(?<commit>\d+)`,
    $logterm: String.raw`(?<logterm>\d+)`,
    $took: String.raw`(?<took>\d[\d.]* ?[a-zµ]+(?:[\d.]+[a-zµ]+)*)`,
  };
  const partOf = (part: string): string =>
    slots[part] ??
    (/^\{.*\|/.test(part) ? `(?:${part.slice(1, -1).split('|').map(escaped).join('|')})` : escaped(part));
  return table.flatMap(([meaning, ...patterns]) =>
    patterns.map((pattern) => {
      const [says, reason] = typeof meaning === 'string' ? [meaning, null] : meaning;
      const pieces = pattern.split('…').map((piece) => piece.split(/(\$\w+|\{[^{}]*\|[^{}]*\})/));
      const literals = pieces.flatMap((parts) => parts.filter((_, i) => i % 2 === 0)).flatMap((one) => one.split('='));
      const sources = pieces.map((parts) => parts.map(partOf).join('').replace(/^\\\^/, '^'));
      return {
        says,
        reason,
        sign: literals.reduce((longest, one) => (one.length > longest.length ? one : longest)).replace(/^[\^ ]+/, ''),
        pattern: new RegExp(sources.length === 1 ? sources[0] : `^${sources.map(firstMatchOf).join('')}`),
      };
    }),
  );
}

/** Collects the facts in a line. Returns the meaning of the pattern that matched, or null if none did. */
export function parseLogLine(
  { program, sentences, signs, rewrite, context: open }: ServerLogFormat,
  raw: string,
  evidence: LogFactCollector,
): LinePatternMeaning | null {
  const start = raw.slice(0, MAX_SENTENCE_CHARS);
  const line = rewrite?.(start) ?? start;
  let context: Context | null = null;
  for (const sentence of sentences) {
    if (!line.includes(sentence.sign)) continue;
    if (context === null) {
      evidence.program = program;
      context = open === undefined ? {} : open(line, evidence);
      if (context === null) return null;
    }
    const found = sentence.pattern.exec(context.text ?? line);
    if (found === null) continue;
    if (isNotice(sentence.says)) recordNotice(sentence.says, line, found.groups ?? {}, context, evidence);
    else recordFacts(sentence.says, sentence.reason, found.groups ?? {}, context, evidence);
    return sentence.says;
  }
  if (context === null && signs?.some((sign) => line.includes(sign))) {
    evidence.program = program;
    open?.(line, evidence);
  }
  return null;
}

/** The values captured by a pattern's placeholders. */
type Slots = Partial<Record<string, string>>;

function recordNotice(
  kind: NoticeKind,
  line: string,
  slots: Slots,
  context: Context,
  evidence: LogFactCollector,
): void {
  const { group = null, id = (one: string) => one } = context;
  const { me = context.me, other, term } = slots;
  if (me) evidence.isMe(id(me), group);
  const fields = { group, server: me ? id(me) : null, other, term: term ? Number(term) : null };
  evidence.notice(kind, fields, parseNetworkError(line));
}

function recordFacts(
  says: Exclude<LinePatternMeaning, NoticeKind>,
  reason: VoteRefusalReason | null,
  slots: Slots,
  context: Context,
  evidence: LogFactCollector,
): void {
  const { group = null, id = (one: string) => one } = context;
  const { me = context.me, term = context.term, other: named = context.other, peer, leader, index, logterm } = slots;
  const others = (slots.others?.match(/\w+/g) ?? [named]).map((one) => (one === '0' || one === me ? undefined : one));
  const members = slots.members?.match(/[\w@.:-]+/g) ?? hexadecimalsOf(slots.voters);
  if (me) evidence.isMe(id(me), group);
  if (peer) evidence.isOther(id(peer));
  // A server that's starting up logs old removals again, so the removed server may have left long ago.
  const present = says === 'removed' ? [me] : [me, ...others, peer, leader, slots.lost, ...members];
  for (const one of present) if (one) evidence.isMember(id(one), group);
  const server = me ? id(me) : null;
  if (leader) evidence.tell('leads', { server, other: id(leader), group });
  for (const one of slots.learners?.match(/\d+/g) ?? hexadecimalsOf(slots.decimalLearners))
    evidence.tell('learner', { server, other: id(one), group });
  if (slots.lost)
    evidence.tell('lostLeader', {
      server,
      other: slots.lost === me ? null : id(slots.lost),
      term: Number(term),
      group,
    });
  for (const other of others) {
    const fields = {
      server,
      other: other ? id(other) : null,
      term: term ? Number(term) : null,
      formerTerm: slots.former ? Number(slots.former) : null,
      reason: reason ?? context.reason ?? reasonIn(slots),
      group,
      last:
        index && logterm ? { index: Number(index), term: Number(logterm), commit: Number(slots.commit ?? 0) } : null,
    };
    if (isTrouble(says)) evidence.trouble(says, parseGoDuration(slots.took ?? null), fields);
    // If a server logs its own ID as the leader's, that shows that it's the leader, not that it has just won.
    else if (says !== 'names') evidence.tell(says === 'heard' && named === me ? 'leads' : says, fields);
    else if (fields.other !== null) evidence.isOther(fields.other);
  }
}

const hexadecimalsOf = (decimals = ''): string[] =>
  decimals.match(/\d+/g)?.map((one) => BigInt(one).toString(16)) ?? [];

/** Infers why a vote was denied from both logs' last entries and the earlier vote, for libraries that log no reason. */
function reasonIn({ index, logterm, theirIndex, theirTerm, vote, other }: Slots): VoteRefusalReason | null {
  if (theirTerm === undefined) return null;
  const lead = Number(logterm) - Number(theirTerm) || Number(index) - Number(theirIndex);
  if (lead > 0) return 'logBehind';
  return vote !== undefined && vote !== '0' && vote !== other ? 'votedOther' : null;
}

export const isNotice = (says: LinePatternMeaning | null): says is NoticeKind =>
  NOTICE_KINDS.some((kind) => kind === says);
const isTrouble = (says: LinePatternMeaning): says is TroubleKind => TROUBLE_KINDS.some((kind) => kind === says);
