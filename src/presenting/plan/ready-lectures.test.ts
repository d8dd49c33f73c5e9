import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { COMPILED_TOURS, loadTour } from '../../activities/chapter/load-lesson';
import { loadStory } from '../../activities/chapter/load-story';
import { slidesOfSection, tourSectionsOf } from '../../content/ready-lectures';
import { defaultEditionOf, editionsOf, LECTURE_EDITIONS, READY_LECTURES } from '../../content/tours/catalog';
import { candidatesOf } from '../../engine/log-questions';
import { createLecture, LECTURE_LIMITS } from '../../engine/share/lecture-file';
import { frameAt } from '../../engine/trace/frame-at';
import { leadersOf } from '../../engine/trace/reach';
import { createLazyCache, LANGUAGES, LISTING_TEXTS, loadTexts, NOTICE_TEXTS, READY_LECTURE_TEXTS } from '../../i18n';
import { partsOf } from '../../steps/parts';
import { traceOfStep, viewOfStep } from '../../steps/step-stage';
import { violationAt } from '../../steps/violation-at';
import { importLinkCodec, violationsOf } from '../../store';
import { propertyTextsOf } from '../../store/texts/violation-text';
import { listingBlocks, withoutMarkup } from '../../tools/algorithm/listing-rows';
import { centralStepsOf, defaultPartOf, postPartsOf } from '../post/post-steps';
import { deckStepsOf } from '../slides/deck-steps';
import { listingSlidesOf } from '../slides/listing-slides';
import { loadCustomLecturePlan } from './custom-lecture-plan';
import { type SlideStep, textSlideOf, withoutRepeatedNotes, withSpeechInCaption } from './lecture-plan';
import { loadLecturePlan } from './load-plan';
import { isolateSlide, isolateStorySlide, lectureOfStory } from './slide-edits';
import * as storyPlan from './story-plan';
import { estimatedMinutes, plannedMinutesUntil } from './timing';

const links = await importLinkCodec();

const SLIDES = createLazyCache(async (id, language) => {
  const place = { source: { type: 'chapter', id }, stepId: null, time: null, until: null } as const;
  return (await loadLecturePlan(place, await loadTexts(language), links))!.plan.steps;
});

const slidesOf = (id: string, language = 'en') => SLIDES.load(id, language);

const captionsOf = (slides: readonly SlideStep[]) => slides.map(({ sentence }) => sentence.text);

