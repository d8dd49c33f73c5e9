/** Finds the events that a reader would notice during a step but that its caption doesn't mention. */
import type { Language } from '../../i18n';
import { labeledChangesBetween } from '../../picture/stage/scene/labeled-changes';
import { traceOfStep } from '../../steps/step-stage';
import type { PlayedStep } from './played-steps';
import { eventsDuring, startOfPlay } from './step-events';

/** The ways that captions mention each event. Add to them when you find a better wording. */
const MENTIONS: Readonly<Record<string, Readonly<Record<Language, RegExp>>>> = {
  'a “says no” label': {
    en: /reject|denies|(votes?|says) no|turns? \w+ down|split vote|loses|second try/,
    'zh-CN': /拒绝|不投|选票瓜分|落选/,
  },
  'an election that the winner loses first': { en: /tries again|second try|loses/, 'zh-CN': /再选|落选/ },
  'a new leader': {
    en: /\bwins?\b|\belects?\b|(becomes?|makes it) the leader|takes over|new leader|two leaders/,
    'zh-CN': /当选|选出|赢|成为领导者|两个领导者/,
  },
  'a deletion': { en: /delete|overwrit|replace|repair|lost/, 'zh-CN': /删|覆盖|修复|丢/ },
};

export function findUnmentionedEvents(played: PlayedStep, language: Language): string[] {
  const { id, before, step } = played;
  const events = eventsDuring(played);
  if (events.length === 0) return [];
  const serversThat = (kind: string) => events.flatMap((event) => (event.kind === kind ? event.server : []));
  const { picture = {}, sentence, time } = step;
  // After a wrong choice, the reader already knows that their own server said no.
  const chooser = step.picture?.isHarm ? before.picture?.you : undefined;
  const happened = {
    'a “says no” label': labeledChangesBetween(traceOfStep(step), startOfPlay(played), time, picture).some(
      ({ kind, server }) => kind === 'refuses' && server !== chooser,
    ),
    'an election that the winner loses first':
      serversThat('denies').length > 0 &&
      serversThat('wins').some((winner) => serversThat('runs').filter((server) => server === winner).length > 1),
    'a new leader': serversThat('wins').length > 0,
    'a deletion': serversThat('deletes').length > 0,
  };
  return Object.entries(happened)
    .filter(([event, hasHappened]) => hasHappened && MENTIONS[event][language]?.test(sentence.text) === false)
    .map(([event]) => `${id} shows ${event}, but says: ${sentence.text}`);
}
