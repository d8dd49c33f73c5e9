/**
 * Checks that every step of every chapter occurs in its run, has a caption in every language, and that the caption is
 * true.
 */
import { describe, expect, test } from 'vitest';
import { parseSentence } from '../../engine/scenario-text/syntax/sentences';
import { clientRequestUpdate } from '../../engine/trace/explain/detect-server-changes';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import {
  CHAPTER_LIST_TEXTS,
  fillCaptionPlaceholders,
  LANGUAGES,
  loadChapterCaptions,
  tryItTextAtStep,
} from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { findProtocolViolations } from '../../testing/runs/protocol-run-helpers';
import { findContradictedClaims } from '../../testing/teaching/find-false-caption-claims';
import { FROZEN_CHAPTER_IDS } from '../../upgrade/chapters/catalog';
import { lastClientRequestAt } from '../protocols/chapter-helpers';
import { COMPARED_PROTOCOLS } from '../protocols/comparison-runs';
import { findScenario } from '../scenarios';
import { THUMBNAIL_STEPS } from '../thumbnail-steps';
import { READY_LECTURES, TOURS } from '../tours/catalog';
import {
  CHAPTERS,
  type Chapter,
  type ClusterAtStep,
  captionValuesAt,
  clusterAtStep,
  type LocatedStep,
  locateSteps,
  runOfChapterAct,
  stepToOpenInSandbox,
  tryItValuesAt,
} from '.';

const STEPS_MAX = 30;
/** A Han character is twice as wide as a letter. */
const isWide = (text: string) => /\p{sc=Han}/u.test(text);
const captionMax = (text: string) => (isWide(text) ? 72 : 140);
/** The most times that a caption may name a server before the reader loses track. */
const NAMES_MAX = 5;
/** The suggestion to try something may be a little longer than a caption. */
const tryMax = (text: string) => (isWide(text) ? 80 : 180);

const chapters = await Promise.all(CHAPTERS.map(async (entry) => (await entry.load()).chapter));
const contents = await Promise.all(
  LANGUAGES.map(async (language) => [language, await CHAPTER_LIST_TEXTS.load(language)] as const),
);

const positionsOf = (chapter: Chapter): readonly LocatedStep[] => {
  const positions = locateSteps(chapter);
  if (!positions.ok) throw new Error(`${positions.error} is not found`);
  return positions.value;
};

/** Digits, server names and numbers in words, which a caption must take from the state. */
const BARE_FACT = /\d|\b(two|three|four|five|six|seven|eight|nine|ten)\b|[两三四五六七八九十百](?=[台票份个条封次位])/i;
/** Words that look like facts but are not. */
const HARMLESS =
  /\b(Two leaders|[Tt]wo-phase|two leaders|two servers|two followers|two logs|Figure 7|Figure 8|in 2015)\b|两个|两位|两份日志|图 [78]|2015 年/g;