describe.each(LANGUAGES)('in %s', (language) => {
  test.each(READY_LECTURES)('%s has its own captions only where it merges or skips steps', async (id) => {
    const { captions } = (await READY_LECTURE_TEXTS.load(language))[id];
    const slides = await slidesOf(id, language);
    const ids = slides.map((slide) => slide.id);
    expect(ids).toEqual(expect.arrayContaining(Object.keys(captions)));
    for (const section of tourSectionsOf(id)) {
      const { steps } = await loadTour(language, section.tour);
      for (const slide of slidesOfSection(section)) {
        const at = steps.findIndex((step) => step.id === slide.steps.at(-1));
        const neighbors = [at - 1, at + 1].map((i) => `${section.tour}-${steps[i]?.id}`);
        if (slide.id in captions) expect(ids, slide.id).not.toEqual(expect.arrayContaining(neighbors));
        else expect(slides[ids.indexOf(slide.id)].sentence).toEqual(steps[at].sentence);
      }
    }
  });

  test.each([
    ['45-minutes', 38, 45],
    ['second-lecture', 52, 60],
  ] as const)('by default, %s takes under %i of its %i minutes', async (id, most, planned) => {
    const slides = await slidesOf(defaultEditionOf(id), language);
    expect(estimatedMinutes(slides)).toBeLessThan(most);
    expect(estimatedMinutes(await slidesOf(id, language))).toBeGreaterThan(most);
    const targets = slides.map((_, i) => plannedMinutesUntil(slides, i + 1));
    expect(new Set(targets).size).toBe(slides.length);
    expect(targets.at(-1)).toBe(planned);
  });

  test('including the optional slides keeps what the default slides say about determinism', async () => {
    const term = language === 'zh-CN' ? '确定性' : 'deterministic';
    for (const edition of ['45-minutes-core', '45-minutes']) {
      const slide = (await slidesOf(edition, language)).find(({ id }) => id === 'tour-machines');
      expect(slide?.notes).toContain(term);
    }
  });

  test.each(LECTURE_EDITIONS)('%s puts each of its speaker notes on one slide', async (id) => {
    const slides = await slidesOf(id, language);
    for (const { tour, parts } of tourSectionsOf(id)) {
      const { steps } = await loadTour(language, tour);
      for (const line of steps.flatMap((step) => (parts.includes(step.id) ? step.notes!.split('\n') : [])))
        expect(
          slides.filter(({ notes }) => notes.includes(line)),
          line,
        ).toHaveLength(1);
    }
  });

  test('one of the four polls is Figure 7, and its answer names the servers that can win', async () => {
    const polls = (await slidesOf(defaultEditionOf('45-minutes'), language)).filter(({ isQuestion }) => isQuestion);
    expect(polls).toHaveLength(4);
    const [{ choices, answer }] = polls.find(({ id }) => id === 'figure-7-who')!.poll!.parts;
    const [{ table }] = (await COMPILED_TOURS.load(language, 'figure-7')).scenes;
    expect(choices[answer[0]].match(/S\d/g)).toEqual(
      candidatesOf(table).flatMap(({ name, canWin }) => (canWin ? name : [])),
    );
  });

  test.each(READY_LECTURES)(
    'each default picture of %s has one sentence, and its speech in the notes',
    async (lecture) => {
      const slides = (await slidesOf(defaultEditionOf(lecture), language)).filter(
        ({ heading }) => heading === undefined,
      );
      const { script } = (await READY_LECTURE_TEXTS.load(language))[lecture];
      expect(slides.map(({ id }) => id)).toEqual(Object.keys(script));
      for (const { id, sentence, speech, notes } of slides) {
        expect(sentence.text.match(/[.?](?!\d)|[。？]/g), id).toHaveLength(1);
        expect(notes.split('\n')[0], id).toBe(speech);
        expect(speech, id).not.toContain('{word}');
      }
    },
  );

  test.each([[READY_LECTURES], [READY_LECTURES.map(defaultEditionOf)]])(
    'in %j, a safety property is introduced before a slide reports it broken',
    async (editions) => {
      const notices = await NOTICE_TEXTS.load(language);
      const slides = (await Promise.all(editions.map((id) => slidesOf(id, language)))).flat();
      const shown = deckStepsOf(slides, false).map(({ step }) => step);
      const reports = shown.flatMap((slide, i) => {
        if (slide.heading !== undefined || violationAt(traceOfStep(slide), slide.time) === null) return [];
        const { name } = propertyTextsOf(violationsOf(traceOfStep(slide))[0].property, notices);
        const isKnown = captionsOf(shown.slice(0, i)).join().toLowerCase().includes(name.toLowerCase());
        return { id: slide.id, name, isKnown };
      });
      expect(reports.length).toBeGreaterThan(3);
      expect(reports.filter(({ isKnown }) => !isKnown)).toEqual([]);
    },
  );
});

test.each([
  ['45-minutes', 45],
  ['second-lecture', 60],
])('%s plans %i minutes, ends each section with its rule, and exports every slide', async (id, minutes) => {
  const slides = await slidesOf(id);
  expect(plannedMinutesUntil(slides, slides.length)).toBe(minutes);
  for (const { steps } of partsOf(slides).filter(({ id, steps }) => id !== 'figure-7-who' && !steps[0].isList))
    expect(steps.findLast(({ isList }) => !isList)?.frames).toBe('rule');
  expect(deckStepsOf(slides, false).flatMap(({ step }) => (step.played === undefined ? step : []))).toEqual(slides);
});

test('the first lecture uses the paper’s names, and its exercises include log repair', async () => {
  const slides = await slidesOf('45-minutes');
  for (const name of ['commitIndex', 'matchIndex', 'prevLogIndex', 'votedFor', 'RPC', 'etcd'])
    expect(captionsOf(slides.filter(({ heading }) => heading === undefined)).join()).toContain(name);
  const repair = (await loadStory('en', 'tour-2'))!.steps.find(({ id }) => id === 'repair')!;
  expect(slides.flatMap(({ teaching }) => teaching?.exercise ?? [])).toContain(repair.teaching?.exercise);
});

