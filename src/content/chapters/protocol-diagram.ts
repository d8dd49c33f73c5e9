/**
 * Hand-drawn diagrams of other protocols as data: lanes of time with messages between them. They are not simulated.
 * Times run from 0 to `until` on the diagram's own scale, and texts are keys of the chapter's figure texts.
 */
export interface ProtocolDiagram {
  readonly id: string;
  readonly lanes: readonly DiagramLane[];
  readonly messages: readonly DiagramMessage[];
  readonly marks: readonly DiagramMark[];
  readonly cut?: Cut;
  readonly until: number;
}

export interface DiagramLane {
  /** At most two Latin letters or digits. */
  readonly name: string;
  /** The process's role in the protocol. */
  readonly role: string;
  readonly spans: readonly DiagramLanePeriod[];
}

/**
 * What a process is doing during a period. `asks` means trying to become the leader, and `stuck` means blocked, unable
 * to either continue or abort.
 */
export type DiagramLaneState = 'plain' | 'leads' | 'asks' | 'down' | 'stuck';

export interface DiagramLanePeriod {
  readonly from: number;
  readonly to: number;
  readonly state: DiagramLaneState;
  /** The ballot or epoch in which the process is the leader or is trying to be, if it isn't the first. */
  readonly number?: number;
  /** Text above the lane. */
  readonly text?: string;
}

export interface DiagramMessage {
  readonly from: string;
  readonly to: string;
  readonly sent: number;
  readonly arrives: number;
  /**
   * `lead` is for establishing a leader or collecting votes and promises. `value` is for replicating a value or a
   * decision.
   */
  readonly kind: 'lead' | 'value';
  readonly text?: string;
  /** Which side of the message its text goes on. Defaults to the left. */
  readonly side?: 'right';
  /** Set to put the text near the receiver instead of the sender. */
  readonly isTextAtEnd?: true;
  /** Set if the message never arrives, because of a partition or a crash. */
  readonly lost?: true;
}

export interface DiagramMark {
  readonly lane: string;
  readonly at: number;
  readonly type: 'decided' | 'crash';
  readonly text?: string;
}

/** A partition between a lane and the next one. */
interface Cut {
  readonly below: string;
  readonly from: number;
  readonly to: number;
}

/** The state of a process at a time. */
export function diagramLaneStateAt({ lanes }: ProtocolDiagram, lane: string, time: number): DiagramLaneState | null {
  const spans = lanes.find(({ name }) => name === lane)?.spans ?? [];
  return spans.find(({ from, to }) => from <= time && time < to)?.state ?? null;
}

/** When a process learns the decision, or null if it never does. */
export function diagramDecisionTime({ marks }: ProtocolDiagram, lane: string): number | null {
  return marks.find((mark) => mark.type === 'decided' && mark.lane === lane)?.at ?? null;
}

/** The messages with one of these texts that reach a process. */
export function diagramResponsesTo(
  { messages }: ProtocolDiagram,
  to: string,
  ...texts: readonly string[]
): readonly DiagramMessage[] {
  return messages.filter((line) => line.to === to && line.lost !== true && texts.includes(line.text ?? ''));
}

/** The keys of all the figure texts that a diagram uses. */
export function diagramTextKeys({ lanes, messages, marks }: ProtocolDiagram): readonly string[] {
  const all = [
    ...lanes.flatMap(({ role, spans }) => [role, ...spans.map(({ text }) => text)]),
    ...messages.map(({ text }) => text),
    ...marks.map(({ text }) => text),
  ];
  return [...new Set(all.filter((text) => text !== undefined))];
}
