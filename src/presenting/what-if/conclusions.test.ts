/**
 * Crashes a server (C) or partitions the network (P) on slides of the 45-minute lecture, and checks the last caption
 * against a simulation of the resulting run.
 */
import { describe, expect, test } from 'vitest';
import { defaultEditionOf } from '../../content/tours/catalog';
import { type Entry, entriesBetween } from '../../engine/cluster-model';
import type { Run } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { LANGUAGES, LECTURE_TEXTS } from '../../i18n';
import { importLinkCodec } from '../../store';
import { lectureCommandForKey } from '../../store/commands/lecture-commands';
import type { UiCommandContext } from '../../store/commands/ui-command';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { parseLectureAddress } from '../lecture-address';
import { LectureSession } from '../lecture-session';
import type { LecturePlan, SlideStep } from '../plan/lecture-plan';
import { loadStoryPlan } from '../plan/story-plan';
import { captionOfMoment } from './moment-caption';
import { momentsOf } from './what-if';

/**
 * The slides, grouped by the write that they're about. A language model labeled them from the captions and pictures.
 */
const SLIDES_ABOUT = {
  tea: 'copies log confirm committed answer commits steps-down overwritten roles kept 2-longest-again 2-last-term 2-restriction 2-uncopied 2-returns 2-counted 2-rival-returns 2-rival-wins 2-figure-8 2-not-committed 2-own-term 2-rival-refused 2-disk-first',
  milk: 'disagree users enough machines what-if silence split first lacks refused wins stuck 2-prev-log 2-log-matching 2-repair 2-no-holes 2-match-index 2-on-majority',
  cake: '2-append-again 2-second-try 2-conflict 2-with-it',
  jam: '2-check 2-rival available',
  honey: 'waits',
};
const CHINESE: Readonly<Record<string, string>> = { tea: '茶', milk: '牛奶', cake: '蛋糕', jam: '果酱', honey: '蜂蜜' };

const links = await importLinkCodec();

/**
 * Presses a key on a slide, and then Next until the lecture resumes. Returns the run, time, and moment at each stop.
 */
function playOut(plan: LecturePlan, slide: SlideStep, key: string) {
  const { store } = createFakeEnvironment({ hash: '#seed=0&t=0.001', reduced: true });
  const ignore = () => undefined;
  const browser = { hidden: () => false, clock: () => 0, token: () => '', savedState: null, onLeave: () => ignore };
  const address = parseLectureAddress(`#lecture=45-minutes&cue=${slide.id}`)!;
  const session = new LectureSession(
    store,
    plan,
    address,
    { ...browser, replaceState: ignore, openWindow: ignore },
    links,
  );
  const press = { key, ctrlKey: false, metaKey: false, altKey: false, shiftKey: false };
  lectureCommandForKey(press, true)!.entry.run({ store } as UiCommandContext, key);
  const stops = [];
  while (session.state().improvised && stops.length < 30) {
    const [run, time] = [store.getState().session.run as Run, store.time()];
    stops.push({ run, time, moment: momentsOf(run, slide, plan.steps).findLast(({ at }) => at <= time)! });
    session.controls.next();
  }
  expect(session.state()).toMatchObject({ improvised: false, place: { index: plan.steps.indexOf(slide) } });
  session.dispose();
  return stops;
}

const valueIn = ({ command }: Entry) =>
  command.type === 'client' && command.operation.type === 'put' ? [command.operation.value] : [];
const valuesIn = (log: Entry, upTo = log.index) => entriesBetween(log, 1, upTo).flatMap(valueIn);

/** The facts about a run, from its servers' logs and commit indexes alone. */
function factsOf(run: Run, time: number) {
  const trace = createTrace(run);
  const [first, { servers }] = [frameAt(trace, 0), frameAt(trace, time)];
  const given = first.servers.flatMap(({ log }, i) => valuesIn(log, run.config.initial?.[i].committed ?? 0));
  const reached = transitionsBetween(trace, 0, time).flatMap(({ after }) =>
    after ? valuesIn(after.log, after.commitIndex) : [],
  );
  const rank = ({ term, index }: Entry) => 1000 * term + index;
  const electable = servers.filter(
    ({ log }) => 2 * servers.filter((voter) => rank(voter.log) <= rank(log)).length > servers.length,
  );
  const has = (id: number, word: string) => valuesIn(servers[id - 1].log).includes(word);
  return {
    servers,
    has,
    committed: [...given, ...reached],
    electable,
    stored: servers.flatMap(({ log }) => valuesIn(log)),
  };
}

describe.each(LANGUAGES)('in %s', async (language) => {
  const plan = (await loadStoryPlan(defaultEditionOf('45-minutes'), language))!;

  const texts = (await LECTURE_TEXTS.load(language)).whatIf;
  const { says, words } = texts;
  const slides = sampleUnlessFull(
    plan.steps.filter(({ heading }) => heading === undefined),
    10,
  );

  /** Every sentence about the write that would be true. */
  function trueSentences(word: string, facts: ReturnType<typeof factsOf>): string[] {
    const { servers, has, committed, electable, stored } = facts;
    const entry = `“${word}”`;
    const leaders = servers.filter(({ role, status }) => role === 'leader' && status === 'up');
    if (!stored.includes(word)) return [says.discarded({ entry })];
    if (!committed.includes(word))
      return [
        says.undecided({ entry }),
        ...leaders.flatMap(({ id }) => (has(id, word) ? [] : says.leftover({ server: id, entry }))),
      ];
    const threats = electable.filter(({ id }) => !has(id, word));
    const isDoomed = threats.length === electable.length;
    if (threats.length > 0)
      return threats.flatMap(({ id: server }) => [
        says.unsafe({ entry, isDoomed, isRuleOff: true, isWiped: false }),
        says.lostCommit({ server, entry }),
      ]);
    const added = words.filter((one) => committed.includes(one));
    return [
      says.survives({ entry, earlier: null }),
      ...added.map((one) => says.survives({ entry: `“${one}”`, earlier: entry })),
    ];
  }

  describe.each(['c', 'p'])('the key %s', (key) => {
    test.each(slides.map((slide) => [slide.id, slide] as const))('on %s', (id, slide) => {
      const stops = playOut(plan, slide, key);
      const { run, time, moment } = stops[stops.length - 1];
      const before = factsOf(slide.run as Run, slide.time).stored;
      const allowed = [...before, ...words];
      const sent = run.actions.flatMap(({ at, action }) =>
        at > slide.time && action.type === 'clientRequest' && action.operation.type === 'put'
          ? action.operation.value
          : [],
      );
      const named = stops.flatMap((stop) => captionOfMoment(stop.moment, slide, texts).match(/(?<=“)[^”]+/g) ?? []);
      expect(sent.filter((word) => !words.includes(word))).toEqual([]);
      expect(named.filter((word) => !allowed.includes(word))).toEqual([]);

      const [english] =
        Object.entries(SLIDES_ABOUT).find(([, ids]) => ids.split(' ').includes(id.replace('tour-', ''))) ?? [];
      expect(english === undefined).toBe(before.length === 0);
      const word = english ? (language === 'zh-CN' ? CHINESE[english] : english) : sent[0];
      if (word === undefined) return expect(named).toEqual([]);
      const conclusion = captionOfMoment({ ...moment, says: moment.says.slice(-1) }, slide, texts);
      expect(trueSentences(word, factsOf(run, time))).toContain(conclusion);
    });
  });
});
