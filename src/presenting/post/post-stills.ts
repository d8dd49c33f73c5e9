import type { SentenceSpan } from '../../engine/scenario-text';
import { memoize } from '../../engine/utils';
import { labelsBeside } from '../../figure/caption-language';
import type { Still } from '../../figure/draw-stills';
import type { DrawingTheme } from '../../figure/svg-markup';
import { describeInLines, describeMarks } from '../../picture/stage/describe-marks';
import type { StageTexts } from '../../picture/stage/stage-types';
import { readingTimeOf } from '../../steps/pacing';
import type { TextStep } from '../../steps/scenario-steps';
import type { Step } from '../../steps/step';
import { planAnimation, sampleAnimation } from '../../steps/step-animation';
import { labelsOfSteps, stageAnimationOf, stillOfStep } from '../../steps/step-stage';
import { warningOfStep } from '../../steps/step-warning';
import type { SlideStep } from '../plan/lecture-plan';
import { keyStepsOfPost, type PostPart, violationOf } from './post-steps';

export interface Post {
  readonly part: PostPart;
  readonly steps: readonly SlideStep[];
  readonly texts: StageTexts;
  /** Whether to use `texts` even if the captions are in another language. */
  readonly keepsTexts?: boolean;
  /** Whether this is a short looping clip, which skips the introduction and pauses less. */
  readonly isClip?: boolean;
  /** The maximum width in pixels, such as `PHONE_WIDTH`. With one, a numbered picture has a single column. */
  readonly width?: number;
  /** `auto` follows the viewer, which only an animated SVG can do. Other files are then light. */
  readonly theme?: DrawingTheme;
}

/** A lesson's captions needn't be in the language of the page that exports it. */
export const labelsOf = memoize(({ part, texts, keepsTexts }: Post) =>
  keepsTexts ? texts : labelsBeside(part.steps, texts),
);

export interface PostStill extends Still {
  readonly sentence: string;
  /** The caption, split into bold and regular spans. */
  readonly spans: readonly SentenceSpan[];
  /** The index of its step in the post, or -1 for the introduction. */
  readonly place: number;
}

/** A prediction interrupts the story, so its question is included only if the post has all of the part's steps. */
function spansOf({ sentence, asks, lines = [], isQuestion }: SlideStep, { part, steps }: Post) {
  const isAsked = asks === undefined || steps.length === part.steps.length;
  const more = isAsked ? [(isQuestion && asks?.text) || [], lines].flat() : [];
  return [...sentence.spans, ...more.map((line) => ({ text: `\n${line}` }))];
}

function stillOf(step: SlideStep, among: readonly SlideStep[], post: Post, hidesRules = false): PostStill {
  const spans = spansOf(step, post);
  return {
    ...stillOfStep(step, among),
    broken: violationOf(step),
    warning: step.showsFaults ? warningOfStep({ ...step, hidesRules }, labelsOf(post), violationOf(step)) : '',
    sentence: spans.map(({ text }) => text).join(''),
    spans,
    place: post.steps.indexOf(step),
    animation: null,
  };
}

/** The part's introduction. It's empty for a clip, a single step, or a range that skips the start of the part. */
export function openingOf({ part, steps, isClip }: Post): string {
  const startsLater = part.steps.indexOf(steps[0]) > part.steps.indexOf(keyStepsOfPost(part)[0]);
  return isClip || startsLater || steps.length === 1 ? '' : part.opening;
}

const rulesOffIn = (step: SlideStep | undefined) => step?.run.config.options.off.join();

/**
 * A still names its disabled rules only if they differ from the previous still's. Otherwise, it just says that a rule
 * is off.
 */
export function stillsOfPost(post: Post): PostStill[] {
  const { part, steps } = post;
  const among = steps.length === 1 ? part.steps : steps;
  return steps.map((step, i) => stillOf(step, among, post, rulesOffIn(step) === rulesOffIn(steps[i - 1])));
}

