import type { ReactElement } from 'react';
import { COMPILED_TOURS } from '../../activities/chapter/load-lesson';
import { isBuiltInLesson } from '../../content/tours/catalog';
import { ANSWER_TEXTS, ARTICLE_TEXTS, EDITOR_TEXTS, type Language } from '../../i18n';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { ClusterFigure } from './ClusterFigure';
import type { FigureImage } from './figure-props';
import { LogsFigure } from './LogsFigure';
import { MajorityFigure } from './MajorityFigure';
import { OutageFigure } from './OutageFigure';
import { type Scene, StepsFigure } from './StepsFigure';
import { TimeoutFigure } from './TimeoutFigure';

/** The build renders this element to HTML, and the browser hydrates it. */
export async function loadFigure(images: readonly FigureImage[], language: Language): Promise<ReactElement> {
  const [{ source, caption, rule }] = images;
  if (images.length !== (rule ? 2 : 1))
    throw new Error(`The figure ${source} must be one image, or two with the rule’s name as the first one’s title.`);
  const props = { caption, language, words: await ARTICLE_TEXTS.load(language) };
  if (source === 'experiment#majorities') return <MajorityFigure {...props} />;
  if (source === 'experiment#timeouts') return <TimeoutFigure {...props} />;
  if (source === 'experiment#outage') return <OutageFigure {...props} />;
  if (source === 'experiment#cluster') return <ClusterFigure {...props} />;
  if (source === 'experiment#sites') return <ClusterFigure {...props} hasSites />;
  if (source === 'experiment#logs') {
    const [answers, { table }] = await Promise.all([ANSWER_TEXTS.load(language), EDITOR_TEXTS.load(language)]);
    return <LogsFigure {...props} answerWords={answers} editWords={table} />;
  }
  const scenes = await Promise.all(images.map((image) => loadScene(image, language)));
  if (rule && !switchesOneOn(scenes)) throw new Error(`The figure ${source} must show a rule off first, and then on.`);
  return <StepsFigure {...props} scenes={scenes} rule={rule} />;
}

/** Whether the second scene turns on exactly one rule or extension, and leaves the other options alone. */
function switchesOneOn(scenes: readonly Scene[]): boolean {
  const [off, on] = scenes.map(({ steps }) => steps[0].run.config.options);
  const changed = (Object.keys(on) as (keyof typeof on)[]).filter((name) => `${off[name]}` !== `${on[name]}`);
  if (changed.length !== 1 || on.off.length > 0) return false;
  return off.off.length === 1 || on[changed[0]] === true;
}

export async function loadScene({ source, caption }: FigureImage, language: Language): Promise<Scene> {
  const [, tour, from, to, restsOn = to] = /^(.+)#(.+)\.\.([^@]+)(?:@(.+))?$/.exec(source) ?? [];
  if (!isBuiltInLesson(tour))
    throw new Error(`The figure ${source} must name a lesson and two steps, like tour#ready..committed.`);
  const steps = stepsOfLesson(await COMPILED_TOURS.load(language, tour));
  const [first, last, rest] = [from, to, restsOn].map((name) => {
    const index = steps.findIndex(({ id }) => id === name);
    if (index < 0) throw new Error(`The figure ${source} names an unknown step, “${name}”.`);
    return index;
  });
  if (first >= last) throw new Error(`The figure ${source} must end after it starts.`);
  if (rest < first || rest > last) throw new Error(`The figure ${source} rests outside its range.`);
  // A figure plays straight through, without asking the tour's questions.
  const shown = steps.slice(first, last + 1).map((step) => ({
    ...step,
    question: undefined,
    hidesRules: false,
    picture: step.picture && { ...step.picture, you: undefined },
  }));
  return { steps: shown, rest: rest - first, caption };
}
