import { useState } from 'react';
import { type ChapterListTexts, useTexts } from '../../i18n';
import { LazyAddChapterStepToLecture } from '../../lecture/lazy-lecture-components';
import { chapterAddress } from '../../store/route';
import { hasLecture } from '../../store/stored-keys';
import { CHAPTER_SYLLABUS, chapterNumberOf } from '../../store/texts/syllabus';
import { MenuButton, type MenuItem } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';

interface ChapterMenuProps {
  /** The chapter's id. */
  readonly id: string;
  readonly contents: ChapterListTexts;
}

/** The chapter's title, which opens a menu of all chapters. */
export function ChapterMenu({ id: own, contents }: ChapterMenuProps) {
  const texts = useTexts().pages.story;
  const narrow = usePageLayout().form === 'narrow';
  const [isAdding, setAdding] = useState(false);
  const go = (hash: string) => {
    window.location.hash = hash;
  };
  const items = (): MenuItem[] => [
    ...CHAPTER_SYLLABUS.map(
      ({ id }, i): MenuItem => ({
        type: 'item',
        id,
        label: texts.chapter(i + 1, contents[id].title),
        checked: id === own,
        onSelect: () => go(chapterAddress({ chapter: id, cue: null })),
      }),
    ),
    { type: 'rule' },
    { type: 'item', id: 'lecture', label: texts.lecture, onSelect: () => go(`lecture=${own}`) },
    ...(hasLecture()
      ? [{ type: 'item', id: 'add', label: texts.addToLecture, onSelect: () => setAdding(true) } as const]
      : []),
    { type: 'item', id: 'all', label: texts.chapters, onSelect: () => go('#learn') },
  ];
  const { title } = contents[own];
  const name = narrow || chapterNumberOf(own) === 0 ? title : texts.chapter(chapterNumberOf(own), title);
  return (
    <>
      <MenuButton className="narration__chapter" label={`${name}. ${texts.chooseChapter}`} items={items}>
        <span>{name}</span>
      </MenuButton>
      {isAdding ? <LazyAddChapterStepToLecture chapter={own} onClose={() => setAdding(false)} /> : null}
    </>
  );
}