test('the default slides cover the paper’s sections 2 and 5, and the full edition has all of them too', async () => {
  const slides = await slidesOf(defaultEditionOf('45-minutes'));
  const shown = captionsOf(slides).join();
  const properties = [
    'Election Safety',
    'Leader Append-Only',
    'Log Matching',
    'Leader Completeness',
    'State Machine Safety',
  ];
  for (const words of ['Paxos', '2f + 1', 'commitIndex', 'matchIndex', 'votedFor', ...properties])
    expect(shown).toContain(words);
  for (const words of ['deterministic', 'round trip', 'no-op'])
    expect(captionsOf(slides.map(withSpeechInCaption)).join()).toContain(words);
  expect(slides.filter(({ picture }) => picture?.arrangement === 'roles')).toHaveLength(1);
  const full = (await slidesOf('45-minutes')).map(({ id }) => id);
  expect(slides.filter(({ id, frames }) => !frames && !full.includes(id))).toEqual([]);
});

test('the second lecture outlines its proof, ends with single-server changes, and skips the obvious polls', async () => {
  const slides = await slidesOf(defaultEditionOf('second-lecture'));
  expect(slides.flatMap(({ id, isList }) => (isList ? id : []))).toEqual(['proof-outline', 'one-server', 'summary']);
  expect(slides.filter(({ id, poll }) => poll && /retry|twice|behind|install/.test(id))).toEqual([]);
});

test('no slide hides a server, since a visible commit could depend on it', async () => {
  const slides = (await Promise.all(LECTURE_EDITIONS.map((id) => slidesOf(id)))).flat();
  expect(slides.filter(({ picture }) => picture?.focus).map(({ id }) => id)).toEqual([]);
});

test('a deck numbers its slides like the lecture, although it adds the outcome of a wrong answer', async () => {
  const slides = await slidesOf(defaultEditionOf('45-minutes'));
  const numbers = slides.flatMap(({ id }, i) => (id === 'tour-lacks' ? [`${i + 1}`, `${i + 1}a`] : `${i + 1}`));
  expect(deckStepsOf(slides, false).map(({ number }) => number)).toEqual(numbers);
});

test('a GIF shows an election by default', async () => {
  const part = defaultPartOf(postPartsOf({ title: '', steps: await slidesOf(defaultEditionOf('45-minutes')) }));
  expect(centralStepsOf(part).map(({ id }) => id)).toEqual(['tour-candidate', 'tour-leader']);
});

test('an instructor’s notes replace the speech, and a handout prints only what remains of it', async () => {
  const step = { type: 'chapter', chapter: defaultEditionOf('45-minutes'), cue: 'tour-term' } as const;
  const { sentence, speech, notes: builtIn } = (await slidesOf(step.chapter)).find(({ id }) => id === step.cue)!;
  const steps = [step, { ...step, notes: `${builtIn}\nAsk Row 3.` }, { ...step, notes: 'Private' }];
  const { steps: slides } = await loadCustomLecturePlan(createLecture('', steps), {
    texts: await loadTexts('en'),
    links,
  });
  expect(slides.map(({ notes }) => notes)).toEqual([builtIn, `${builtIn}\nAsk Row 3.`, 'Private']);
  const printed = `${sentence.text} ${speech}`;
  expect(captionsOf(slides.map(withSpeechInCaption))).toEqual([printed, printed, sentence.text]);
  expect(withoutRepeatedNotes(slides[1], undefined)).not.toContain(speech);
});

test('the pictures in each section of the first lecture show its elections', async () => {
  const leadersIn = (slide: SlideStep) =>
    leadersOf(frameAt(traceOfStep(slide), slide.time))
      .map(({ name, term }) => `${name}@${term}`)
      .join('+') || 'none';
  const sections = partsOf(await slidesOf('45-minutes')).filter(({ steps }) => !steps[0].isList);
  const stories = sections.map(({ steps }) =>
    steps
      .filter(({ heading, isOptional }) => heading === undefined && !isOptional)
      .map(leadersIn)
      .filter((leaders, i, all) => leaders !== all[i - 1])
      .join(' '),
  );
  expect(stories.slice(1, 5)).toEqual(['none S1@1', 'S1@1', 'S1@1 none S2@4', 'S2@1 S5@2+S2@1 S5@2 S1@4']);
  expect(stories.slice(6, 9)).toEqual(['none S3@4', 'none', 'S1@1 none S1@3 none S3@4 S1@3 none']);
});

