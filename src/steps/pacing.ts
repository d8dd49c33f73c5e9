/** Paces a step so that idle time passes quickly and elections are slow enough to follow. */

import type { MessageSymbol } from '../engine/cluster-model';
import { protocolKitOf } from '../engine/protocols/kit-registry';
import {
  type AnyCluster,
  type AnyProtocolTypes,
  type AnyRun,
  isServerToServerPacket,
  MILLISECOND,
  type Microseconds,
  type Packet,
  PREVIEW_EVENTS,
  runOfRaftGroup,
} from '../engine/sim';
import { startedElection, wonElection } from '../engine/trace/explain/detect-server-changes';
import type { ProtocolKit } from '../engine/trace/protocol-kit';
import type { StepSubject } from '../engine/trace/step-subject';
import { simulateRun } from '../engine/trace/trace-operations';

/** The kind of activity in a part of a run, which decides its playback speed. */
type Activity = 'election' | 'messages' | 'quiet';

export interface PacingSegment {
  readonly to: Microseconds;
  /** Real milliseconds. */
  readonly lasts: number;
}

const REAL_MS_PER_VIRTUAL_MS: Readonly<Record<Activity, number>> = { election: 90, messages: 45, quiet: 30 };
/** The longest playback of a part in which nothing happens, in real milliseconds. */
const MAX_QUIET_MS = 850;
/** Like `MAX_QUIET_MS`, but for a step that's about the timers running in the meantime. */
const MAX_TIMERS_MS = 2200;
/** The minimum duration of a step, and the maximum for its parts outside elections, in real milliseconds. */
const STEP_MIN = 600;
const STEP_MAX = 4000;
/** A step shorter than this counts as one instant, such as sending messages, so there's no motion to stretch. */
export const AN_INSTANT: Microseconds = 3 * MILLISECOND;
/** The shortest playback of a successful election, and the longest of any election, in real milliseconds. */
const ELECTION_MIN = 2400;
const ELECTION_MAX = 2800;
/** If a step has several failed elections, together they play for at most this many real milliseconds. */
const MAX_FAILED_ELECTIONS_MS = 3000;

interface Part {
  readonly activity: Activity;
  readonly from: Microseconds;
  to: Microseconds;
  /** Whether an election that starts within the step is won in this part. */
  isWon: boolean;
}

const VOTES: readonly MessageSymbol[] = ['vote', 'granted', 'denied', 'prevote', 'pregranted', 'predenied'];
/** Routine messages do not slow playback down, unless the step is about them. */
const ROUTINE: readonly MessageSymbol[] = ['heartbeat', 'success', 'rejected'];

/** Whether a candidate is waiting for votes that are in flight or queued behind a disk write. */
function isElection(kit: ProtocolKit, cluster: AnyCluster): boolean {
  const isVote = (packet: Packet<AnyProtocolTypes>) =>
    isServerToServerPacket(packet) && VOTES.includes(kit.appearanceOf(packet).mark);
  const { hosts, flights } = cluster;
  return (
    hosts.some((host) => host.status === 'up' && /candidate/.test(kit.viewOf(host, cluster, cluster.time).role)) &&
    (flights.some(({ packet }) => isVote(packet)) || hosts.some(({ outbox }) => outbox.some(isVote)))
  );
}

function partsOf(
  whole: AnyRun,
  group: number,
  from: Microseconds,
  to: Microseconds,
  routine: readonly MessageSymbol[],
): Part[] {
  const run = runOfRaftGroup(whole, group);
  const kit = protocolKitOf(run);
  const parts: Part[] = [{ activity: 'quiet', from, to, isWon: false }];
  let hasBegun = false;
  simulateRun(run, to, (transition, cluster) => {
    const { at } = transition;
    const isBusy = cluster.flights.some(
      ({ packet }) => !isServerToServerPacket(packet) || !routine.includes(kit.appearanceOf(packet).mark),
    );
    const activity = isElection(kit, cluster) ? 'election' : isBusy ? 'messages' : 'quiet';
    const last = parts[parts.length - 1];
    hasBegun ||= at > from && startedElection(transition);
    last.isWon ||= hasBegun && last.activity === 'election' && wonElection(transition);
    if (at <= from) parts[0] = { activity, from, to, isWon: false };
    else if (activity !== last.activity) {
      last.to = at;
      parts.push({ activity, from: at, to, isWon: false });
    }
    return transition.seq < PREVIEW_EVENTS;
  });
  return parts;
}

/** Splits a step into segments, each with its own playback duration. */
export function pacingSegmentsOf(
  run: AnyRun,
  group: number,
  from: Microseconds,
  to: Microseconds,
  { heartbeats, timers }: StepSubject = {},
): readonly PacingSegment[] {
  const parts = partsOf(run, group, from, to, heartbeats ? [] : ROUTINE).map(({ activity, isWon, ...part }) => {
    const usual = ((part.to - part.from) / MILLISECOND) * REAL_MS_PER_VIRTUAL_MS[activity];
    const least = isWon ? ELECTION_MIN : 0;
    const most =
      activity === 'quiet'
        ? timers
          ? MAX_TIMERS_MS
          : MAX_QUIET_MS
        : activity === 'election'
          ? ELECTION_MAX
          : STEP_MAX;
    const kind = isWon ? 'won' : activity === 'election' ? 'vain' : 'rest';
    return { kind, to: part.to, lasts: Math.min(most, Math.max(least, usual)) } as const;
  });
  const sum = (all: readonly PacingSegment[]) => all.reduce((total, { lasts }) => total + lasts, 0);
  const vain = parts.filter(({ kind }) => kind === 'vain');
  const factors = {
    won: 1,
    vain: vain.length > 1 ? Math.min(1, MAX_FAILED_ELECTIONS_MS / sum(vain)) : 1,
    rest: Math.min(1, STEP_MAX / sum(parts.filter(({ kind }) => kind === 'rest'))),
  };
  const paced = parts.map(({ kind, to: end, lasts }) => ({ to: end, lasts: lasts * factors[kind] }));
  const longer = to - from < AN_INSTANT ? 1 : Math.max(1, STEP_MIN / Math.max(1, sum(paced)));
  return paced.map(({ to: end, lasts }) => ({ to: end, lasts: lasts * longer }));
}

/** The time to read a sentence is a base plus an amount for each letter and each CJK character. */
const READING_MS = { least: 2500, letter: 55, character: 180 } as const;

/** How long a sentence is shown when nobody presses Next, in real milliseconds. */
export function readingTimeOf(text: string): number {
  const characters = [...text].filter((letter) => letter > '\u2e7f').length;
  return READING_MS.least + characters * READING_MS.character + (text.length - characters) * READING_MS.letter;
}
