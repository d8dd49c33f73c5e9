/** Tries lines on the simulator, in search of one state of the run. */
import type { Entry, LogIndex, ServerId } from '../../cluster-model';
import { type ClusterFacts, clusterFactsOf } from '../../outline/cluster-facts';
import type { RunOutline } from '../../outline/outline-run';
import { refusalIn } from '../../outline/refusals';
import type { Loss } from '../../outline/run-changes';
import { type Flight, isLinkCut, isServerToServerPacket, type Microseconds, type Transition } from '../../sim';
import { formatOperation } from '../../sim/operation-text';
import { memoize } from '../../utils';
import { InstructionRunner } from '../compile/carry-out';
import { isAnswer } from '../compile/line-ends';
import type { RunRecorder } from '../compile/run-recorder';
import { parseInstruction } from '../parse/parse-instruction';
import { attempt } from '../scenario-errors';
import type { Instruction } from '../scenario-types';
import type { Suffixes } from '../syntax/line-spelling';
import { normalize } from '../syntax/typography';
import { withSites } from '../syntax/words';
import { namesOf, type Wording } from './action-lines';
import { type Distance, type FactComparer, lacksCommit, operationOf } from './compare-facts';
import { turnsOfTransition } from './turns';

/** A scene as far as it's written. `lines` are those of the current step. */
export interface Written {
  readonly recorder: RunRecorder;
  readonly facts: ClusterFacts;
  readonly lines: readonly string[];
  /** What the run lost in the current step. A line may not show any other loss. */
  readonly losses: readonly Loss[];
  /** The last index that the run has committed by the end of the current step. A line may not commit a later one. */
  readonly committed?: LogIndex | undefined;
  /** The last index that the scene's lines have committed, which a server forgets when it crashes. */
  readonly hasCommitted?: LogIndex;
  /** The moves, wins, and step-downs of the current step's lines. */
  readonly turns?: readonly string[];
}

export interface SceneSearch extends Wording {
  readonly outline: RunOutline;
  readonly comparer: FactComparer;
  /** Whether the scene has the line `with no-op`. Without it, a no-op needs a `write` line. */
  readonly hasNoop: boolean;
  readonly parsed: Map<string, Instruction>;
}

export type Tried = Written & Distance;

/** How many lines are tried for one goal, after which the closest result has to do. */
const MOST_TRIES = 120;

/** How many `go on` lines may lead up to a state with messages in flight. */
const MOST_PAUSES = 3;

export const gapOf = ({ shown, hidden }: Distance) => 100 * shown + hidden;

const nameOfAppend = (entry: Entry) => {
  const operation = operationOf(entry);
  return `append ${entry.term} ${operation ? formatOperation(operation) : ''}`;
};

/** Who won which term in the run, and what the leaders appended. */
const deedsIn = memoize(
  ({ changes }: RunOutline) =>
    new Set(
      changes.flatMap(({ server, origin }) => {
        if (origin?.type === 'append') return nameOfAppend(origin.entry);
        return server?.after.role === 'leader' ? `lead ${server.id} ${server.after.term}` : [];
      }),
    ),
);

function isInventedDeed({ rules, server, after }: Transition, outline: RunOutline): boolean {
  if (after === null) return false;
  if (rules.includes('winElection')) return !deedsIn(outline).has(`lead ${server} ${after.currentTerm}`);
  return rules.includes('acceptCommand') && !deedsIn(outline).has(nameOfAppend(after.log));
}

/**
 * The scene after more lines. Null if the compiler refuses one of them, or if they show something that didn't happen in
 * the run and that the servers' states may not reveal: a lost message, a refusal, a commit, a win, or an append.
 */
export function withLines(written: Written, lines: readonly string[], scene: SceneSearch): Written | null {
  const names = withSites(scene.names, scene.sites);
  const recorder = written.recorder.fork();
  const lost: Flight[] = [];
  const turns = [...(written.turns ?? [])];
  let strays = false;
  let { hasCommitted = 0 } = written;
  recorder.observer = (transition) => {
    for (const event of transition.events) if (event.type === 'lose') lost.push(event.flight);
    turns.push(...turnsOfTransition(transition));
    const refusal = refusalIn(transition);
    strays ||= refusal !== null && !scene.outline.refusals.has(refusal);
    hasCommitted = Math.max(hasCommitted, transition.after?.commitIndex ?? 0);
    strays ||= hasCommitted > (written.committed ?? Infinity);
    strays ||= isInventedDeed(transition, scene.outline);
  };
  const runner = new InstructionRunner(recorder, names, scene.sites !== undefined);
  const played = attempt(() => {
    for (const line of lines) {
      const instruction = scene.parsed.get(line) ?? parseInstruction(normalize(line), names);
      scene.parsed.set(line, instruction);
      runner.carryOut(instruction);
      runner.exchanges.goHalfWay();
    }
  });
  const isInvented = ({ key, packet: { type, from, to } }: Flight) =>
    !recorder.unaskedLosses.includes(key) &&
    !written.losses.some(({ packet }) => packet.type === type && packet.from === from && packet.to === to);
  if (!played.ok || strays || lost.some(isInvented)) return null;
  return {
    ...written,
    recorder,
    hasCommitted,
    turns,
    facts: clusterFactsOf(recorder.cluster),
    lines: [...written.lines, ...lines],
  };
}

