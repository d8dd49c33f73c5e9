/** Works out which pairs of logs are possible for a leader and a follower, and builds a run that produces them. */
import type { Term } from '../../engine/cluster-model';
import { possibilityOf, searchToEnd, tableOfLogs } from '../../engine/log-questions';
import type { Run } from '../../engine/sim';
import { paperFigureConfig, scriptedRun, type TimedAction } from '../scenarios';
import { act, ms } from '../vocabulary';
import type { RunSegment } from './challenge-builders';
import { runStateAt } from './run-queries';

/** Whether terms never decrease and there are no holes (0). */
export function isLegalLog(log: readonly Term[]): boolean {
  return log.every((term, i) => term > 0 && (i === 0 || term >= log[i - 1]));
}

/**
 * Whether a newly elected leader with the first log can have a follower with the second. It assumes three more servers
 * with empty logs, which vote for anyone.
 */
export function isPossibleLogPair(leader: readonly Term[], follower: readonly Term[], term: Term): boolean {
  if (!isLegalLog(leader) || !isLegalLog(follower)) return false;
  if ([...leader, ...follower].some((one) => one >= term)) return false;
  const table = tableOfLogs([leader, follower, [], [], []]);
  const rows = table.rows.with(0, { ...table.rows[0], leader: true, term });
  return searchToEnd(possibilityOf({ ...table, rows })).answer === 'yes';
}

const VOTERS = [3, 4, 5];
/**
 * The time between a candidate's timeouts. It's too short for any response to arrive, so the candidate only raises its
 * term.
 */
const RETRY_TIMEOUT_MS = 2;
/** Enough time for the votes to arrive. After that, the new leader is cut off. */
const ELECTION_MS = 25;

/**
 * A run of five servers in which S1, with the first log, has just been elected for `term`, and S2 has the second log.
 * S3 to S5 have empty logs, so they vote for anyone. Each leader is cut off from them before it can send entries.
 */
export function runProducingLogs(leader: readonly Term[], follower: readonly Term[], term: Term): RunSegment<Run> {
  const story = new RunBuilder();
  for (const one of [...new Set([...leader, ...follower])].sort((a, b) => a - b)) {
    const counts = [leader, follower].map((log) => log.filter((other) => other === one).length);
    const both = Math.min(...counts);
    story.elect(counts[0] >= counts[1] ? 1 : 2, one);
    story.write(both, Math.max(...counts));
  }
  story.elect(1, term);
  return story.end();
}

class RunBuilder {
  private readonly steps: TimedAction[] = [];
  private time = 20;
  private leader = 0;
  private readonly terms = [0, 0, 0];

  /** Lets the server time out until it wins this term, then cuts it off. */
  elect(id: number, term: Term): void {
    const { steps } = this;
    if (this.leader !== 0) {
      steps.push([this.time, act.crash(this.leader)], [this.time + 1, act.restart(this.leader)]);
      this.time += 4;
    }
    steps.push([this.time, act.partition([id, ...VOTERS], [3 - id])]);
    for (let own = this.terms[id]; own < term; own++) {
      this.time += RETRY_TIMEOUT_MS;
      steps.push([this.time, act.expireTimer(id)]);
    }
    this.time += ELECTION_MS;
    steps.push([this.time, act.partition([1, 2], VOTERS)], [this.time, act.isolate(id)]);
    this.time += 10;
    this.leader = id;
    this.terms[id] = term;
  }

  /** Makes the leader append `all` entries, of which only the first `both` reach the other server too. */
  write(both: number, all: number): void {
    const { steps, leader } = this;
    if (both > 0) {
      steps.push([this.time, act.rejoin(leader)]);
      this.put(both);
      this.terms[3 - leader] = this.terms[leader];
      this.time += 130;
      steps.push([this.time, act.isolate(leader)]);
    }
    this.put(all - both);
    this.time += 30;
    steps.push([this.time, act.rejoin(leader)]);
    this.time++;
  }

  end(): RunSegment<Run> {
    const initial = [1, 2, ...VOTERS].map(() => ({ currentTerm: 0, votedFor: null, log: [] }));
    const run: Run = scriptedRun(1, paperFigureConfig(initial, ms(50)), this.steps);
    return { run, from: 0, until: ms(this.time) };
  }

  private put(count: number): void {
    for (let i = 0; i < count; i++) this.steps.push([this.time + i, act.put('x', String(i + 1), { to: this.leader })]);
    this.time += count;
  }
}

/** Whether a run ends with S1 as the leader, and with these logs on S1 and S2. */
export function runEndsWithLogs(
  { run, until }: RunSegment<Run>,
  leader: readonly Term[],
  follower: readonly Term[],
): boolean {
  const end = runStateAt(run, until);
  return end.leaders[0] === 1 && end.log(1).join() === leader.join() && end.log(2).join() === follower.join();
}
