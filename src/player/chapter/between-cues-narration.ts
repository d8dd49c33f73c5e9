/** Sentences for the events between two cues. Each stays long enough to be read. */

import type { ServerId } from '../../engine/cluster-model';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { type AnyRun, type Microseconds, runOfRaftGroup } from '../../engine/sim';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame, MessageView } from '../../engine/trace/frame-types';
import type { StepSubject } from '../../engine/trace/step-subject';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { ChapterReaderTexts } from '../../i18n';
import type { PacingSegment } from './chapter-step-pacer';

export type BetweenCuesEvent =
  | {
      readonly type: 'asks' | 'answers' | 'leads' | 'copies' | 'stored' | 'refused' | 'snapshot' | 'apart';
      readonly server: ServerId;
    }
  | { readonly type: 'rivals'; readonly servers: readonly ServerId[] }
  | { readonly type: 'tie' | 'silence' };

export function betweenCuesText(event: BetweenCuesEvent, words: ChapterReaderTexts['between']): string {
  switch (event.type) {
    case 'rivals':
      return words.rivals(event.servers);
    case 'tie':
    case 'silence':
      return words[event.type]();
    default:
      return words[event.type](event.server);
  }
}

export const betweenCuesSubject = (event: BetweenCuesEvent): StepSubject => ({
  servers: 'server' in event ? [event.server] : 'servers' in event ? event.servers : [],
});

/** The event to narrate in a frame, or null. */
export function betweenCuesEventAt(frame: Frame): BetweenCuesEvent | null {
  const { servers, messages, network } = frame;
  const up = servers.filter(({ status }) => status === 'up');
  const isVote = ({ message }: MessageView) => /Vote/.test(message.type);
  const [leader] = up.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term);
  const candidates = up
    .filter(({ role, term }) => /candidate/.test(role) && (leader === undefined || term > leader.term))
    .map(({ id }) => id);
  if (candidates.length > 0) {
    const votes = messages.filter(isVote);
    if (votes.length === 0) return { type: 'tie' };
    if (candidates.length === 2) return { type: 'rivals', servers: candidates };
    const [server] = candidates;
    const isAnswered = votes.some(({ to, positive }) => to === server && positive !== null);
    return { type: isAnswered ? 'answers' : 'asks', server };
  }
  const find = (wanted: (view: MessageView) => boolean) => messages.find(wanted);
  const snapshot = find(({ message }) => message.type === 'InstallSnapshot');
  if (snapshot !== undefined) return { type: 'snapshot', server: snapshot.from };
  const isStoring = leader !== undefined && leader.commitIndex < leader.log.index;
  // The no-op entry that begins a term is not a client's value.
  const isNew = isStoring && leader.log.command.type === 'noop';
  const copy = find(({ terms }) => terms.length > 0);
  if (copy !== undefined) return { type: isNew && copy.terms.length === 1 ? 'leads' : 'copies', server: copy.from };
  const refused = find(({ message, positive }) => message.type === 'AppendEntriesResponse' && positive === false);
  if (refused !== undefined) return { type: 'refused', server: refused.to };
  const stored = find(({ message }) => message.type === 'AppendEntriesResponse');
  if (isStoring && stored !== undefined) return { type: isNew ? 'leads' : 'stored', server: stored.to };
  if (leader === undefined) return { type: 'silence' };
  return isApart(network) ? { type: 'apart', server: leader.id } : null;
}

const isApart = ({ groups, isolated }: Frame['network']) => isolated.includes(true) || new Set(groups).size > 1;

interface BetweenSentence {
  readonly at: Microseconds;
  readonly event: BetweenCuesEvent;
}

/** In real milliseconds: the sampling interval, and the minimum durations of an event and of its sentence. */
const SAMPLE_MS = 50;
const EVENT_LEAST = 400;
const SENTENCE_LEAST = 1200;

/**
 * The sentences for a part of a run. Until the first one, what was said before still stands.
 *
 * @param until when the sentence of the next step follows
 */
export function betweenCuesSentences(
  run: AnyRun,
  group: number,
  stretches: readonly PacingSegment[],
  from: Microseconds,
  until: Microseconds,
): readonly BetweenSentence[] {
  // Other runs have a sentence for each round.
  if (isNarratedInRounds(protocolKitOf(run))) return [];
  const trace = createTrace(runOfRaftGroup(run, group));
  extendTrace(trace, until);
  const looks = instantsOf(stretches, from, until).map((at) => ({ at, event: betweenCuesEventAt(frameAt(trace, at)) }));
  const names = looks.map(({ event }) => JSON.stringify(event));
  const sentences: BetweenSentence[] = [];
  let free = 0;
  for (const [i, { at, event }] of looks.entries()) {
    const lasts = names.findIndex((name, later) => later > i && name !== names[i]);
    const end = lasts < 0 ? looks.length : lasts;
    const isReadable = (looks.length - i) * SAMPLE_MS >= SENTENCE_LEAST && (end - i) * SAMPLE_MS >= EVENT_LEAST;
    if (event === null || i < free || !isReadable) continue;
    if (JSON.stringify(sentences.at(-1)?.event) !== names[i]) sentences.push({ at, event });
    free = Math.max(end, i + SENTENCE_LEAST / SAMPLE_MS);
  }
  return sentences;
}

/** Virtual times at equal intervals of real playback time. */
function instantsOf(stretches: readonly PacingSegment[], from: Microseconds, until: Microseconds): Microseconds[] {
  const instants: Microseconds[] = [];
  let start = from;
  let real = 0;
  for (const { to, lasts } of stretches) {
    for (; real < lasts; real += SAMPLE_MS) {
      const at = Math.round(start + ((to - start) * real) / lasts);
      if (at >= until) return instants;
      instants.push(at);
    }
    real -= lasts;
    start = to;
  }
  return instants;
}
