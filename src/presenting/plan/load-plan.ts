/** Loads the plan that a URL refers to, which can be a built-in story, a custom lecture, or a run. */

import { protocolIdOf } from '../../engine/protocols/kit-registry';
import type { Microseconds } from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import { extendInSlices } from '../../engine/trace/within-budget';
import { BOOKMARK_TEXTS, LECTURE_TEXTS, type Texts } from '../../i18n';
import { preloadProtocolPageTexts } from '../../picture/texts/protocol-text-adapter';
import type { LinkCodec } from '../../store';
import { nextTurn } from '../../store/next-turn';
import { isEarlierSlideKey } from '../../upgrade/urls';
import type { LectureAddress } from '../lecture-address';
import { loadAutoCaptions, loadGeneratedSteps } from './auto-captions';
import {
  automaticStepsEndTime,
  createSlideStep,
  type LecturePlan,
  lecturePlanOfBookmarks,
  lecturePlanOfMoments,
  type SlideStep,
} from './lecture-plan';
import { withOpeningsAndRules } from './part-slides';
import { loadStoryPlan, planOfStory } from './story-plan';

interface LoadedPlan {
  readonly plan: LecturePlan;
  /** The end of the automatic steps, or null if there are none. */
  readonly until: Microseconds | null;
}

type Place = Pick<LectureAddress, 'source' | 'stepId' | 'time' | 'until'>;

/** Null if there is no such plan, or if its link is damaged. Rejects when loading fails. */
export async function loadLecturePlan(
  place: Place,
  texts: Texts,
  links: Pick<LinkCodec, 'decodeRun'>,
): Promise<LoadedPlan | null> {
  const found = await findPlan(place, texts, links);
  const protocols = new Set(found?.plan.steps.map(({ run }) => protocolIdOf(run)));
  await Promise.all([...protocols].map((protocol) => preloadProtocolPageTexts(texts.language, protocol)));
  return found;
}

/** Follows a slide that edits have moved since the URL was written. If it's gone, the nearest one starts afresh. */
export function addressAfterEdits(address: LectureAddress, { steps }: LecturePlan): LectureAddress {
  const { key, stepId } = address;
  if (key === undefined) return address;
  const distance = ({ id }: SlideStep) =>
    id === stepId ? -1 : Math.abs((Number.parseInt(id, 10) || 0) - (Number.parseInt(stepId ?? '', 10) || 0));
  const nearest = steps.toSorted((a, b) => distance(a) - distance(b));
  const same = nearest.find((step) => step.key === key || isEarlierSlideKey(key, step.key));
  if (same) return { ...address, stepId: same.id };
  const ofSameStep = nearest.find((step) => step.key?.split('-')[0] === key.split('-')[0]);
  return { ...address, stepId: (ofSameStep ?? nearest[0]).id, time: null, now: null };
}

async function framed(plan: LecturePlan, { language }: Texts): Promise<LoadedPlan> {
  const steps = await withOpeningsAndRules(plan.title, [{ slides: plan.steps, isWhole: true }], language);
  return { plan: { ...plan, steps }, until: null };
}

async function findPlan(
  { source, stepId, time, until }: Place,
  texts: Texts,
  links: Pick<LinkCodec, 'decodeRun'>,
): Promise<LoadedPlan | null> {
  if (source.type === 'chapter') {
    const plan = await loadStoryPlan(source.id, texts.language, stepId);
    return plan === null ? null : framed(plan, texts);
  }
  const words = await LECTURE_TEXTS.load(texts.language);
  if (source.type !== 'own') {
    const { loadLinkedLecturePlan } = await import('./custom-lecture-plan');
    const plan = await loadLinkedLecturePlan(source, { texts, links });
    return plan === null ? null : { plan: { ...plan, title: plan.title || words.own }, until: null };
  }
  const run = links.decodeRun(source.run);
  if (!run.ok) return null;
  if (run.value.text !== undefined) {
    const typed = (await import('../../activities/chapter/typed-lesson')).storyOfRun(run.value);
    if (typed !== null) {
      const { plan } = await framed(await planOfStory(typed, texts.language), texts);
      const { ownScenarioAddress } = await import('../../activities/editor/own-scenario');
      const home = ownScenarioAddress(run.value.text) ?? `#example&run=${source.run}`;
      return { plan: { ...plan, title: plan.title || words.own, home }, until: null };
    }
  }
  const { name } = await BOOKMARK_TEXTS.load(texts.language);
  if ((run.value.bookmarks ?? []).length > 0) {
    const plan = lecturePlanOfBookmarks(run.value, words.own, name);
    const times = plan.steps.flatMap(({ time, explains }) => (explains ? time : []));
    const captions = await loadAutoCaptions(run.value, times, texts.language);
    const steps = plan.steps.map((step, i) =>
      step.explains
        ? createSlideStep(
            step.run,
            { at: step.time, name: step.name },
            i,
            captions[times.indexOf(step.time)],
            step.notes,
          )
        : step,
    );
    return { plan: { ...plan, steps }, until: null };
  }
  const wanted = until ?? automaticStepsEndTime(run.value, time);
  const trace = createTrace(run.value);
  const end = (await extendInSlices(trace, wanted, nextTurn)) === null ? wanted : trace.horizon;
  const scenario =
    source.of === undefined
      ? null
      : await (await import('./scenario-highlights')).loadLectureScenarioHighlights(
          source.of,
          trace,
          end,
          texts.language,
        );
  const moments = await loadGeneratedSteps(run.value, trace.marks, [0, end], texts.language, scenario ?? {});
  return { plan: lecturePlanOfMoments(run.value, scenario?.title ?? words.own, moments), until: end };
}
