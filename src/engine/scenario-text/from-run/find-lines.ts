/** Finds the lines that take a scenario from one state of the run to the next, by trying them on the simulator. */
import type { Entry, ServerId } from '../../cluster-model';
import { type ClusterFacts, clusterFactsOf } from '../../outline/cluster-facts';
import type { OutlineStep, RunOutline } from '../../outline/outline-run';
import { appendsNoop, type Change, type FaultOrRepair, factsBefore, type Origin } from '../../outline/run-changes';
import { InstructionRunner } from '../compile/carry-out';
import type { RunRecorder } from '../compile/run-recorder';
import { parseInstruction } from '../parse/parse-instruction';
import { attempt } from '../scenario-errors';
import type { Instruction } from '../scenario-types';
import type { Suffixes } from '../syntax/line-spelling';
import { quote } from '../syntax/quotes';
import { normalize } from '../syntax/typography';
import { printCommand, withSites } from '../syntax/words';
import { linesOfActions, namesOf, type Wording } from './action-lines';
import { type Distance, type FactComparer, operationOf } from './compare-facts';

/** A scene as far as it's written. `lines` are those of the current step. */
export interface Written {
  readonly recorder: RunRecorder;
  readonly facts: ClusterFacts;
  readonly lines: readonly string[];
}

export interface SceneSearch extends Wording {
  readonly outline: RunOutline;
  readonly comparer: FactComparer;
  /** Whether the scene has the line `with no-op`. Without it, a no-op needs a `write` line. */
  readonly hasNoop: boolean;
  readonly parsed: Map<string, Instruction>;
}

type Tried = Written & Distance;

/** How many lines are tried for one goal, after which the closest result has to do. */
const MOST_TRIES = 120;

const gapOf = ({ shown, hidden }: Distance) => 100 * shown + hidden;

/** The scene after more lines, or null if the compiler refuses one of them. */
export function withLines(written: Written, lines: readonly string[], scene: SceneSearch): Written | null {
  const names = withSites(scene.names, scene.sites);
  const recorder = written.recorder.fork();
  const runner = new InstructionRunner(recorder, names, scene.sites !== undefined);
  const played = attempt(() => {
    for (const line of lines) {
      const instruction = scene.parsed.get(line) ?? parseInstruction(normalize(line), names);
      scene.parsed.set(line, instruction);
      runner.carryOut(instruction);
      runner.exchanges.goHalfWay();
    }
  });
  return played.ok ? { recorder, facts: clusterFactsOf(recorder.cluster), lines: [...written.lines, ...lines] } : null;
}

/** The search for one state of the run. */
class Goal {
  private tries = 0;
  private readonly scene: SceneSearch;
  private readonly facts: ClusterFacts;
  private readonly ids: readonly ServerId[];

  constructor(scene: SceneSearch, facts: ClusterFacts) {
    this.scene = scene;
    this.facts = facts;
    this.ids = scene.names.map((_, i) => i + 1);
  }

  measured(written: Written): Tried {
    return { ...written, ...this.scene.comparer.distance(written.facts, this.facts) };
  }

  /** Starts with the best of the alternatives, the simplest of which come first, and adds the messages still needed. */
  reach(written: Written, alternatives: readonly (readonly string[])[]): Tried | null {
    const starts: Tried[] = [];
    for (const lines of alternatives) {
      const tried = this.tried(written, lines);
      if (tried && gapOf(tried) === 0) return tried;
      if (tried) starts.push(tried);
    }
    return this.bestOf(starts);
  }

  private tried(written: Written, lines: readonly string[]): Tried | null {
    this.tries++;
    const next = withLines(written, lines, this.scene);
    return next && !this.scene.comparer.overshoots(written.facts, next.facts, this.facts) ? this.measured(next) : null;
  }

  private bestOf(starts: Tried[]): Tried | null {
    let best: Tried | null = null;
    for (const start of starts.sort((a, b) => gapOf(a) - gapOf(b))) {
      const end = this.completed(start);
      if (best === null || gapOf(end) < gapOf(best)) best = end;
      if (best.shown === 0 || this.tries > MOST_TRIES) break;
    }
    return best;
  }

