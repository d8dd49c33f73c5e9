/**
 * Phones that answer by themselves, to rehearse a class and to see how many a computer can serve. They connect and vote
 * with the same code as real phones.
 */
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { type PhoneDisplayState, pollRoundKey, type ServerToLecturerMessage } from '../presenting/sync/class-messages';
import { deliverVote } from '../presenting/sync/deliver-vote';
import { subscribeToState } from '../presenting/sync/long-polling';
import type { ClassSecrets } from './event-log';

/** The longest that a simulated student takes to answer, in milliseconds. */
const THINKING_TIME_MS = 5000;

/** Phones join one after another, or opening all their connections would keep this process too busy to serve them. */
const JOIN_INTERVAL_MS = 5;

/**
 * How many phones share one connection for their votes. Real phones do their own TLS handshakes, but here a burst of
 * votes would make this process do them all, and the report would measure that instead of the network.
 */
const PHONES_PER_VOTE_IN_FLIGHT = 20;

const CHECK_TIMEOUT_MS = 10_000;
const CHECK_AGAIN_MS = 2000;

interface Rehearsal extends ClassSecrets {
  /** The site's URL as students get it, with a final slash. */
  readonly site: string;
  readonly phones: number;
  readonly report: (text: string) => void;
  readonly thinkingTimeMs?: number;
}

/**
 * Starts the phones. Once all of them have answered a round, reports how long it took their taps to reach the
 * instructor's bar chart. Returns a function that stops them.
 */
export function simulatePhones(rehearsal: Rehearsal): () => void {
  const { site, key, phones, report } = rehearsal;
  const timing = createTiming(phones, report);
  const clients: { close(): void }[] = [];
  const inTurn = createQueue(Math.ceil(phones / PHONES_PER_VOTE_IN_FLIGHT));
  let isOver = false;
  let joined = 0;
  const onJoin = () => {
    if (++joined === phones) report(`${phones} simulated phones joined through ${site}.`);
  };
  const start = async () => {
    for (let reported = ''; ;) {
      const obstacle = await findObstacle(rehearsal);
      if (isOver) return;
      if (obstacle === null) break;
      if (obstacle !== reported) report(`The simulated phones can't reach ${site}: ${obstacle}. They'll keep trying.`);
      reported = obstacle;
      await sleep(CHECK_AGAIN_MS, null, { ref: false });
    }
    clients.push(subscribeToState(`${site}class/${key}/count`, timing.onCount, () => undefined));
    while (!isOver && clients.length <= phones) {
      clients.push(simulatePhone(rehearsal, onJoin, timing.onTap, inTurn));
      await sleep(JOIN_INTERVAL_MS);
    }
  };
  start();
  return () => {
    isOver = true;
    for (const client of clients) client.close();
  };
}

/** Says why the students' link doesn't lead to this class, or returns null if it does. */
async function findObstacle({ site, code }: Rehearsal): Promise<string | null> {
  try {
    const response = await fetch(site + code, { redirect: 'manual', signal: AbortSignal.timeout(CHECK_TIMEOUT_MS) });
    await response.body?.cancel();
    const target = response.headers.get('Location');
    if (target?.endsWith(`#class=${code}`)) return null;
    if (target !== null) return `it redirects to ${target}`;
    return `it answers with status ${response.status}, so check that it leads to this server's port`;
  } catch (error) {
    const { message, cause } = error as Error & { readonly cause?: NodeJS.ErrnoException };
    return cause?.message || cause?.code || message;
  }
}

function simulatePhone(
  { site, code, thinkingTimeMs = THINKING_TIME_MS }: Rehearsal,
  onJoin: () => void,
  onTap: (round: string) => void,
  inTurn: ReturnType<typeof createQueue>,
) {
  const phone = `rehearsal-${randomBytes(8).toString('hex')}`;
  const answered = new Set<string>();
  let hasJoined = false;
  let stopAnswering = () => {};
  const onSteering = ({ question }: PhoneDisplayState) => {
    if (!hasJoined) onJoin();
    hasJoined = true;
    stopAnswering();
    const round = pollRoundKey(question);
    if (round === null || !question?.isOpen || answered.has(round)) return;
    const ballot = question.parts.map((choices) => [Math.floor(Math.random() * choices)]);
    const tap = () => {
      onTap(round);
      stopAnswering = inTurn((done) => {
        const onDelivered = () => {
          answered.add(round);
          done();
        };
        return deliverVote(`${site}class/${code}/vote`, { phone, ballot, round }, { onDelivered });
      });
    };
    const thinking = setTimeout(tap, Math.random() * thinkingTimeMs);
    stopAnswering = () => clearTimeout(thinking);
  };
  const stream = subscribeToState(`${site}class/${code}/steering?phone=${phone}`, onSteering, () => undefined);
  return {
    close: () => {
      stopAnswering();
      stream.close();
    },
  };
}

/** A task calls `done` when it has finished, and returns a function that cancels it. */
type Task = (done: () => void) => () => void;

/** Runs at most `limit` tasks at once. Adding a task returns a function that cancels it, whether or not it has begun. */
function createQueue(limit: number): (task: Task) => () => void {
  const waiting = new Set<Task>();
  const running = new Map<Task, () => void>();
  const end = (task: Task) => {
    waiting.delete(task);
    running.get(task)?.();
    running.delete(task);
    queueMicrotask(advance);
  };
  const advance = () => {
    for (const task of waiting) {
      if (running.size >= limit) return;
      waiting.delete(task);
      running.set(
        task,
        task(() => end(task)),
      );
    }
  };
  return (task) => {
    waiting.add(task);
    advance();
    return () => end(task);
  };
}

function createTiming(phones: number, report: Rehearsal['report']) {
  /** For each round of voting, the times at which answers were sent. The server counts them in about the same order. */
  const rounds = new Map<string, { readonly taps: number[]; readonly waits: number[] }>();
  return {
    onTap: (round: string) => {
      const times = rounds.get(round) ?? { taps: [], waits: [] };
      rounds.set(round, times);
      times.taps.push(performance.now());
    },
    onCount: ({ votes, steering: { question } }: ServerToLecturerMessage) => {
      const { taps = [], waits = [] } = rounds.get(pollRoundKey(question) ?? '') ?? {};
      if (waits.length === phones) return;
      const answered = Math.min(votes[question?.id ?? '']?.at(-1)?.answered ?? 0, taps.length, phones);
      while (waits.length < answered) waits.push(performance.now() - taps[waits.length]);
      if (waits.length < phones) return;
      const sorted = waits.toSorted((a, b) => a - b);
      const [half, most] = [0.5, 0.99].map((share) => Math.round(sorted[Math.floor(share * (phones - 1))]));
      report(`${phones} phones answered. From tap to bar: half within ${half} ms, 99 of 100 within ${most} ms.`);
    },
  };
}
