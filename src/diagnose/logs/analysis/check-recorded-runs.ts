/**
 * Turns raft-trace/1 recordings into a group in a log report. Skips properties that a recording has too little data to
 * check.
 */

import { createSafetyMonitor, type SafetyMonitor } from '../../../engine/invariants/safety-monitor';
import type { Violation } from '../../../engine/invariants/safety-property';
import type { Message } from '../../../engine/raft';
import { isServerToServerPacket } from '../../../engine/sim';
import { extendTrace } from '../../../engine/trace/trace-operations';
import type { ServerRolePeriod, Trace } from '../../../engine/trace/trace-types';
import { countLeadingMatches } from '../../../engine/utils';
import { findImplementationMistakes } from '../../causes';
import { type Recording, traceOfRecording } from '../../recordings';
import { type LogLineReference, toEvidenceLines } from '../report/evidence-lines';
import type { HandledMessageRef, ReportedMistake, ReportedViolation } from '../report/group-report';
import type { LoggedEvent } from './logged-event';
import type { LoggedRaftGroup } from './split-raft-groups';

export type CheckedRecordedRuns = ReturnType<typeof checkRecordedRuns>;

/** @param runs the runs in one file, in order */
export function checkRecordedRuns(runs: readonly Recording[], file: number) {
  const broken: ReportedViolation[] = [];
  const mistakes: ReportedMistake[] = [];
  const happenings = runs.map((recording) => {
    const trace = traceOfRecording(recording, 'trace', null, (start) => createSafetyMonitor(start, recording.unproven));
    extendTrace(trace, trace.source.end);
    const place = (at: number) => ({ file, line: lineAt(recording, at), at: Math.max(0, recording.zero) + at / 1000 });
    const handledAt = messagesOf(recording, file);
    for (const { property, text, at, proof } of (trace.companion as SafetyMonitor | null)?.violations() ?? []) {
      const handled = handledAt(at);
      broken.push({
        property,
        term: null,
        servers: [],
        twice: doubleVotersIn(proof).map((id) => recording.nodes[id - 1]),
        text: text.replace(/\bS(\d)\b/g, (_, id) => recording.nodes[id - 1] ?? `S${id}`),
        ...place(at),
        message: handled.message,
        proof: toEvidenceLines(place(at), ...handled.lines, ...proof.map((step) => place(step.at))),
      });
    }
    for (const { at, ...mistake } of findImplementationMistakes(recording)) {
      // No single message proves a stall, so cite the lines at its start and end.
      const { message, lines } =
        'lasted' in mistake ? { message: null, lines: [place(at + mistake.lasted * 1000)] } : handledAt(at);
      mistakes.push({ mistake, message, ...place(at), proof: toEvidenceLines(place(at), ...lines) });
    }
    return loggedEventsOf(trace, recording, place);
  });
  const servers = [...new Set(runs.flatMap(({ nodes }) => nodes))];
  const group: LoggedRaftGroup = { program: 'trace', name: null, isCounted: false, runs: happenings, servers };
  return { group, broken, mistakes };
}

function doubleVotersIn(proof: Violation['proof']): number[] {
  const voters = proof.flatMap(({ role, server }) => (role === 'voted' && server !== null ? [server] : []));
  return [...new Set(voters.filter((server, i) => voters.indexOf(server) !== i))];
}

const stepAt = ({ steps }: Recording, at: number): Recording['steps'][number] | undefined =>
  steps[
    Math.max(
      1,
      countLeadingMatches(steps, (step) => step.at <= at),
    ) - 1
  ];

const lineAt = (recording: Recording, at: number): number => stepAt(recording, at)?.line ?? 0;

/**
 * Returns a function that finds the message that a server received or answered at a given time, and the lines where it
 * was sent and received.
 */
function messagesOf(recording: Recording, file: number) {
  const known = new Map<number, { readonly packet: Message; readonly lines: LogLineReference[] }>();
  const sentIn = ({ items }: Recording['steps'][number]) =>
    items.flatMap((item) =>
      item.type === 'send' && isServerToServerPacket(item.flight.packet) ? [item.flight.packet] : [],
    );
  const receivedIn = ({ kind, flight }: Recording['steps'][number]) =>
    kind === 'deliver' && flight !== null && isServerToServerPacket(flight.packet) ? [flight.packet] : [];
  return (at: number): { message: HandledMessageRef | null; lines: readonly LogLineReference[] } => {
    for (const step of known.size === 0 ? recording.steps : []) {
      for (const packet of [...receivedIn(step), ...sentIn(step)])
        known.set(packet.id, { packet, lines: [...(known.get(packet.id)?.lines ?? []), { file, line: step.line }] });
    }
    const step = stepAt(recording, at);
    const answered =
      step === undefined
        ? []
        : [...receivedIn(step).map(({ id }) => id), ...sentIn(step).flatMap((one) => ('re' in one ? [one.re] : []))];
    const found = known.get(answered[0]);
    if (found === undefined) return { message: null, lines: [] };
    const { packet, lines } = found;
    const type = packet.type === 'AppendEntries' && packet.entries.length === 0 ? 'heartbeat' : packet.type;
    return { message: { type, from: recording.nodes[packet.from - 1], to: recording.nodes[packet.to - 1] }, lines };
  };
}

const KINDS = {
  leader: 'led',
  candidate: 'stood',
  precandidate: 'probed',
  follower: 'follows',
  learner: 'follows',
} as const;

function loggedEventsOf(
  trace: Trace,
  { nodes }: Recording,
  place: (at: number) => { readonly file: number; readonly line: number; readonly at: number },
): LoggedEvent[] {
  const kindOf = ({ status, role }: ServerRolePeriod) => (status === 'crashed' ? 'stopped' : KINDS[role]);
  return trace.spans
    .flat()
    .filter(({ from, role }) => from > 0 || role === 'leader')
    .sort((a, b) => a.from - b.from)
    .map((span, i) => ({
      place: i,
      kind: kindOf(span),
      program: 'trace',
      group: null,
      server: nodes[span.server - 1],
      other: null,
      term: span.status === 'crashed' ? null : span.term,
      last: null,
      until: place(span.from).at,
      lastLine: place(span.from).line,
      formerTerm: null,
      reason: null,
      isCoarse: false,
      times: 1,
      log: '',
      isOwn: true,
      writer: 'recording',
      clock: 'recording',
      section: null,
      ...place(span.from),
    }));
}