  private completed(start: Tried): Tried {
    const closer: Tried[] = [];
    for (const line of gapOf(start) === 0 || this.tries > MOST_TRIES ? [] : new Set(this.messageLines(start))) {
      const tried = this.tried(start, [line]);
      if (tried && gapOf(tried) === 0) return tried;
      if (tried && gapOf(tried) < gapOf(start)) closer.push(tried);
    }
    return this.bestOf(closer) ?? start;
  }

  /** The other servers that have yet to hear from this one. */
  behind({ servers }: ClusterFacts, id: ServerId): ServerId[] {
    const [own, wanted] = [servers[id - 1], this.facts.servers[id - 1]];
    return this.ids.filter(
      (other) =>
        other !== id &&
        (this.scene.comparer.shownGap(servers[other - 1], this.facts.servers[other - 1]) > 0 ||
          (wanted.matches[other] ?? 0) > Math.max(own.matches[other] ?? 0, wanted.commit) ||
          (wanted.votes.includes(other) && !own.votes.includes(other))),
    );
  }

  private *messageLines({ facts, recorder }: Written): Generator<string> {
    const { scene } = this;
    const { spelling, names } = scene;
    if (!recorder.isQuiet) yield spelling.goOn;
    for (const id of this.ids) {
      const [own, wanted, name] = [facts.servers[id - 1], this.facts.servers[id - 1], names[id - 1]];
      if (own.status !== 'up' || own.role === 'follower') continue;
      const behind = this.behind(facts, id);
      const others = this.ids.filter((other) => other !== id && facts.servers[other - 1].status === 'up');
      // A server's own change can come from one that looks the same afterward.
      const asked = scene.comparer.shownGap(own, wanted) > 0 ? [...new Set([...behind, ...others])] : behind;
      const sending = (line: string, only?: readonly ServerId[]) =>
        [false, true].map((losesReplies) => spelling.with(line, { only: only && namesOf(scene, only), losesReplies }));
      if (own.role !== 'leader') {
        for (const other of asked) yield* sending(spelling.ask(name, names[other - 1]));
        continue;
      }
      const heartbeats = spelling.heartbeats(name);
      const holders = others.filter((other) => this.facts.servers[other - 1].log === wanted.log);
      if (asked.length > 0) yield heartbeats;
      for (const only of [behind, holders, ...asked.map((other) => [other])])
        if (only.length > 0 && asked.length > 0) yield* sending(heartbeats, only);
      for (const other of behind) {
        const { index } = this.facts.servers[other - 1].log;
        if (index > 0 && index < own.log.index) yield spelling.copy(name, names[other - 1], index);
      }
    }
  }
}

const requestOf = ({ command }: Entry) => (command.type === 'client' ? `${command.client} ${command.serial}` : null);

/** The ways to write what a server begins, from the simplest to the most restricted. */
function linesOfOrigin(
  origin: Exclude<Origin, { type: 'action' | 'rules' }>,
  audiences: readonly (readonly ServerId[])[],
  scene: SceneSearch,
  isInFlight: boolean,
): string[] {
  const { spelling, names, outline } = scene;
  const name = names[origin.server - 1];
  const some = audiences.filter((ids) => ids.length > 0).map((ids) => namesOf(scene, ids));
  const suffixes: Suffixes[] = [
    ...(isInFlight ? [origin.type === 'timeout' ? { stopsWhenSent: true } : { stopsAt: name }] : []),
    {},
    ...some.map((only) => ({ only })),
    { losesReplies: true },
    ...some.map((only) => ({ only, losesReplies: true })),
    { only: [] },
  ];
  const ways = (line: string, more?: Suffixes) => suffixes.map((one) => spelling.with(line, { ...one, ...more }));
  if (origin.type === 'read')
    return ways(spelling.read(/^\w+$/.test(origin.key) ? origin.key : quote(origin.key), name));
  if (origin.type === 'timeout')
    return [
      ...(origin.isTransfer ? [spelling.transfer(name)] : []),
      ...ways(spelling.timeout(name)).slice(0, -1),
      spelling.elect(name),
      ...some.map((by) => spelling.elect(name, by)),
      spelling.with(spelling.timeout(name), { only: [] }),
    ];
  const request = requestOf(origin.entry);
  const copies = outline.changes.flatMap((one) =>
    one.origin?.type === 'append' && request !== null && requestOf(one.origin.entry) === request
      ? one.origin.entry
      : [],
  );
  // A client can retry only a write that it got no answer to.
  const more = { losesAnswer: copies.length > 1 && copies.at(-1) !== origin.entry };
  const command = printCommand(operationOf(origin.entry) ?? { type: 'text', key: '', text: '' });
  const isRetry = copies.indexOf(origin.entry) > 0;
  return [...(isRetry ? ways(spelling.retry(name), more) : []), ...ways(spelling.write(command, name), more)];
}