test('the estimate counts 130 words a minute, 15 seconds a slide, and 90 seconds a poll', () => {
  const slide = textSlideOf('1', 'word '.repeat(65));
  expect(estimatedMinutes([slide, { ...slide, isQuestion: true }])).toBe(3);
  expect(estimatedMinutes([{ ...slide, speech: slide.heading }])).toBe(1.25);
});

test('the times that an instructor entered still end where they did', async () => {
  const steps = [
    { type: 'part', chapter: 'tour-2', cue: 'repair', minutes: 7 },
    { type: 'text', title: 'Break', minutes: 5 },
    { type: 'chapter', chapter: 'tour', cue: 'apart', minutes: 2 },
  ] as const;
  const { steps: slides } = await loadCustomLecturePlan(createLecture('', steps), {
    texts: await loadTexts('en'),
    links,
  });
  expect([2, 1, 0].map((left) => plannedMinutesUntil(slides, slides.length - left))).toEqual([7, 12, 14]);
});

test('the repair continues the story of the consistency check', async () => {
  const slides = await slidesOf(defaultEditionOf('45-minutes'));
  const announced = slides.filter((slide) => !slide.heading && viewOfStep(slide, slides).notice === 'newExample');
  expect(announced.map(({ id }) => id)).toEqual(['tour-five', 'tour-2-append-again', 'tour-2-on-majority']);
});

test('only the deck of a ready-made lecture ends with the pseudocode', async () => {
  const texts = await LISTING_TEXTS.load('en');
  const printed = captionsOf(listingSlidesOf({ title: '', steps: await slidesOf('45-minutes') }, texts)).join();
  for (const { text } of listingBlocks(texts).flat()) expect(printed).toContain(withoutMarkup(text));
  // Decks print the notation without bold, so only quotation marks set its keywords apart.
  for (const keyword of ['stop', 'reject', 'raise']) expect(printed).toContain(`“${keyword}`);
  expect(listingSlidesOf({ title: '', steps: await slidesOf('tour') }, texts)).toEqual([]);
});

test.each([...editionsOf('45-minutes'), 'second-lecture-core', 'second-lecture'])(
  'any slide of %s can be edited or removed on its own, in a copy too',
  async (id) => {
    const context = { texts: await loadTexts('en'), links };
    const slides = await slidesOf(id);
    const plan = (await storyPlan.loadStoryPlan(id, 'en'))!;
    // Each edit below would otherwise rebuild this same plan several times.
    const loader = vi.spyOn(storyPlan, 'loadStoryPlan').mockResolvedValue(plan);
    onTestFinished(() => loader.mockRestore());
    const copy = lectureOfStory(id, plan);
    const copied = (await loadCustomLecturePlan(copy, context)).steps;
    for (const [i, slide] of slides.entries()) {
      const { lecture, at } = (await isolateStorySlide(copy, slide.id, 'en'))!;
      expect(await isolateSlide(copy, copied, copied[i].id, 'en')).toEqual({ lecture, at });
      const shorter = await loadCustomLecturePlan({ ...lecture, steps: lecture.steps.toSpliced(at, 1) }, context);
      // A question whose answer was removed gets a slide that only states the answer.
      const rest = shorter.steps.filter((one) => !/^\d+-answer$/.test(one.id));
      expect(captionsOf(rest), slide.id).toEqual(captionsOf(slides.toSpliced(i, 1)));
      expect(slide.sentence.text.length, slide.id).toBeLessThanOrEqual(LECTURE_LIMITS.caption);
    }
  },
);

test('a rule slide shows its code, also in a copy, but not in the first tour', async () => {
  const codeIn = (slides: readonly SlideStep[]) =>
    slides.flatMap(({ ruleCode = [] }) => ruleCode.map(({ link }) => link.address.split('&line=')[1]));
  const lit = ['becomeLeader', 'consistencyCheck', 'deleteConflict', 'upToDate', 'commitOwnTerm'];
  const edition = defaultEditionOf('45-minutes');
  const copy = lectureOfStory(edition, (await storyPlan.loadStoryPlan(edition, 'en', null))!);
  expect(codeIn(await slidesOf(edition))).toEqual(lit);
  expect(codeIn((await loadCustomLecturePlan(copy, { texts: await loadTexts('en'), links })).steps)).toEqual(lit);
  expect(codeIn(await slidesOf('tour-2'))).toEqual(['apply', ...lit.slice(1), 'save']);
  expect(codeIn(await slidesOf('tour'))).toEqual([]);
});
