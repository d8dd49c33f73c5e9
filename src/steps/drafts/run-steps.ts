/** Turns a run into captioned steps, for slides and for figures. */
import type { Entry } from '../../engine/cluster-model';
import { appendsIn, type OutlineStep, outlineOfRun } from '../../engine/outline/outline-run';
import type { EarlyEnd } from '../../engine/outline/run-changes';
import type { AnyRun, Bookmark, Microseconds, Run } from '../../engine/sim';
import type { DraftTexts } from '../../i18n';
import type { StepFact } from '../../i18n/draft-text-params';
import { withServerNames } from '../../i18n/server-display-names';
import { type Situation, situationSentence } from '../../i18n/situation-text-params';
import { traceOfStep } from '../step-stage';
import type { SummaryPart } from './step-moves';
import { type DraftSentence, summaryOfStep } from './step-summary';
import { withUnshownRequests } from './unshown-requests';
import { whyNoSteps } from './why-no-steps';

export interface CaptionedSteps {
  /** The time of the picture that the first step starts from. */
  readonly opening: Microseconds;
  readonly steps: readonly { readonly at: Microseconds; readonly caption: string; readonly bookmark?: Bookmark }[];
  readonly end: EarlyEnd | null;
}

/** A stretch of a run, from one picture to the next. */
export interface Stretch {
  readonly run: AnyRun;
  readonly from: Microseconds;
  readonly at: Microseconds;
  /** A compiled scene's `unaskedLosses`, which a caption must not call lost. */
  readonly untold?: readonly number[];
}

/** @param outlined the step of the original run, which knows what went on in the background */
export function summaryOfStretch({ run, from, at, untold = [] }: Stretch, outlined?: OutlineStep): DraftSentence[] {
  const automatic = outlined ? appendsIn(outlined).filter(({ isAutomatic }) => isAutomatic) : [];
  const isBackground = ({ index, term }: Entry) =>
    automatic.some(({ entry }) => entry.index === index && entry.term === term);
  const unmentioned = { isBackground, untold, climbers: outlined?.climbers ?? [] };
  const hasRequest =
    Boolean(outlined?.localReads?.length) || outlined?.changes.some(({ origin }) => origin?.type === 'request');
  const sentences = summaryOfStep(traceOfStep({ run }), from, at, unmentioned, hasRequest);
  return outlined ? withUnshownRequests(sentences, outlined) : sentences;
}

export function captionOfParts(
  parts: readonly SummaryPart[],
  names: readonly string[] | undefined,
  texts: DraftTexts,
): string {
  const sentenceOf = (part: SummaryPart) =>
    part.type in texts.facts
      ? texts.facts[part.type as StepFact['type']](part as never)
      : situationSentence(texts.situations, part as Situation, false);
  return withServerNames(names ?? [], () => texts.together(parts.map(sentenceOf)));
}

export function draftCaption(stretch: Stretch, texts: DraftTexts, outlined?: OutlineStep): string {
  const parts = summaryOfStretch(stretch, outlined).map(({ part }) => part);
  return captionOfParts(parts, stretch.run.config.names, texts);
}

/** A bookmark's own words, or else the draft. */
export const captionOfStep = (step: OutlineStep, stretch: Stretch, texts: DraftTexts): string =>
  step.bookmark?.caption || step.bookmark?.name || draftCaption(stretch, texts, step);

/** The steps of a run up to a time. Null for another protocol, or for several Raft groups. */
export function captionedStepsOf(run: AnyRun, until: Microseconds, texts: DraftTexts): CaptionedSteps | null {
  if (whyNoSteps(run) !== null) return null;
  const { opening, steps, end } = outlineOfRun(run as Run, until);
  const captioned = steps.map((step) => ({
    at: step.at,
    caption: captionOfStep(step, { run, ...step }, texts),
    ...(step.bookmark && { bookmark: step.bookmark }),
  }));
  return { opening, steps: captioned, end };
}

/** The caption of the latest step by this time, or null if there's none or the steps end earlier. */
export function captionAt(run: AnyRun, time: Microseconds, texts: DraftTexts): string | null {
  if (whyNoSteps(run) !== null) return null;
  const { steps, end } = outlineOfRun({ ...(run as Run), bookmarks: [] }, time);
  const last = end === null ? steps.at(-1) : undefined;
  return last ? draftCaption({ run, from: last.from, at: time }, texts, last) : null;
}