const isAction = ({ origin }: Change) => origin?.type === 'action';

/** @param stops the changes before each of which the scenario tries to match the run */
function linesBetween(
  start: Written,
  stops: readonly Change[],
  end: number,
  scene: SceneSearch,
  isInFlight: boolean,
): Tried {
  const { outline } = scene;
  const goalBefore = (time: number) => new Goal(scene, factsBefore(outline, time));
  const last = goalBefore(end);
  let written = goalBefore(stops[0]?.since ?? end).reach(start, [[]]) ?? start;
  for (let i = 0; i < stops.length; i++) {
    const { origin, since } = stops[i];
    const first = i;
    const isAdjacent = (next?: Change) => next && isAction(next) && isAction(stops[i]);
    // Nothing can happen between the actions of one move, so they share their lines.
    while (
      isAdjacent(stops[i + 1]) &&
      !outline.changes.some((one) => !isAction(one) && one.since >= since && one.since < stops[i + 1].since)
    )
      i++;
    const until = stops[i + 1]?.since ?? end;
    const alternatives = (goal: Goal, upTo: number): string[][] => {
      if (origin === undefined || origin.type === 'rules') return [[]];
      if (origin.type === 'action') {
        const actions = stops.slice(first, i + 1).map((one) => (one.origin as typeof origin).action as FaultOrRepair);
        return [linesOfActions(actions, scene)];
      }
      if (origin.server > scene.names.length) return [[]];
      const behind = goal.behind(written.facts, origin.server);
      const asked = outline.asked.filter((one) => one.from === origin.server && one.since >= since && one.since < upTo);
      const heard = [...new Set([...behind, ...asked.map(({ to }) => to)])];
      const lines = linesOfOrigin(origin, [heard, behind], scene, isInFlight && upTo === end);
      return [...new Set(lines)].map((line) => [line]);
    };
    // `elect` times out as often as it takes, so one line may do for the rest of the step.
    const isOneElection =
      until < end &&
      origin?.type === 'timeout' &&
      stops.slice(i).every((one) => one.origin?.type === 'timeout' && one.origin.server === origin.server);
    const elected = isOneElection ? last.reach(written, alternatives(last, end)) : null;
    if (elected && gapOf(elected) === 0) return elected;
    const goal = goalBefore(until);
    const ways = alternatives(goal, until);
    written = goal.reach(written, ways) ?? withLines(written, ways[ways.length - 1], scene) ?? written;
  }
  return last.measured(written);
}

/**
 * The scene after a step of the run, or null if no lines were found that match it.
 *
 * @param isInFlight whether the step should stop with its last messages in flight, if it can
 */
export function writeStep(scene: SceneSearch, before: Written, step: OutlineStep, isInFlight = false): Written | null {
  const start = { ...before, lines: [] };
  const changes = step.changes.toSorted((a, b) => a.since - b.since);
  const hasLine = ({ origin }: Change) => origin !== undefined && !(scene.hasNoop && appendsNoop(origin));
  const isStop = (change: Change, i: number) =>
    hasLine(change) || (change.since !== changes[i - 1]?.since && !appendsNoop(change.origin));
  // The second try follows the run one exchange at a time, which takes more lines.
  for (const stops of [changes.filter(hasLine), changes.filter(isStop)]) {
    const written = linesBetween(start, stops, step.at + 1, scene, isInFlight);
    if (written.shown === 0) return written;
  }
  return null;
}
