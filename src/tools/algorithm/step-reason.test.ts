/**
 * Reads each reason as a reader would, and checks what it claims against the engine's servers and messages. The claims
 * use neither the listing nor the facts that the sentences are made from.
 */
import { expect, test } from 'vitest';
import { LINKABLE_RAFT_SCENARIOS } from '../../content/scenarios/linkable-scenarios';
import { LINE_SWITCHES } from '../../engine/listing/line-switches';
import { type ListingStep, listingStepsBetween } from '../../engine/listing/listing-step';
import { defaultRaftOptions, type Entry, type Message, type RuleSwitch } from '../../engine/raft';
import { compileScenario } from '../../engine/scenario-text';
import { type Run, SECOND } from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { ALGORITHM_TEXTS, EXPLANATION_TEXTS, LISTING_TEXTS } from '../../i18n';
import { chaosRun } from '../../lab/raft/chaos-runs';
import { IS_FULL_TEST, sampleUnlessFull, TEST_SEED } from '../../testing/seeded-sample';
import { litLineOf } from './step-reason';

type AllFields<Union> = (Union extends unknown ? (one: Omit<Union, 'type'>) => void : never) extends (
  all: infer All,
) => void
  ? All
  : never;

function termsOf(log: Entry): number[] {
  const terms = [0];
  for (let entry = log; entry.previous !== null; entry = entry.previous) terms[entry.index] = entry.term;
  return terms;
}

function look({ transition, before, after }: ListingStep) {
  const [old, now] = [before.server, after.server];
  const m = transition.flight?.packet as unknown as AllFields<Message>;
  const sent = transition.events.flatMap((event) => (event.type === 'send' ? [event.flight.packet] : []));
  const out = [...sent, ...after.outbox] as unknown as (AllFields<Message> & { type: string; leader: number | null })[];
  const reply = out.findLast(({ type }) => type.endsWith('Response'));
  const storing = (index: number) => 1 + now.peers.filter((p) => now.matchIndex[p] >= index).length;
  const [was, is] = [termsOf(old.log), termsOf(now.log)];
  return { old, now, m, out, reply, was, is, storing, size: now.peers.length + 1, disk: after.durable };
}

type Seen = ReturnType<typeof look>;

const same = (said: number[], ...real: unknown[]) => said.join() === real.join();
const isBehind = ({ m, old }: Seen) =>
  m.lastLogTerm < old.log.term || (m.lastLogTerm === old.log.term && m.lastLogIndex < old.log.index);
const changesNothing = ({ old, now }: Seen) =>
  (['role', 'currentTerm', 'votedFor', 'log', 'commitIndex'] as const).every((name) => old[name] === now[name]) &&
  now.peers.every((p) => old.matchIndex[p] === now.matchIndex[p] && old.nextIndex[p] === now.nextIndex[p]);
const ends = (n: number[]) => [n[0], n.at(-1)!];

