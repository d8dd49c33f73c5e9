/** Matchers for transitions, such as the one that a step waits for. If `server` is omitted, any server matches. */

import type { LogIndex, ServerId } from '../../engine/cluster-model';
import type { TwoPhaseMessage } from '../../engine/protocols/two-phase-commit/server';
import type { ViewstampedMessage } from '../../engine/protocols/viewstamped-replication/server';
import type { ZabMessage } from '../../engine/protocols/zab/server';
import type { MessageType } from '../../engine/raft';
import type { AnyAction, AnyTransition } from '../../engine/sim';
import type { StepMatcher } from '../chapters/chapter-types';

/** A matcher that works with any protocol, unlike a `StepMatcher`, which may also look at Raft's state. */
export type TransitionMatcher = (transition: AnyTransition) => boolean;

type PacketType = MessageType | 'ClientRequest' | 'ClientResponse';

const fits = (wanted: number | undefined, actual: number | null) => wanted === undefined || wanted === actual;

/** Stands for the start of the run. Use it only for the first step of an act, or for a diagram, which ignores it. */
export const start: TransitionMatcher = () => false;

/** An external action, such as a crash, a partition, or a write. */
export const action =
  (type: AnyAction['type'], server?: ServerId): TransitionMatcher =>
  ({ action }) =>
    action?.type === type && fits(server, 'server' in action ? action.server : null);

export const rule =
  (id: string, server?: ServerId): TransitionMatcher =>
  (step) =>
    step.rules.includes(id) && fits(server, step.server);

export const decision =
  (server?: ServerId): TransitionMatcher =>
  (step) =>
    step.events.some(({ type }) => type === 'decide') && fits(server, step.server);

export const diskWrite =
  (server?: ServerId): TransitionMatcher =>
  (step) =>
    step.kind === 'diskWrite' && fits(server, step.server);

export const clientResponse =
  (status: 'ok' | 'unknown' = 'ok'): TransitionMatcher =>
  ({ events }) =>
    events.some((event) => event.type === 'return' && event.status === status);

// Mostly for Raft.

/** A server starts an election, for the first time or again. */
export const electionStart =
  (server?: ServerId): TransitionMatcher =>
  (step) =>
    rule('beginElection', server)(step) || rule('electAgain', server)(step);

export const elected = (server?: ServerId): TransitionMatcher => rule('winElection', server);

export const send =
  (
    type: PacketType | (TwoPhaseMessage | ViewstampedMessage | ZabMessage)['type'],
    from?: number,
    to?: number,
  ): StepMatcher =>
  ({ events }) =>
    events.some(
      (event) =>
        event.type === 'send' &&
        event.flight.packet.type === type &&
        fits(from, event.flight.packet.from) &&
        fits(to, event.flight.packet.to),
    );

export const receive =
  (type: PacketType, to?: number, from?: number): StepMatcher =>
  ({ kind, flight }) =>
    kind === 'deliver' && flight?.packet.type === type && fits(to, flight.packet.to) && fits(from, flight.packet.from);

/** A server's log reaches an index. */
export const append =
  (index: LogIndex, server?: ServerId): StepMatcher =>
  ({ server: own, before, after }) =>
    before !== null && after !== null && before.log.index < index && after.log.index >= index && fits(server, own);

/** A server's commitIndex reaches an index. */
export const commit =
  (index: LogIndex, server?: ServerId): StepMatcher =>
  ({ server: own, before, after }) =>
    before !== null && after !== null && before.commitIndex < index && after.commitIndex >= index && fits(server, own);

/** The first transition after which a condition on the cluster is true, such as "every server stores entry 2". */
export const condition =
  (holds: (cluster: Parameters<StepMatcher>[1]) => boolean): StepMatcher =>
  (_, cluster) =>
    holds(cluster);

export const allOf =
  (...matchers: readonly StepMatcher[]): StepMatcher =>
  (transition, cluster) =>
    matchers.every((matches) => matches(transition, cluster));