for (const chapter of chapters) {
  describe(chapter.id, async () => {
    const positions = positionsOf(chapter);
    const steps = positions.map((position) => ({ position, at: clusterAtStep(chapter, position) }));
    const last = positions.findLast(({ step }) => !step.aside) ?? positions[0];
    const toTryValues = positions.map((position) => tryItValuesAt(chapter, positions, position));

    test('all steps are found in order, and there are not too many', () => {
      expect(positions.map(({ step }) => step.id)).toEqual(
        chapter.acts.flatMap((act) => act.steps.map(({ id }) => id)),
      );
      expect(new Set(positions.map(({ step }) => step.id)).size).toBe(positions.length);
      expect(positions.length).toBeLessThanOrEqual(STEPS_MAX);
      for (const [i, position] of positions.entries()) {
        const before = positions[i - 1];
        if (before?.act === position.act) expect(position.time).toBeGreaterThan(before.time);
        expect(
          position.step.part !== undefined || (i > 0 && before.act === position.act),
          `${position.step.id} begins a part`,
        ).toBe(true);
      }
    });

    for (const { position, at } of steps) {
      test(`${position.step.id}: its claim is true, but not always`, () => {
        expect(position.step.holds?.(at)).toBe(true);
        const others = steps.filter((other) => other.position !== position);
        const isTold = others.some((other) => !holdsAt(position, other.at));
        expect(isTold, 'a claim that is always true says nothing').toBe(true);
      });
    }

    test('the servers and cells that a step names are in its picture', () => {
      for (const {
        position: { step },
        at,
      } of steps) {
        expect(at.ids, step.id).toEqual(expect.arrayContaining([...(step.about?.servers ?? [])]));
        for (const { servers, to } of step.about?.cells ?? []) {
          expect(chapter.logs !== false || chapter.words || step.stage !== undefined, step.id).toBe(true);
          expect(
            servers.filter((id) => at.view(id).log.index < to),
            step.id,
          ).toEqual([]);
        }
      }
    });

    test('a candidate beside a leader is something that the step is about', () => {
      const strays = steps.flatMap(({ position: { step, act }, at }) => {
        if (at.leaders.length === 0 || chapter.acts[act].scenario.run.protocol || chapter.acts[act].sideBySide)
          return [];
        return at.candidates.filter((id) => !step.about?.servers?.includes(id)).map((id) => `${step.id}: S${id}`);
      });
      expect(strays).toEqual([]);
    });

    for (const language of LANGUAGES) {
      const words = await loadChapterCaptions(language, chapter.id);
      const { common, citation } = loadAllTextsSync(language);

      test(`${language}: it has all its texts, and no others`, () => {
        expect(Object.keys(words.steps)).toEqual(positions.map(({ step }) => step.id));
        const parts = positions.flatMap(({ step }) => step.part ?? []);
        expect(Object.keys(words.parts)).toEqual(parts);
        expect(words.tryIt.trim()).not.toBe('');
        const asked = positions.flatMap(({ step }) => words.steps[step.id].ask ?? []);
        expect([0, parts.length]).toContain(asked.length);
        for (const ask of asked) expect(ask.length, ask).toBeLessThanOrEqual(tryMax(ask));
      });

      test(`${language}: what it says to try can be done where it says so, and not on many steps in a row`, () => {
        const tasks = positions.map((position) => tryItTextAtStep(words, position.step.id, position === last));
        expect(tasks.filter((task, i) => task !== null && task === tasks[i - 1])).toEqual([]);
        for (const [i, { position }] of steps.entries()) {
          const taken = stepToOpenInSandbox(positions, position);
          const { at } = steps[taken.index];
          const text = fillCaptionPlaceholders(tasks[i] ?? '', toTryValues[i], common);
          const { off } = runOfChapterAct(chapter, taken.act).run.config.options;
          if (text !== '' && off.length > 0)
            expect(text, `${position.step.id}: without ${off}`).toMatch(/\brules?\b|规则/i);
          for (const [name, id] of text.matchAll(/S(\d)/g))
            expect(at.host(Number(id)).status, `${position.step.id}: ${name} in “${text}”`).toBe('up');
          if (/\bthe leader\b|领导者/.test(text))
            expect(at.leaders, `${position.step.id}: the leader in “${text}”`).not.toEqual([]);
        }
      });

      test(`${language}: no server that a caption names is dimmed`, () => {
        const dimmed = steps.flatMap(({ position: { step, act }, at }) => {
          if (step.showsVerdicts || chapter.acts[act].sideBySide !== undefined) return [];
          const { say, predict } = words.steps[step.id];
          const text = `${say} ${predict?.question ?? ''}`;
          const said = fillCaptionPlaceholders(text, captionValuesAt(step, at), common);
          const missing = at.ids.filter((id) => said.includes(`S${id}`) && !step.about?.servers?.includes(id));
          return missing.map((id) => `${step.id}: S${id}`);
        });
        expect(dimmed).toEqual([]);
      });

      test(`${language}: what it counts is what one sees`, () => {
        const wrong = steps.flatMap(({ position, at }) => {
          if (position.step.showsVerdicts) return [];
          const said = fillCaptionPlaceholders(
            words.steps[position.step.id].say,
            captionValuesAt(position.step, at),
            common,
          );
          return findContradictedClaims(language, said, at).map((part) => `${position.step.id}: ${part}`);
        });
        expect(wrong).toEqual([]);
      });

      test(`${language}: the reader guesses once or twice in the core, with the same answer in each language`, async () => {
        const english = await loadChapterCaptions('en', chapter.id);
        const asking = steps.filter(
          ({ position }) =>
            (words.steps[position.step.id].predict ?? english.steps[position.step.id].predict) !== undefined,
        );
        const isCore =
          CHAPTERS.findIndex(({ id }) => id === chapter.id) <= CHAPTERS.findIndex(({ id }) => id === 'earlier-terms');
        expect(isCore ? [1, 2] : [0]).toContain(asking.length);
        for (const { position, at } of asking) {
          const { question = '', options = [], right = -1 } = words.steps[position.step.id].predict ?? {};
          expect(right).toBe(english.steps[position.step.id].predict?.right);
          expect(options[right]).toBeDefined();
          expect(positions[position.index + 1].act, 'the same run answers').toBe(position.act);
          expect(positions[position.index + 1].step.aside && !position.step.aside, 'the answer is skipped').toBeFalsy();
          const asked = [question, ...options].join(' ');
          expect(fillCaptionPlaceholders(asked, captionValuesAt(position.step, at), common)).not.toMatch(/[{}]/);
        }
      });

      for (const { position, at } of steps) {
        test(`${language}: ${position.step.id} takes its facts from the state, and is short`, () => {
          const { say, tryIt, predict } = words.steps[position.step.id];
          const facts = captionValuesAt(position.step, at);
          const said = parseSentence(fillCaptionPlaceholders(say, facts, common)).text;
          expect(said).not.toMatch(/[{}]|[一二三四五六七八九] /);
          expect(said.length, said).toBeLessThanOrEqual(captionMax(said));
          expect(said.match(/S\d/g)?.length ?? 0, said).toBeLessThanOrEqual(NAMES_MAX);
          // A run that was written for the chapter determines who does what, so its captions may name servers and
          // numbers.
          const isPlanned = chapter.acts[position.act].scenario.id === null;
          if (!isPlanned) expect(say.replace(/\{\w+\}/g, '').replace(HARMLESS, '')).not.toMatch(BARE_FACT);
          expect(citation(position.step.section)).toMatch(/§|Figure|图|\(\d{4}\)/);
          const toTry = fillCaptionPlaceholders(tryIt ?? words.tryIt, toTryValues[position.index], common);
          expect(toTry).not.toMatch(/[{}]/);
          expect(toTry.length).toBeLessThanOrEqual(tryMax(toTry));
          const own = Object.keys(position.step.facts?.(at) ?? {});
          const unused = own.filter((name) => !`${say} ${tryIt} ${predict?.question}`.includes(`{${name}}`));
          expect(unused, 'facts that nobody reads').toEqual([]);
        });
      }
    }

    test('where the closing task is to write, no write that was lost comes back by itself', async () => {
      if (!/\bwrite\b/i.test((await loadChapterCaptions('en', chapter.id)).tryIt)) return;
      const taken = stepToOpenInSandbox(positions, last);
      const { run } = runOfChapterAct(chapter, taken.act);
      const trace = createTrace({ ...run, actions: run.actions.filter(({ at }) => at <= taken.time) } as typeof run);
      const again = transitionsBetween(trace, taken.time, taken.time + 2 * run.config.clients.timeout)
        .flatMap((step) => clientRequestUpdate(step) ?? [])
        .flatMap(({ status, operation }) => (status === 'again' && operation.type === 'put' ? operation : []))
        .map(({ key, value }) => `${key}=${value}`);
      const shown = steps.filter(({ position }) => position.act === taken.act && position.time <= taken.time);
      const isLost = (text: string) =>
        shown.some(({ at }) => at.serversStoring(text).length > 0) &&
        clusterAtStep(chapter, taken).serversStoring(text).length === 0;
      expect(again.filter(isLost)).toEqual([]);
    });

    test('no promise is broken, unless a rule is off', async () => {
      for (const { scenario } of chapter.acts) {
        if (scenario.id !== null) expect(findScenario(scenario.id)).toBe(scenario);
        const isOff = scenario.run.config.options.off.length > 0;
        const isBroken = (await findProtocolViolations(scenario.run, scenario.until)).length > 0;
        // A chapter's custom run may turn a rule off and stay safe, because some rules of other protocols only save
        // time.
        if (isBroken || scenario.id !== null) expect(isBroken).toBe(isOff);
      }
    });
  });
}