/** Each pattern covers one or more sentences. `n` holds the numbers in the match, including those in server names. */
const CLAIMS: readonly (readonly [RegExp, (seen: Seen, n: number[], text: string) => boolean])[] = [
  [/^S. didn’t win before its timer ran out, /, ({ old }) => old.role === 'candidate'],
  [
    /The new leader begins its term with an empty “no-op” entry\./,
    ({ now }) => now.log.command.type === 'noop' && now.log.term === now.currentTerm,
  ],
  [/^S.’s election timer ran out, /, ({ old }) => old.role === 'follower'],
  [
    /so it starts term \d+, votes for itself, and asks the others for their votes\./,
    ({ old, now, out }, n) =>
      same(n, old.currentTerm + 1) && now.votedFor === now.id && out.some(({ type }) => type === 'RequestVote'),
  ],
  [
    /^S. was (a leader )?in term \d+ and saw term \d+ in a message from S.\. [^.]+\./,
    ({ old, now, m }, n, text) =>
      same(n, now.id, old.currentTerm, m.term, m.from) &&
      now.currentTerm === m.term &&
      now.role === 'follower' &&
      text.includes('a leader') === (old.role === 'leader'),
  ],
  [
    /^S.’s (request|reply) is from term \d+, but S. is already in term \d+\./,
    (seen, n) =>
      same(n, seen.m.from, seen.m.term, seen.now.id, seen.now.currentTerm) && n[1] < n[3] && changesNothing(seen),
  ],
  [/Requests from older terms are rejected\./, ({ reply }) => !reply?.voteGranted && !reply?.success],
  [
    /^This reply is from term \d+, and S. is in term \d+\. Without this line, S. acts on it anyway\./,
    (seen, n) => same(n, seen.m.term, seen.now.id, seen.old.currentTerm, seen.now.id) && n[0] < n[2],
  ],
  [
    /^S. already voted for (S.|itself) in term \d+\./,
    ({ old, m }, n) =>
      old.votedFor !== m.from && same(n, old.id, ...(old.votedFor === old.id ? [] : [old.votedFor]), m.term),
  ],
  [/Each server has one vote per term\./, ({ reply }) => reply?.voteGranted === false],
  [/Without this line, it votes for S. too\./, ({ reply, m }, n) => reply?.voteGranted === true && same(n, m.from)],
  [
    /^S. already has S.’s vote for term \d+ and asked again, so it gets the same answer\./,
    ({ old, m, reply }, n) => same(n, old.votedFor, old.id, m.term) && reply?.voteGranted === true,
  ],
  [
    /^S. (hasn’t voted|remembers no other vote) in term \d+, and S.’s log isn’t behind its own, so it votes for S.\./,
    (seen, n) =>
      same(n, seen.now.id, seen.m.term, seen.m.from, seen.now.votedFor) &&
      !isBehind(seen) &&
      (seen.old.currentTerm < seen.m.term || seen.old.votedFor === null),
  ],
  [
    /^S.’s log is empty, but S.’s isn’t\./,
    ({ m, old }, n) => same(n, m.from, old.id) && m.lastLogIndex === 0 && old.log.index > 0,
  ],
  [
    /^S.’s log ends in term \d+, but S.’s ends in term \d+\./,
    ({ m, old }, n) => same(n, m.from, m.lastLogTerm, old.id, old.log.term) && n[1] < n[3],
  ],
  [
    /^Both logs end in term \d+, but S.’s is shorter\./,
    ({ m, old }, n) =>
      same(n, m.lastLogTerm, m.from) && old.log.term === m.lastLogTerm && m.lastLogIndex < old.log.index,
  ],
  [
    /^S.’s log is shorter, but it ends in a later term\./,
    ({ m, old }, n) => same(n, m.from) && m.lastLogIndex < old.log.index && m.lastLogTerm > old.log.term,
  ],
  [
    /(S. might be missing a committed entry, so|The correct line would vote for S., but) S. votes no\./,
    (seen, n, text) =>
      same(n, seen.m.from, seen.now.id) &&
      seen.reply?.voteGranted === false &&
      isBehind(seen) === text.includes('missing'),
  ],
  [
    /The correct line would vote no, but S. votes for S.\./,
    (seen, n) => same(n, seen.now.id, seen.now.votedFor) && isBehind(seen),
  ],
  [/^S. voted no, so S. has no new vote to count\./, ({ m, now }, n) => same(n, m.from, now.id) && !m.voteGranted],
  [
    /^S. has (\w+ )?votes? (in term \d+, )?from [^.]+\. [^.]+\./,
    ({ now, size }, n, text) =>
      now.votesGranted.every((voter) => n.includes(voter)) &&
      n.length === now.votesGranted.length + 2 &&
      n.includes(now.currentTerm) &&
      text.includes('is a majority') === 2 * now.votesGranted.length > size,
  ],
  [
    /^S. is no longer a candidate in term \d+, so the reply from S. comes too late\./,
    ({ old, m }, n) => same(n, old.id, m.term, m.from) && (old.role !== 'candidate' || old.currentTerm !== m.term),
  ],
  [/^The reply from S. tells S. nothing new\./, (seen, n) => same(n, seen.m.from, seen.now.id) && changesNothing(seen)],
  [/^This message no longer matters, so S. ignores it\./, (seen) => changesNothing(seen)],
  [
    /^S. is the leader in term \d+\. It contacts every follower [^.]+\./,
    ({ now }, n) => same(n, now.id, now.currentTerm) && now.role === 'leader',
  ],
  [
    /^S. heard from S., the leader in term \d+\. [^.]+\./,
    ({ now, m }, n) => same(n, now.id, m.from, m.term) && now.role === 'follower',
  ],
  [/^S. was a candidate .*/, ({ old, now }) => old.role === 'candidate' && now.role === 'follower'],
  [
    /^Only the leader accepts commands, so S. (sends the client to S.|turns the client away)\./,
    ({ now }, n) => now.role !== 'leader' && same(n, now.id, ...(now.leader === null ? [] : [now.leader])),
  ],
  [/^Client \d sent \S+ /, ({ m }, n) => n[0] === m.from],
  [
    /to S., the leader, which appended it as entry \d+\. [^.]+\./,
    ({ old, now }, n) => same(n, now.id, old.log.index + 1) && now.log.index === n[1] && now.role === 'leader',
  ],
  [
    /^Client \d resends .* so it isn’t appended twice\./,
    ({ old, now }) => old.log === now.log && now.commitIndex < now.log.index,
  ],
  [
    /^S. assumes S. has entry \d+, but S.’s log (ends at entry \d+|is empty)\./,
    ({ m, old }, n) =>
      same(n, m.from, old.id, m.prevLogIndex, old.id, ...(old.log.index ? [old.log.index] : [])) &&
      old.log.index < m.prevLogIndex,
  ],
  [
    /^S.’s entry \d+ is from term \d+, but S.’s is from term \d+\./,
    ({ m, old, was }, n) =>
      same(n, m.from, m.prevLogIndex, m.prevLogTerm, old.id, was[m.prevLogIndex]) && n[2] !== n[4],
  ],
  [
    /A follower accepts new entries only if the previous entry matches\./,
    ({ reply, old, now }) => reply?.success === false && old.log === now.log,
  ],
  [
    /^S.’s entry \d+ is from term \d+, but the leader’s is from term \d+\. [^.]+\./,
    ({ m, was, is, reply }, [, index, own, theirs], text) =>
      was[index] === own &&
      own !== theirs &&
      m.entries.some((entry) => entry.index === index && entry.term === theirs) &&
      reply?.success === true &&
      is[index] === (text.includes('keeps its own') ? own : theirs),
  ],
  [
    /^S. already has these entries, so it keeps them\./,
    ({ m, was, old, now }, n) =>
      same(n, now.id) && old.log === now.log && m.entries.every(({ index, term }) => was[index] === term),
  ],
  [/^There’s no earlier entry to check, /, ({ m }) => m.prevLogIndex === 0],
  [
    /^Entry \d+ passed the consistency check, /,
    ({ m, was }, n) => same(n, m.prevLogIndex) && was[n[0]] === m.prevLogTerm,
  ],
  [
    /appends entr(y \d+|ies \d+ (to|and) \d+) and acknowledges (it|them)\./,
    ({ old, now, reply }, n) => same(ends(n), old.log.index + 1, now.log.index) && reply?.matchIndex === now.log.index,
  ],
  [
    /^The leader says that it has committed entr(y \d+|ies \d+ (to|and) \d+), /,
    ({ old, now, m }, n) => same(ends(n), old.commitIndex + 1, now.commitIndex) && m.leaderCommit >= now.commitIndex,
  ],
  [/so S. commits and applies (it|them) too\./, ({ now }) => now.lastApplied === now.commitIndex],
  [/^so S. $/, ({ now }, n) => same(n, now.id)],
  [
    /^This request checked S.’s log only through entry \d+, but S. commits through entry \d+\./,
    ({ m, now }, n) => same(n, now.id, m.prevLogIndex + m.entries.length, now.id, now.commitIndex) && n[1] < n[3],
  ],
  [
    /^S.’s log doesn’t match at entry \d+, so S. lowers its nextIndex for S. to \d+\./,
    ({ m, now }, n) => same(n, m.from, m.prevLogIndex, now.id, m.from, now.nextIndex[m.from]) && !m.success,
  ],
  [
    /^S. has acknowledged everything through entry \d+, so S. advances that follower’s matchIndex to \d+\./,
    ({ m, now }, n) => same(n, m.from, m.matchIndex, now.id, now.matchIndex[m.from]),
  ],
  [
    /^As far as S. knows, only \d of \d servers store entry \d+\. That’s not a majority, so it can’t commit yet\./,
    ({ now, storing, size }, n) =>
      same(n, now.id, storing(n[3]), size, n[3]) && 2 * n[1] <= size && now.commitIndex < n[3],
  ],
  [
    /^\d of \d servers have acknowledged entry \d+, and it’s from S.’s current term, so S. commits it( and everything before it)?\./,
    ({ old, now, is, storing, size }, n) =>
      same(n, storing(n[2]), size, now.commitIndex, now.id, now.id) &&
      2 * n[0] > size &&
      is[n[2]] === now.currentTerm &&
      old.commitIndex < n[2],
  ],
  [
    /^A majority has stored entry \d+, but it’s from term \d+, and S. is in term \d+\. [^.]+\./,
    ({ now, is, storing, size }, n) =>
      same(n, n[0], is[n[0]], now.id, now.currentTerm) &&
      n[1] < n[3] &&
      2 * storing(n[0]) > size &&
      now.commitIndex < n[0],
  ],
  [
    /^Entry \d+ is from term \d+, and S. is in term \d+\. The correct line would wait, but S. commits it\./,
    ({ now, is }, n) => same(n, now.commitIndex, is[n[0]], now.id, now.currentTerm, now.id) && n[1] < n[3],
  ],
  [
    /^S. is back with what was on its disk: term \d+, [^.]+\. [^.]+\./,
    ({ now, disk }, n) =>
      same(
        n,
        now.id,
        disk.currentTerm,
        ...([null, now.id].includes(disk.votedFor) ? [] : [disk.votedFor]),
        ...(disk.log.index ? [disk.log.index] : []),
      ) && now.role === 'follower',
  ],
  [
    /^S. doesn’t write all three to disk, [^.]+\./,
    ({ now }) => now.options.off.some((rule) => rule.startsWith('noPersist')),
  ],
  [
    /^S. doesn’t wait for its disk\. A crash now would lose something that its messages promise\./,
    ({ now, disk, out }) =>
      out.length > 0 &&
      (disk.log !== now.log || disk.currentTerm !== now.currentTerm || disk.votedFor !== now.votedFor),
  ],
];