/** A longer film would take minutes to make, and nobody would watch it to the end. */
export const MAX_STEPS_IN_FILM = 100;

/** The minimum pause after each step, and the pause before the video loops, in milliseconds. */
const HOLD_MS = { least: 1000, last: 3000 };

/** A clip repeats, so it allows less time for reading. It slows its motion down to fill that time. */
const CLIP = { readingShare: 0.7, slowest: 0.5 };

/** The time that a step's labels add to the reading of its caption, in milliseconds. */
const labelTimeOf = (step: Step) => readingTimeOf(labelsOfSteps([step]).flat().join(' ')) - readingTimeOf('');

/**
 * A step's playing time counts toward its caption's reading time, but not toward its labels', which appear at its end.
 * The frames of a pause are all the same object.
 */
export function framesOfPost(post: Post, frameMs: number): PostStill[] {
  const { part, steps, isClip } = post;
  const lead = part.steps[part.steps.indexOf(steps[0]) - 1];
  const among = lead?.run === steps[0].run ? [lead, ...steps] : steps;
  const text = openingOf(post);
  const opening = Array<PostStill>(text === '' ? 0 : Math.ceil(readingTimeOf(text) / frameMs)).fill({
    ...stillOf(among[0], among, post),
    place: -1,
    sentence: text,
    spans: [{ text }],
  });
  const story = steps.flatMap((step) => {
    const still = stillOf(step, among, post);
    const before = among[among.indexOf(step) - 1];
    const animation = before && planAnimation(before, step);
    const duration = animation?.duration ?? 0;
    const reading = readingTimeOf(still.sentence) * (isClip ? CLIP.readingShare : 1);
    const speed = isClip
      ? Math.min(1, Math.max(CLIP.slowest, duration / (reading - HOLD_MS.least)))
      : ((step as Step as Partial<TextStep>).scene?.figure.speed ?? 1);
    const played = frameMs * speed;
    const moving = Array.from({ length: Math.ceil(duration / played) }, (_, frame): PostStill => {
      const { time, motion } = sampleAnimation(animation, frame * played);
      return {
        ...still,
        time,
        broken: violationOf(step, time),
        animation: motion && stageAnimationOf(motion, among, still.trace),
      };
    });
    const unread = reading - moving.length * frameMs;
    const held = Math.max(unread, step === steps.at(-1) ? HOLD_MS.last : HOLD_MS.least) + labelTimeOf(step);
    return [...moving, ...Array<PostStill>(Math.ceil(held / frameMs)).fill(still)];
  });
  return [...opening, ...story];
}

/** The sentences that say what the author's labels in a still say, and what they point at. */
function labelSentencesOf(step: Step, still: PostStill, texts: StageTexts): readonly string[] {
  const labels = labelsOfSteps([step]).flat();
  if (labels.length === 0) return [];
  const { subject } = describeMarks(still, { texts, broken: still.broken });
  return subject.filter((sentence) => labels.some((words) => sentence.includes(`“${words}”`)));
}

/** Builds alt text from the title, captions, and labels. A step with no caption gets a description of its picture. */
export function altTextOf(post: Post): string {
  const { part, steps } = post;
  const texts = labelsOf(post);
  const { spoken } = texts.verdicts;
  const stills = stillsOfPost(post);
  const lines = stills.flatMap((still, i) => {
    const labels = still.sentence ? labelSentencesOf(steps[i], still, texts) : [];
    const caption = labels.length > 0 ? spoken.join([spoken.sentence(still.sentence), ...labels]) : still.sentence;
    const said = caption || describeInLines(still, { texts, broken: still.broken }).join(' ');
    const warning = still.warning && rulesOffIn(steps[i]) !== rulesOffIn(steps[i - 1]) ? `(${still.warning}) ` : '';
    const line = `${warning}${said.replaceAll('\n', ' ')}`;
    return stills.length > 1 ? spoken.step(i + 1, line) : line;
  });
  return [part.title, openingOf(post), ...lines].filter(Boolean).map(spoken.sentence).join('\n');
}