/** The servers to which a reply was lost. */
const unansweredIn = memoize(
  (losses: readonly Loss[]) =>
    new Set(losses.flatMap(({ packet }) => (isServerToServerPacket(packet) && isAnswer(packet) ? packet.to : []))),
);

/** What becomes of the messages that are still in flight at a goal, once they arrive. */
export type Sequel =
  /** They may do anything, because the story ends or goes on with another exchange. */
  | { readonly type: 'any' }
  /** They must change nothing, because the run had none in flight. */
  | { readonly type: 'rest' }
  /** These moves come first, and must destroy no more than they did in the run. */
  | { readonly type: 'moves'; readonly lines: readonly string[]; readonly losses: readonly Loss[] };

/** The search for one state of the run. */
export class Goal {
  readonly isByHand: boolean;
  readonly sequel: Sequel;
  private tries = 0;
  private readonly scene: SceneSearch;
  private readonly facts: ClusterFacts;
  private readonly ids: readonly ServerId[];
  private readonly span: readonly [Microseconds, Microseconds];

  /** @param span when the run's exchanges that lead to this state began, which excludes the second time */
  constructor(scene: SceneSearch, facts: ClusterFacts, span: readonly [Microseconds, Microseconds], sequel: Sequel) {
    this.sequel = sequel;
    this.scene = scene;
    this.facts = facts;
    this.span = span;
    this.isByHand = scene.outline.changes.findLast(({ since }) => since < span[1])?.isByHand === true;
    this.ids = scene.names.map((_, i) => i + 1);
  }

  measured(written: Written): Tried {
    const { shown, hidden } = this.scene.comparer.distance(written.facts, this.facts);
    return { ...written, hidden, shown: shown || Number(!this.fitsSequel(written)) };
  }