/** What's left of a reason after taking out every claim that's true. */
function unproven(reason: string, step: ListingStep): string {
  const seen = look(step);
  let rest = reason.replaceAll('\u00a0', ' ');
  for (const [pattern, isTrue] of CLAIMS) {
    const [text] = rest.match(pattern) ?? [];
    if (text !== undefined && isTrue(seen, (text.match(/\d+/g) ?? []).map(Number), text)) rest = rest.replace(text, '');
  }
  return rest.trim();
}

const textsIn = async (language: string) => ({
  words: await ALGORITHM_TEXTS.load(language),
  listing: await LISTING_TEXTS.load(language),
  explanations: await EXPLANATION_TEXTS.load(language),
});
const [english, chinese] = await Promise.all([textsIn('en'), textsIn('zh-CN')]);

function reasonsIn(run: Run, until: number, texts = english) {
  const trace = createTrace(run);
  return listingStepsBetween(trace, 0, until).flatMap((step) => {
    const lit = litLineOf(trace as Trace, step, texts);
    return lit === null ? [] : { step, ...lit };
  });
}

const falseIn = (run: Run, until: number) =>
  reasonsIn(run, until).flatMap(({ step, reason }) =>
    unproven(reason, step) ? `${step.transition.at}: ${reason}` : [],
  );

