/** Exports a lecture as a reveal.js deck, which opens from its folder without a server. */

import { encodeAnyRun } from '../../engine/protocols/run-link';
import type { Sentence } from '../../engine/scenario-text';
import { forAudience } from '../../engine/share/for-audience';
import { embedRelativeUrl } from '../../engine/share/serialize-embed-options';
import { escapeHtml } from '../../engine/share/text-encoding';
import { runOfRaftGroup, withBookmarks } from '../../engine/sim';
import type { Language } from '../../i18n';
import { withNoBreakSpaces } from '../../steps/attached-numbers';
import {
  answeredQuestionOf,
  type LecturePlan,
  printedSentenceOf,
  runningTitleOf,
  type SlideStep,
  stepNeedsFullWidth,
} from '../plan/lecture-plan';
import template from './deck.html?raw';

export const slideImageName = (place: number): string => `pictures/${String(place + 1).padStart(2, '0')}.png`;

/** Whether a caption is long enough to need smaller type. A CJK character counts as two. */
export const isLongCaption = ({ sentence, asks }: SlideStep): boolean =>
  [...sentence.text, ...(asks?.text ?? '')].reduce((sum, character) => sum + (character > '\u2e7f' ? 2 : 1), 0) > 130;

export const withoutAnyNotes = (plan: LecturePlan): LecturePlan => ({
  ...plan,
  steps: plan.steps.map((step) => ({ ...step, notes: '' })),
});

/** @param isLive whether the folder includes the files that live clusters need */
export function revealDeckHtml(
  { title, steps }: Pick<LecturePlan, 'title' | 'steps'>,
  language: Language,
  isLive: boolean,
): string {
  const slides = steps.map((step, i) => slideOf(step, i, language, isLive)).join('\n');
  const parts: Readonly<Record<string, string>> = { title: escapeHtml(title), slides };
  const page = template.replace('lang="en"', `lang="${steps[0]?.voice?.language ?? language}"`);
  return page.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => parts[name]);
}

function slideOf(step: SlideStep, place: number, language: Language, isLive: boolean): string {
  const { lines = [], notes, source } = step;
  const answered = answeredQuestionOf(step);
  const asks = answered ?? step.asks;
  const said = printedSentenceOf(step);
  const isWhole = stepNeedsFullWidth(step);
  // A live cluster would give an answer away.
  const canRun = !isWhole && !step.isQuestion;
  const live = isLive && canRun ? ` data-live="${escapeHtml(liveAddress(step, language))}"` : '';
  const title = runningTitleOf(step);
  const titleClass = step.storyTitle === undefined ? '' : ' class="story-title"';
  const sentence = said.text && `            <h2${isLongCaption(step) ? ' class="is-long"' : ''}>${htmlOf(said)}</h2>`;
  return [
    '        <section>',
    `          <div class="picture${isWhole ? ' is-whole' : ''}"${live}><img src="${slideImageName(place)}" alt="${escapeHtml(said.text)}" /></div>`,
    `          <div class="${isWhole ? 'unseen' : 'words'}">`,
    title === undefined ? '' : `            <small${titleClass}>${escapeHtml(title)}</small>`,
    answered ? '' : sentence,
    asks === undefined ? '' : `            <h3>${htmlOf(asks)}</h3>`,
    lines.length === 0 ? '' : `            <ul>${lines.map((line) => `<li>${escapeHtml(line)}</li>`).join('')}</ul>`,
    answered ? sentence : '',
    source === undefined ? '' : `            <small>${escapeHtml(source.text)}</small>`,
    '          </div>',
    notes === '' ? '' : `          <aside class="notes">${escapeHtml(notes).replaceAll('\n', '<br />')}</aside>`,
    '        </section>',
  ]
    .filter((line) => line !== '')
    .join('\n');
}

const htmlOf = ({ spans }: Sentence): string =>
  spans
    .map(({ text, bold, italic, code, href }) => {
      const tags = [code && 'code', italic && 'em', bold && 'strong'].filter((tag) => tag !== undefined);
      const marked = tags.reduce((inner, tag) => `<${tag}>${inner}</${tag}>`, escapeHtml(withNoBreakSpaces(text)));
      return href === undefined ? marked : `<a href="${escapeHtml(href)}">${marked}</a>`;
    })
    .join('');

/**
 * The URL of a slide's embed. It's scaled by two, so that no text is smaller than 24 pixels. An embed shows no notes or
 * comments, so its URL has none, even in a deck with speaker notes.
 */
function liveAddress({ run, group = 1, time, picture, origin }: SlideStep, language: Language): string {
  const address = embedRelativeUrl({
    ...(origin?.story
      ? { story: origin.story }
      : { run: encodeAnyRun(forAudience(withBookmarks(runOfRaftGroup(run, group), []))) }),
    t: origin ? { type: 'cue', id: origin.stepId } : { type: 'time', at: time },
    word: origin?.word || null,
    views: picture?.without?.includes('logs') && !picture.isChosen ? ['cluster'] : ['cluster', 'log'],
    narration: 'off',
    controls: origin ? 'none' : 'min',
    theme: 'light',
    scale: 2,
    lang: language,
  });
  return `raftarium/${address}`;
}