  private fitsSequel(written: Written): boolean {
    const { scene, sequel } = this;
    if (sequel.type === 'any' || written.recorder.isQuiet) return true;
    if (sequel.type === 'rest') {
      const rested = withLines(written, [scene.spelling.goOn], scene);
      return rested !== null && scene.comparer.distance(rested.facts, this.facts).shown === 0;
    }
    const moved = withLines({ ...written, losses: sequel.losses, committed: undefined }, sequel.lines, scene);
    return moved !== null && (moved.recorder.isQuiet || withLines(moved, [scene.spelling.goOn], scene) !== null);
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

  /** Like `reach`, but it only lets messages arrive, and leaves the rest in flight. It may stop short of the state. */
  approach(written: Written, alternatives: readonly (readonly string[])[], depth = MOST_PAUSES): Tried | null {
    const { spelling, names } = this.scene;
    const starts = alternatives.flatMap((lines) => this.tried(written, lines) ?? []);
    let [best] = starts.sort((a, b) => gapOf(a) - gapOf(b));
    if (best === undefined || best.shown === 0 || depth === 0) return best ?? null;
    // With nothing in flight and nothing to interrupt, whole exchanges are simpler.
    const whole =
      best.recorder.isQuiet && this.sequel.type === 'any' && alternatives.length === 1 && this.completed(best);
    if (whole && whole.shown === 0) return whole;
    const pauses = [{ stopsWhenSent: true }, ...names.map((stopsAt) => ({ stopsAt }))];
    const later = best.recorder.isQuiet
      ? [...this.wholeHeartbeats(best), ...this.pausedLines(best)].map((line) => [line])
      : pauses.map((pause) => [spelling.with(spelling.goOn, pause)]);
    const next = this.approach(best, later, depth - 1);
    if (next && next.shown < best.shown) best = next;
    return best;
  }

  /** Lets the messages in flight arrive, unless that leads away from the state. */
  settled(tried: Tried): Tried {
    const { flights, hosts } = tried.recorder.cluster;
    const isBusy = flights.length > 0 || hosts.some(({ outbox }) => outbox.length > 0);
    const next = isBusy && this.tried(tried, [this.scene.spelling.goOn]);
    return next && next.shown <= tried.shown ? next : tried;
  }

  private tried(written: Written, lines: readonly string[]): Tried | null {
    this.tries++;
    const next = withLines(written, lines, this.scene);
    return next && !this.scene.comparer.overshoots(written.facts, next.facts, this.facts, next.recorder.isQuiet)
      ? this.measured(next)
      : null;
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
          lacksCommit(servers[other - 1], this.facts.servers[other - 1]) ||
          (wanted.matches[other] ?? 0) > Math.max(own.matches[other] ?? 0, wanted.commit) ||
          (wanted.votes.includes(other) && !own.votes.includes(other))),
    );
  }

  /**
   * The ways to have only these servers hear from this one, or every server that it can reach. The others' messages are
   * drawn as lost if the run lost them, and otherwise they're not sent.
   */
  suffixesFor({ facts, losses }: Written, id: ServerId, audience = this.ids): Suffixes[] {
    const others = this.ids.filter((other) => other !== id);
    const isReachable = (other: ServerId) =>
      facts.servers[other - 1].status !== 'crashed' && !isLinkCut(facts.links, id, other);
    const isLost = (other: ServerId) =>
      losses.some(
        ({ packet, began }) =>
          isServerToServerPacket(packet) &&
          !isAnswer(packet) &&
          packet.from === id &&
          packet.to === other &&
          (!isReachable(other) || (this.span[0] <= began && began < this.span[1])),
      );
    const hears = others.filter((other) => audience.includes(other) && isReachable(other));
    const lost = others.filter((other) => !hears.includes(other) && isLost(other));
    const naming = (shown: readonly ServerId[]) => ({
      sentTo: hears.length + shown.length < others.length ? namesOf(this.scene, [...hears, ...shown]) : undefined,
      only: shown.some(isReachable) ? namesOf(this.scene, hears) : undefined,
    });
    // A list is easier to read without the servers that are down or cut off.
    const all = naming(lost);
    return [all.sentTo ? naming(lost.filter(isReachable)) : all, naming([])];
  }

  /** Adds the same ways with their replies lost, if the run lost any reply to this server. */
  withLostReplies({ losses }: Written, id: ServerId, ways: readonly Suffixes[]): Suffixes[] {
    const isLost = unansweredIn(losses).has(id);
    return [...ways, ...(isLost ? ways.map((way) => ({ ...way, losesReplies: true })) : [])];
  }

  /** A heartbeat that only spreads the commit index can be over before the move that interrupted it in the run. */
  private wholeHeartbeats({ facts }: Written): string[] {
    const { spelling, names } = this.scene;
    const leaders = names.filter((_, i) => facts.servers[i].status === 'up' && facts.servers[i].role === 'leader');
    return this.isByHand ? [] : leaders.map(spelling.heartbeats);
  }

  /** The lines that stop when a leader's or a candidate's message reaches a server that's behind. */
  private *pausedLines({ facts }: Written): Generator<string> {
    const { spelling, names } = this.scene;
    for (const [i, name] of names.entries()) {
      const { status, role } = facts.servers[i];
      for (const other of status === 'up' && role !== 'follower' ? this.behind(facts, i + 1) : []) {
        const stopsAt = names[other - 1];
        yield spelling.with(role === 'leader' ? spelling.heartbeats(name) : spelling.ask(name, stopsAt), { stopsAt });
      }
    }
  }

  private *messageLines(written: Written): Generator<string> {
    const { scene } = this;
    const { spelling, names } = scene;
    const { facts, recorder } = written;
    if (!recorder.isQuiet) yield spelling.goOn;
    for (const id of this.ids) {
      const [own, wanted, name] = [facts.servers[id - 1], this.facts.servers[id - 1], names[id - 1]];
      if (own.status !== 'up' || own.role === 'follower') continue;
      const behind = this.behind(facts, id);
      const others = this.ids.filter((other) => other !== id && facts.servers[other - 1].status === 'up');
      // A server's own change can come from one that looks the same afterward.
      const asked = scene.comparer.shownGap(own, wanted) > 0 ? [...new Set([...behind, ...others])] : behind;
      const sending = (line: string, ways: readonly Suffixes[]) =>
        this.withLostReplies(written, id, ways).map((way) => spelling.with(line, way));
      if (asked.length === 0) continue;
      if (own.role !== 'leader') {
        for (const other of asked) yield* sending(spelling.ask(name, names[other - 1]), [{}]);
        continue;
      }
      const holders = others.filter((other) => this.facts.servers[other - 1].log === wanted.log);
      const some = [behind, holders, ...asked.map((other) => [other])].filter((ids) => ids.length > 0);
      // A drag reaches one server, even if the others wouldn't look any different for a heartbeat.
      const audiences = this.isByHand ? [...some, this.ids] : [this.ids, ...some];
      if (!this.isByHand) yield spelling.heartbeats(name);
      yield* sending(
        spelling.heartbeats(name),
        audiences.flatMap((audience) => this.suffixesFor(written, id, audience)),
      );
      for (const other of behind) {
        const { index } = this.facts.servers[other - 1].log;
        if (index > 0 && index < own.log.index) yield spelling.copy(name, names[other - 1], index);
      }
    }
    if (this.isByHand) return;
    if (!recorder.isQuiet) for (const stopsAt of names) yield spelling.with(spelling.goOn, { stopsAt });
    yield* this.pausedLines(written);
  }
}
