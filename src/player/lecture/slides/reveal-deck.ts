/** A lecture as slides for reveal.js: a page that opens from its folder, without a server. */

import { encodeAnyRun } from '../../../engine/protocols/run-link';
import { embedRelativeUrl } from '../../../engine/share/serialize-embed-options';
import { escapeHtml } from '../../../engine/share/text-encoding';
import { runOfRaftGroup, withBookmarks } from '../../../engine/sim';
import type { Language } from '../../../i18n';
import { cueNeedsFullWidth, type LectureCue, type LecturePlan } from '../plan/lecture-plan';
import template from './deck.html?raw';

/** The picture of a slide, in the folder of the deck. */
export const slideImageName = (place: number): string => `pictures/${String(place + 1).padStart(2, '0')}.png`;

/** Longer captions get smaller letters. A CJK character counts as two. */
export const isLongCaption = (caption: string): boolean =>
  [...caption].reduce((sum, character) => sum + (character > '\u2e7f' ? 2 : 1), 0) > 130;

/** Also without the notes in bookmarks, which live clusters would carry in their addresses. */
export const withoutAnyNotes = (plan: LecturePlan): LecturePlan => ({
  ...plan,
  cues: plan.cues.map((cue) => ({ ...cue, notes: '', run: withBookmarks(cue.run, []) })),
});

/** @param isLive whether the folder has what live clusters need */
export function revealDeckHtml(
  { title, cues }: Pick<LecturePlan, 'title' | 'cues'>,
  language: Language,
  isLive: boolean,
): string {
  const slides = cues.map((cue, i) => slideOf(cue, i, language, isLive)).join('\n');
  const parts: Readonly<Record<string, string>> = { title: escapeHtml(title), slides };
  const page = template.replace('lang="en"', `lang="${language}"`);
  return page.replaceAll(/\{\{(\w+)\}\}/g, (_, name: string) => parts[name]);
}

function slideOf(cue: LectureCue, place: number, language: Language, isLive: boolean): string {
  const { caption, name, lines = [], notes, source, serverNotes } = cue;
  const said = caption || name;
  const isWhole = cueNeedsFullWidth(cue);
  // Notes beside the servers exist only in the still picture, and a live cluster would give an answer away.
  const canRun = !isWhole && serverNotes === undefined && !cue.isQuestion;
  const live = isLive && canRun ? ` data-live="${escapeHtml(liveAddress(cue, language))}"` : '';
  return [
    '        <section>',
    `          <div class="picture${isWhole ? ' is-whole' : ''}"${live}><img src="${slideImageName(place)}" alt="${escapeHtml(said)}" /></div>`,
    `          <div class="${isWhole ? 'unseen' : 'words'}">`,
    `            <h2${isLongCaption(said) ? ' class="is-long"' : ''}>${escapeHtml(said)}</h2>`,
    lines.length === 0 ? '' : `            <ul>${lines.map((line) => `<li>${escapeHtml(line)}</li>`).join('')}</ul>`,
    source === undefined ? '' : `            <small>${escapeHtml(source)}</small>`,
    '          </div>',
    notes === '' ? '' : `          <aside class="notes">${escapeHtml(notes).replaceAll('\n', '<br />')}</aside>`,
    '        </section>',
  ]
    .filter((line) => line !== '')
    .join('\n');
}

/** The embed address for a slide. It is scaled by two, so that no text is below 24 pixels. */
function liveAddress({ run, group, time, picture }: LectureCue, language: Language): string {
  const address = embedRelativeUrl({
    run: encodeAnyRun(runOfRaftGroup(run, group)),
    t: { type: 'time', at: time },
    views: picture?.without?.includes('logs') ? ['cluster'] : ['cluster', 'log'],
    controls: 'min',
    theme: 'light',
    scale: 2,
    lang: language,
  });
  return `raftarium/${address}`;
}
