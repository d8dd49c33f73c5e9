/** "Raft in 45 minutes": slides of the tours, in sections of its own. */
import { CORE_SECTIONS, type LectureSection } from '../../content/ready-lectures';
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { type Language, READY_LECTURE_TEXTS } from '../../i18n';
import { plainSentence } from '../../steps/step';
import { type LecturePlan, type SlideStep, textSlideOf, withoutLonePrediction } from './lecture-plan';

/** @param slidesOf those of a whole tour */
export async function loadCoreLecturePlan(
  language: Language,
  slidesOf: (tour: string) => Promise<readonly SlideStep[]>,
): Promise<LecturePlan> {
  const [words, first, second] = await Promise.all([
    READY_LECTURE_TEXTS.load(language),
    slidesOf('tour'),
    slidesOf('tour-2'),
  ]);
  const word = first[0].origin?.word.trim() || (first.find(({ usualWord }) => usualWord)?.usualWord ?? '');
  const slideOf = ({ tour }: LectureSection, name: string) =>
    (tour === 'tour' ? first : second).find(({ id }) => id === name)!;

  /** The slide of the last of some steps, which shows the messages of all of them on its way. */
  function joined(section: LectureSection, names: readonly string[]): SlideStep {
    const steps = names.map((name) => slideOf(section, name));
    const last = steps[steps.length - 1];
    const own = words.sentences[`${section.tour}/${last.id}`];
    const sentence = own === undefined ? last.sentence : parseSentence(own.replace('{word}', () => word));
    const since = Math.min(...steps.map(({ about }) => about?.since ?? Number.POSITIVE_INFINITY));
    return {
      ...last,
      id: `${section.tour}-${last.id}`,
      sentence,
      name: sentence.text,
      about: { ...last.about, since },
      notes: last.notes.replace(last.part === undefined ? '' : (last.inPart?.notes ?? ''), '').trim(),
      part: undefined,
      teaching: undefined,
      source: undefined,
      minutes: undefined,
      isMinor: false,
    };
  }

  const textSlide = (id: string, heading: string, text: string): SlideStep => ({
    ...textSlideOf(id, heading),
    sentence: plainSentence(text),
  });
  const title = textSlide('title', words.title, words.subtitle);
  const summary: SlideStep = {
    ...textSlide('figure-2', words.summary.heading, words.summary.lines.join('\n')),
    isList: true,
  };

  const steps = CORE_SECTIONS.flatMap((section, n) => {
    const { id, minutes, exercises } = section;
    const parts = section.notes.map((name) => slideOf(section, name));
    const notes = [...parts.map(({ inPart }) => inPart?.notes), words.notes[id]].filter(Boolean).join('\n');
    const inPart = { title: words.sections[id], notes };
    const slides = section.slides.split(' ').map((slide, i): SlideStep => {
      const asked = exercises.at(i);
      const { exercise, marking, section: source } = (asked && slideOf(section, asked).teaching) || {};
      const one = {
        ...joined(section, slide.split('+')),
        inPart,
        ...(exercise && { teaching: { exercise, marking, section: source } }),
      };
      return i > 0 ? one : { ...one, notes: [notes, one.notes].filter(Boolean).join('\n'), source: parts[0].source };
    });
    const all = [
      ...(n === 0 ? [title] : []),
      ...slides,
      ...(n + 1 === CORE_SECTIONS.length ? [{ ...summary, inPart }] : []),
    ];
    return all.map((slide, i) => (i === 0 ? { ...slide, part: inPart.title, minutes } : slide));
  });
  return { title: words.title, steps: steps.map(withoutLonePrediction), home: '#teach' };
}