/** Whether a step's claim holds for a given state. A claim that throws there counts as false. */
function holdsAt({ step }: LocatedStep, at: ClusterAtStep): boolean {
  try {
    return step.holds?.(at) === true;
  } catch {
    return false;
  }
}

test('the list of chapters matches the chapters, with a title for each in all languages', () => {
  expect(chapters.map(({ id }) => id)).toEqual(CHAPTERS.map(({ id }) => id));
  for (const chapter of chapters)
    expect(positionsOf(chapter).map(({ step }) => step.id)).toContain(THUMBNAIL_STEPS[chapter.id]);
  for (const [language, titles] of contents) {
    const ids = [...TOURS, ...CHAPTERS].map(({ id }) => id);
    expect(Object.keys(titles).sort(), language).toEqual([...ids, ...READY_LECTURES, ...FROZEN_CHAPTER_IDS].sort());
  }
});

test('the table of outcomes says what became of each request', async () => {
  const chapter = chapters.find(({ id }) => id === 'same-trouble')!;
  const { outcomes = {} } = await loadChapterCaptions('en', chapter.id);
  /** What each word claims about the request, at the failure's verdict and once the failure is over. */
  const CLAIMS: Readonly<Record<string, string>> = {
    'Carries on': 'done done',
    'Majority carries on': 'done done',
    Blocks: 'waits refused',
    Aborts: 'refused refused',
    Waits: 'waits done',
    'Slows down': 'waits done',
  };
  const verdicts = { dies: 'answered', splits: 'through', gone: 'nobody', slow: 'not-waiting' };
  expect(Object.keys(outcomes)).toEqual(Object.keys(verdicts));
  const positions = positionsOf(chapter);
  for (const [part, stepId] of Object.entries(verdicts)) {
    const verdict = positions.find(({ step }) => step.id === stepId)!;
    const moments = [verdict, positions.findLast(({ act }) => act === verdict.act)!];
    for (const id of COMPARED_PROTOCOLS) {
      const statuses = moments.map((at) => lastClientRequestAt(clusterAtStep(chapter, at).of(id).cluster.clients));
      expect(statuses.map((request) => request?.status).join(' '), `${part}: ${id}`).toBe(CLAIMS[outcomes[part][id]]);
    }
  }
});

test('the checks detect a false claim, a placeholder without a fact, and a bare number', () => {
  const chapter = chapters.find(({ id }) => id === 'election-restriction')!;
  const [first, second] = positionsOf(chapter);
  expect(second.step.holds?.(clusterAtStep(chapter, first))).toBe(false);
  const { common } = loadAllTextsSync('en');
  expect(fillCaptionPlaceholders('{nobody} leads', {}, common)).toMatch(/[{}]/);
  for (const text of ['S3 leads', 'three votes', 'term 4', '{a} 得到三票']) {
    expect(text.replace(/\{\w+\}/g, '')).toMatch(BARE_FACT);
  }
});
