/** Matchers for the moments of cues, named so that a cue reads like a sentence. */
import type { LogIndex, ServerId } from '../../engine/cluster-model';
import type { MessageType, RuleId } from '../../engine/raft';
import { type ActionType, MILLISECOND, type Microseconds } from '../../engine/sim';
import type { LogCellRange } from '../../engine/trace/step-subject';
import type { ChapterCue, CueCaptionValues, CueHighlightTarget, CueMatcher } from './chapter-types';
import type { ProtocolDiagram } from './protocol-diagram';

/** The start of the run; only for the first cue of an act. */
export const cueAtRunStart: CueMatcher = () => false;

/** An action from outside: a crash, a cut, a write. */
export const cueOnAction =
  (type: ActionType, server?: ServerId): CueMatcher =>
  ({ action }) =>
    action?.type === type && (server === undefined || ('server' in action && action.server === server));

/** A rule fires, optionally at a given server. */
export const cueOnRule =
  (rule: RuleId, server?: ServerId): CueMatcher =>
  ({ rules, server: own }) =>
    rules.includes(rule) && (server === undefined || own === server);

/** A server starts an election. */
export const cueOnElectionStart =
  (server?: ServerId): CueMatcher =>
  ({ rules, server: own }) =>
    (rules.includes('beginElection') || rules.includes('electAgain')) && (server === undefined || own === server);

export const cueOnElected = (server?: ServerId): CueMatcher => cueOnRule('winElection', server);

export const cueOnSend =
  (type: MessageType | 'ClientRequest' | 'ClientResponse', from?: number, to?: number): CueMatcher =>
  ({ events }) =>
    events.some(
      (event) =>
        event.type === 'send' &&
        event.flight.packet.type === type &&
        (from === undefined || event.flight.packet.from === from) &&
        (to === undefined || event.flight.packet.to === to),
    );

/** A server handles a message of this type. */
export const cueOnReceive =
  (type: MessageType | 'ClientRequest' | 'ClientResponse', to?: number, from?: number): CueMatcher =>
  ({ kind, flight }) =>
    kind === 'deliver' &&
    flight?.packet.type === type &&
    (to === undefined || flight.packet.to === to) &&
    (from === undefined || flight.packet.from === from);

/** A server's log reaches an index. */
export const cueOnEntryAppended =
  (index: LogIndex, server?: ServerId): CueMatcher =>
  ({ server: own, before, after }) =>
    before !== null &&
    after !== null &&
    before.log.index < index &&
    after.log.index >= index &&
    (server === undefined || own === server);

/** A server's commitIndex reaches an index. */
export const cueOnCommit =
  (index: LogIndex, server?: ServerId): CueMatcher =>
  ({ server: own, before, after }) =>
    before !== null &&
    after !== null &&
    before.commitIndex < index &&
    after.commitIndex >= index &&
    (server === undefined || own === server);

/** A client's operation ends. */
export const cueOnClientResponse =
  (status: 'ok' | 'unknown' = 'ok'): CueMatcher =>
  ({ events }) =>
    events.some((event) => event.type === 'return' && event.status === status);

/** The first transition after which this is true of the cluster: "when all servers store entry 2". */
export const cueOnCondition =
  (condition: (cluster: Parameters<CueMatcher>[1]) => boolean): CueMatcher =>
  (_, cluster) =>
    condition(cluster);

export const cueOnAllOf =
  (...finders: readonly CueMatcher[]): CueMatcher =>
  (transition, cluster) =>
    finders.every((finder) => finder(transition, cluster));

/** A pause in milliseconds; negative: earlier. */
export const ms = (milliseconds: number): Microseconds => Math.round(milliseconds * MILLISECOND);

/** What a cue points at. */
export const serverHighlightTarget = (id: ServerId) => (): CueHighlightTarget => ({ type: 'server', id });

export const logCells = (servers: readonly ServerId[], from: LogIndex, to = from): LogCellRange => ({
  servers,
  from,
  to,
});

type CueFields = Omit<ChapterCue, 'id' | 'when' | 'section'>;

export function defineCue(id: string, when: CueMatcher, section: string, fields: CueFields): ChapterCue {
  return { id, when, section, ...fields };
}

interface DrawnFields {
  readonly part?: string;
  readonly facts?: (diagram: ProtocolDiagram) => CueCaptionValues;
  /** Everything the caption claims about the diagram, besides its placeholders. */
  readonly holds: (diagram: ProtocolDiagram) => boolean;
}

/** A cue that shows a diagram of another protocol. */
export function defineDiagramCue(
  id: string,
  diagram: ProtocolDiagram,
  section: string,
  { part, facts, holds }: DrawnFields,
): ChapterCue {
  return defineCue(id, cueAtRunStart, section, {
    ...(part === undefined ? {} : { part }),
    ...(facts === undefined ? {} : { facts: () => facts(diagram) }),
    holds: () => holds(diagram),
    figure: { type: 'diagram', diagram, holds },
  });
}
