import type { ReactElement } from 'react';
import { COMPILED_TOURS } from '../../activities/chapter/load-lesson';
import { isTour } from '../../content/tours/catalogue';
import { ARTICLE_TEXTS, type Language } from '../../i18n';
import { stepsOfLesson, type TextStep } from '../../steps/scenario-steps';
import { ClusterFigure } from './ClusterFigure';
import { MajorityFigure } from './MajorityFigure';
import { StepsFigure } from './StepsFigure';
import { TimeoutFigure } from './TimeoutFigure';

/**
 * The build renders this element to HTML, and the browser hydrates it on first use.
 *
 * @param source `TOUR#FIRST..LAST` or `experiment#NAME`
 */
export async function loadFigure(source: string, caption: string, language: Language): Promise<ReactElement> {
  const props = { caption, language, words: await ARTICLE_TEXTS.load(language) };
  if (source === 'experiment#majorities') return <MajorityFigure {...props} />;
  if (source === 'experiment#timeouts') return <TimeoutFigure {...props} />;
  if (source === 'experiment#cluster')
    return <ClusterFigure {...props} poster={await loadSteps('tour#five..five', language)} />;
  return <StepsFigure {...props} steps={await loadSteps(source, language)} />;
}

async function loadSteps(source: string, language: Language): Promise<readonly TextStep[]> {
  const [, tour, ...names] = /^(.+)#(.+)\.\.(.+)$/.exec(source) ?? [];
  if (!isTour(tour))
    throw new Error(`The figure ${source} must name a tour and two steps, like tour#ready..committed.`);
  const steps = stepsOfLesson(await COMPILED_TOURS.load(language, tour));
  const [first, last] = names.map((name) => {
    const index = steps.findIndex(({ id }) => id === name);
    if (index < 0) throw new Error(`The figure ${source} names an unknown step, “${name}”.`);
    return index;
  });
  if (first > last) throw new Error(`The figure ${source} ends before it starts.`);
  // A figure plays straight through, without asking the tour's questions.
  return steps.slice(first, last + 1).map((step) => ({
    ...step,
    question: undefined,
    hidesRules: false,
    picture: step.picture && { ...step.picture, you: undefined },
  }));
}