const LENGTH = (IS_FULL_TEST ? 8 : 3) * SECOND;
const chaos = (seed: number, off: RuleSwitch[] = []) =>
  chaosRun(seed, 3 + (seed % 3), LENGTH, { ...defaultRaftOptions(), off }, seed % 2 === 1);
const SWITCHES = Object.values(LINE_SWITCHES).flat();

test.each(Array.from({ length: IS_FULL_TEST ? 12 : 2 }, (_, i) => TEST_SEED + i))(
  'every reason is true with seed %i',
  (seed) => {
    expect(falseIn(chaos(seed), LENGTH)).toEqual([]);
  },
);

test.each(sampleUnlessFull(SWITCHES, 2))('every reason is true in a messy run with %s', (rule) => {
  expect(falseIn(chaos(TEST_SEED, [rule]), LENGTH)).toEqual([]);
});

test.each(SWITCHES)('the run that breaks with %s blames that line, and truthfully', (rule) => {
  const { run, until } = LINKABLE_RAFT_SCENARIOS.find(({ id }) => id === `break-${rule}`)!;
  const blamed = reasonsIn(run, until).flatMap(({ id, isFault }) => (isFault ? LINE_SWITCHES[id] : []));
  expect(blamed).toContain(rule);
  expect(falseIn(run, until)).toEqual([]);
});

test('a server whose disk was wiped isn’t said not to have voted', () => {
  const scenario = compileScenario(
    'S1: -\nS2: -\nS3: -\npartition S1 S2 | S3\nS1 times out\nwipe S2\npartition S1 | S2 S3\nS3 times out',
  );
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error));
  const votes = reasonsIn(scenario.value.run, 2 * SECOND).filter(({ id }) => id === 'grantVote');
  expect(votes.map(({ reason }) => reason.replaceAll('\u00a0', ' ').split(',')[0])).toEqual([
    'S2 hasn’t voted in term 1',
    'S2 remembers no other vote in term 1',
  ]);
});

test('a reason for another server, term, or entry is caught', () => {
  const reasons = reasonsIn(chaos(1), SECOND).filter(({ id }) => !['retriedCommand', 'save'].includes(id));
  const altered = (reason: string) => reason.replace(/\d+/g, (number) => String(Number(number) + 1));
  expect(reasons.length).toBeGreaterThan(50);
  expect(reasons.filter(({ step, reason }) => !unproven(altered(reason), step)).map(({ reason }) => reason)).toEqual(
    [],
  );
});

test('a Chinese reason names the same servers', () => {
  const serversIn = (texts: typeof english) =>
    reasonsIn(chaos(TEST_SEED), SECOND, texts).map(({ reason }) => [...new Set(reason.match(/S\d/g))].sort().join());
  expect(serversIn(chinese)).toEqual(serversIn(english));
});
