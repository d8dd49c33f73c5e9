import type { MouseEvent } from 'react';
import { findPart, partWithStep } from '../../content/course';
import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { navigate } from '../../store/address/url-writer';
import { articleSectionOfOrigin, placeAddress, ruleOfOrigin } from '../../store/route';
import { articleAddress, hasArticle } from '../../store/texts/article-address';
import { titleOfPart } from '../../store/texts/part-title';
import { onSingleClick } from '../../ui';

export interface WayOnLink {
  readonly label: string;
  readonly address: string;
  go(): void;
  onClick(event: MouseEvent): void;
}

/** Replaces the exercise in the browser's history, so that Back stays in the course. */
function leavingTo(label: string, address: string): WayOnLink {
  const go = () => navigate(address, { replace: true });
  const onClick = (event: MouseEvent) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    go();
  };
  return { label, address, go, onClick: onSingleClick(onClick) };
}

/** The links for finishing or skipping an exercise; null unless `from` is a place in the course or the article. */
export function useWayOn(from: string | undefined): Readonly<Record<'end' | 'skip', WayOnLink>> | null {
  const { language, pages } = useTexts();
  const words = useTexts(PROGRESS_TEXTS).next;
  if (from === undefined || ruleOfOrigin(from)) return null;
  const section = articleSectionOfOrigin(from);
  if (section !== undefined) {
    if (!hasArticle()) return null;
    const address = articleAddress(language, section);
    return { end: leavingTo(words.backToArticle, address), skip: leavingTo(pages.story.back, address) };
  }
  const [story, stepId] = from.split('/');
  const part = partWithStep(story, stepId);
  // The reader returns to where they left off, unless `from` is the start of a part or the summary.
  const isBack = from !== 'summary' && findPart(from) === undefined;
  const title = part === undefined ? pages.summary : titleOfPart(part, language);
  const back = part === undefined ? pages.backToStory : words.backTo(title);
  return {
    end: leavingTo(isBack ? back : words.goOn(title), placeAddress(from)),
    skip: leavingTo(isBack ? pages.story.back : words.skip, placeAddress(from)),
  };
}
