/** Describes the cluster's situation, for the headline and for the answer to its "Why?" button. */

import { isRuleOn } from '../../engine/protocols/rule-state';
import { type AnyTransition, moveAt } from '../../engine/sim';
import { isNarratedInRounds } from '../../engine/trace/explain/protocol-rounds';
import { explanationTopicOf } from '../../engine/trace/explain/transition-topics';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { outageAt } from '../../engine/trace/service-record';
import { transitionAt } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import type { BoardTexts, ExplanationTexts } from '../../i18n';
import {
  type Situation,
  situationText,
  type Trouble,
  troubleText,
  WITHOUT_REASON,
} from '../../i18n/situation-text-params';
import { namingSites } from '../../steps/narration/across-sites';
import type * as ByHandNarrator from '../../steps/narration/by-hand';
import { troubleOrSituationAt } from '../../steps/narration/lasting-trouble';
import { type NarratedSituation, withWord } from '../../steps/narration/narrated-situation';
import { followsRules } from '../../steps/narration/per-action';
import type { RecentEvent } from '../../steps/narration/situation';
import type { Narrator } from '../explain/narrator-types';
import { inVariables } from './in-variables';

export interface NarrationOptions {
  readonly texts: ExplanationTexts;
  readonly narrator: Narrator;
  /** Needed only if the run has moves by hand. */
  readonly byHand?: Pick<typeof ByHandNarrator, 'byHandAt' | 'byHandSentence'> & { readonly board: BoardTexts };
  /** Whether the run is the reader's own, because it isn't a scenario or because they've acted in it. */
  readonly isOwn: boolean;
  /** Whether the sentence omits the key from writes ("tea" instead of "x←tea"), to match the stage. */
  readonly inWords?: boolean;
  /** Whether reduced motion is on, in which case the reader doesn't watch the run play. */
  readonly jumps?: boolean;
  /**
   * Whether the reader has paused playback, as when stepping through events. If so, an event at the play head gets its
   * own sentence, unless it's an action or it changes the situation.
   */
  readonly isStepping?: boolean;
  /** Whether Variables is on, in which case a step of log replication at the play head is told in the paper's terms. */
  readonly hasVariables?: boolean;
}

/** Recordings, and protocols that are narrated in rounds, are described one event at a time instead. */
export const hasSituations = ({ kit, source }: Trace): boolean => !isNarratedInRounds(kit) && source.origin === null;

/** What a move sets besides the setting that names it. The sentence about timing already covers the options. */
function alsoSet({ run }: Trace, { transition: { at } }: RecentEvent): string[] {
  const move = moveAt(run, at);
  if (move?.at !== at || !move.isReaders) return [];
  const [first, ...rest] = new Set(move.actions.map(({ action: { type } }) => type.replace(/.*Link$/, 'setNetwork')));
  return rest.filter((type) => type !== 'setOptions' || first !== 'setTiming');
}

export function narrateSituation(trace: Trace, frame: Frame, options: NarrationOptions): NarratedSituation {
  const { texts, narrator, byHand, isOwn, inWords, jumps, isStepping, hasVariables } = options;
  const ofEvent = (situation: RecentEvent): NarratedSituation => ({
    situation,
    says: texts.pane.sentence(narrator.step(trace, situation.transition), alsoSet(trace, situation)),
    decidedAt: hasCause(situation.transition) ? situation.transition.at : undefined,
  });
  const textOf = (situation: Situation, one = frame) =>
    situationText(texts.situations, namingSites(one, inWords ? withWord(situation) : situation), isOwn);
  const tell = (one: Frame, situation = troubleOrSituationAt(trace, one, jumps)): NarratedSituation => {
    if (situation.type === 'event') return ofEvent(situation);
    const { says, button, link } =
      situation.type === 'trouble' ? troubleText(texts.troubles, situation) : textOf(situation, one);
    const rule = 'replayWith' in situation ? situation.replayWith : undefined;
    return {
      situation,
      says,
      hasReason: one.options.off.length === 0 && hasReason(situation),
      decidedAt: 'decidedAt' in situation ? situation.decidedAt : undefined,
      button,
      link: outageAt(trace, one.time)?.failure ? link : undefined,
      remedy: 'remedy' in situation ? situation.remedy : undefined,
      // The link switches the rule, so it would turn off one that a later action turns on.
      replayWith: rule !== undefined && !isRuleOn(trace.run, rule) ? rule : undefined,
    };
  };
  const directed = byHand?.byHandAt(trace, frame);
  if (byHand && directed) {
    if (directed.type !== 'byHand') return tell(frame, directed);
    // The board's sentences name an entry by its value.
    const says = byHand.byHandSentence(directed, byHand.board, (part) => textOf(withWord(part)).says);
    return { situation: directed, says, decidedAt: directed.transition?.at };
  }
  const transition = isStepping || hasVariables ? transitionAt(trace as RaftTrace, frame.time) : null;
  if (transition?.at !== frame.time || transition.action !== null) return tell(frame);
  const says = hasVariables && followsRules(trace, frame) && inVariables(trace as RaftTrace, transition, texts);
  if (says) return { ...ofEvent({ type: 'event', transition }), says };
  const told = tell(frame);
  if (!isStepping) return told;
  return tell(frameAt(trace, frame.time - 1)).says === told.says ? ofEvent({ type: 'event', transition }) : told;
}

/**
 * Whether a situation has a reason to show. A broken link has one only if it blocks heartbeats, and a read only if it
 * waits for a majority.
 */
function hasReason(situation: Situation | Trouble): boolean {
  if (situation.type === 'brokenLink') return situation.unled !== null;
  if (situation.type === 'reading') return situation.isChecked;
  return !WITHOUT_REASON.some((type) => type === situation.type);
}

/**
 * Whether an event has a cause worth explaining. Among actions, only membership changes, leadership transfers, and log
 * compaction do.
 */
const hasCause = (transition: AnyTransition): boolean =>
  transition.action === null
    ? explanationTopicOf(transition as never) !== 'quiet'
    : ['changeMembers', 'transfer', 'compact'].includes(transition.action.type);

export const hasAnswer = (told: Omit<NarratedSituation, 'situation'>): boolean =>
  told.hasReason === true || told.decidedAt !== undefined;
