/** A story's header: the current part, the button to take over the cluster, and a menu. */
import { useState } from 'react';
import { type Autoplay, partItems, ReaderMenu, TakeOverButton } from '../../activities/reader/ReaderControls';
import { partsOfTour, partWithStep } from '../../content/course';
import { isTour } from '../../content/tours/catalog';
import { TOUR_TEXTS, useTexts } from '../../i18n';
import { LazyAddChapterStepToLecture, LazyShareDialog } from '../../presenting/lazy-lecture-components';
import type { Story } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { addressOfOpenedScenario } from '../../store/address/opened-scenario';
import { type ChapterLink, chapterAddress, chapterLectureAddress, editorAddress } from '../../store/route';
import { hasLecture } from '../../store/stored-keys';
import { articleAddress, hasArticle } from '../../store/texts/article-address';
import { MenuButton, type MenuItem, menuItem } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { HeaderFrame } from '../shell/PageHeader';
import { LanguageButton } from '../shell/PreferenceButtons';
import { linkItem, useSiteMenuItems } from '../shell/site-menu';

interface StoryHeaderProps {
  readonly story: Story;
  /** The link to the current step. */
  readonly link: ChapterLink;
  readonly player: StepPlayer;
  readonly autoplay: Autoplay;
  /** The chapter that covers this part in more depth. */
  readonly more?: { readonly label: string; readonly address: string };
  readonly onTakeOver: (() => void) | null;
}

export function StoryHeader(props: StoryHeaderProps) {
  const { player, onTakeOver } = props;
  const isNarrow = usePageLayout().form === 'narrow';
  return (
    <HeaderFrame page="story" content="narration">
      <PartMenu {...props} />
      <div className="head__space" />
      {onTakeOver && <TakeOverButton player={player} onClick={onTakeOver} />}
      {!isNarrow && <LanguageButton />}
      <StoryMenu {...props} />
    </HeaderFrame>
  );
}

/** The current part's name, as a button that opens the list of parts. */
function PartMenu({ story, link, player }: StoryHeaderProps) {
  const { story: texts, reference } = useTexts().pages;
  const parts = partItems(player);
  const part = parts.find(({ checked }) => checked)?.label;
  const items = (): MenuItem[] => [
    ...parts,
    ...(parts.length > 0 ? [{ type: 'rule' } as const] : []),
    linkItem('contents', texts.contents, '#learn'),
    ...(story.lesson ? [] : [linkItem('reference', reference, '#reference')]),
  ];
  const { partOf } = useTexts(TOUR_TEXTS);
  const inCourse = partWithStep(link.chapter, link.stepId);
  const inTour = partsOfTour(link.chapter);
  const count = inCourse && partOf(inTour.indexOf(inCourse) + 1, inTour.length);
  const label = [story.title, part, count].filter(Boolean).join(' / ') || texts.contents;
  return (
    <MenuButton className="button button--plain reader__place" label={label} items={items}>
      {story.title && part && <span className="reader__title">{`${story.title} / `}</span>}
      <span>
        {part ?? label} {count && <span className="reader__count">{count}</span>}
      </span>
    </MenuButton>
  );
}

/** The menu with the other ways to use a story, such as presenting or sharing it, and the rest of the site. */
function StoryMenu({ story: { lesson, steps }, link, more, player, autoplay }: StoryHeaderProps) {
  const { language, pages } = useTexts();
  const part = partWithStep(link.chapter, link.stepId ?? steps[0].id);
  const texts = useTexts(TOUR_TEXTS);
  const siteItems = useSiteMenuItems();
  const [dialog, setDialog] = useState<'share' | 'lecture' | null>(null);
  const close = () => setDialog(null);
  const address = chapterAddress({ ...link, from: undefined });
  const page = {
    ...(isTour(link.chapter) ? { tour: link.chapter } : lesson?.text && { figure: { text: lesson.text } }),
    iframe: address.replace('#', '#embed&'),
  };
  const editItem = (text: string) => {
    const own = addressOfOpenedScenario(link.stepId);
    return linkItem('text', own ? texts.editOwn : texts.makeItYours, own ?? editorAddress(text, link.stepId));
  };
  const add = menuItem(pages.story.addToLecture, () => setDialog('lecture'));
  const items = (): MenuItem[] => [
    ...(part && hasArticle()
      ? [linkItem('article', pages.article.section, articleAddress(language, part.anchor))]
      : []),
    ...(more ? [linkItem('chapter', more.label, more.address)] : []),
    ...(lesson?.text ? [editItem(lesson.text)] : []),
    linkItem('lecture', texts.present, chapterLectureAddress(link)),
    ...(lesson === undefined && hasLecture() ? [add] : []),
    menuItem(texts.share, () => setDialog('share')),
    { type: 'rule' },
    ...siteItems(),
  ];
  return (
    <>
      <ReaderMenu player={player} autoplay={autoplay} items={items} />
      {dialog === 'share' && (
        <LazyShareDialog
          link={link.run ? chapterAddress({ ...link, stepId: null, from: undefined }) : address}
          page={steps[0].together ? undefined : page}
          lecture={chapterLectureAddress({ ...link, stepId: null })}
          stepId={steps.find(({ id }) => id === link.stepId)?.standsAt ?? link.stepId}
          onClose={close}
        />
      )}
      {dialog === 'lecture' && <LazyAddChapterStepToLecture chapter={link.chapter} onClose={close} />}
    </>
  );
}
