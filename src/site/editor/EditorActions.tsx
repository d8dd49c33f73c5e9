/** The end of the editor's header: Present, Share, and one menu for everything else. */
import { useEffect, useState } from 'react';
import { addressOfScenario, runFieldOf } from '../../activities/editor/useEditorText';
import { hasPuzzle, type Lesson } from '../../engine/scenario-text';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import {
  LazyAddScenarioToLecture,
  LazyClassDialog,
  LazyDownloadDialog,
} from '../../presenting/lazy-lecture-components';
import { navigate, shareableUrl } from '../../store/address/url-writer';
import { hasLecture } from '../../store/stored-keys';
import { Button, IconMenuButton, joinMenus, MenuButton, type MenuItem, menuItem } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { availablePages } from '../../views/layout/site-sections';
import { useSiteMenuItems } from '../shell/site-menu';
import { usePageShortcuts } from '../shell/usePageShortcuts';
import { withLabelLines } from './insert-labels';

const COPIED_NOTICE_MS = 3000;

interface EditorActionsProps {
  readonly text: string;
  /** The compiled lesson, or null while the text has an error. */
  readonly whole: Lesson | null;
  /** The step that a copied link opens at, if it isn't the first. */
  readonly stepId: string | null;
  readonly onText: (text: string) => void;
  /** The page's own items, which come first in the menu. */
  readonly items: () => readonly MenuItem[];
}

export function EditorActions({ text, whole, stepId, onText, items }: EditorActionsProps) {
  const { app, stage, language } = useTexts();
  const { header } = app;
  const [isDownloading, setDownloading] = useState(false);
  const words = useTexts(EDITOR_TEXTS).actions;
  const [copy, setCopy] = useState<'done' | 'refused' | null>(null);
  useEffect(() => {
    if (copy === null) return;
    const timer = setTimeout(() => setCopy(null), COPIED_NOTICE_MS * (copy === 'done' ? 1 : 3));
    return () => clearTimeout(timer);
  }, [copy]);
  const [isAdding, setAdding] = useState(false);
  const [isInClass, setInClass] = useState(false);
  const isPhone = usePageLayout().form === 'narrow';
  const siteItems = useSiteMenuItems();
  const isPuzzle = whole !== null && hasPuzzle(whole);
  const go =
    (addressOf: (run: string) => string, isForAudience = false) =>
    () => {
      if (whole !== null) navigate(addressOf(runFieldOf(whole, isForAudience)));
    };
  const lectureOf = (run: string) => `#lecture=own&${run}`;
  usePageShortcuts({ lecture: go(lectureOf) });
  const item = (label: string, onSelect: () => void) => menuItem(label, onSelect, { disabled: whole === null });
  const embed = go((run) => `#embed&figure&${run}`);
  const read = go((run) => `#${isPuzzle ? 'puzzle' : 'story'}=own&${run}`, true);
  const save = () =>
    downloadBlobWithSafeName(new Blob([text], { type: 'text/plain' }), whole?.title || 'example', 'raft');
  const copyLink = async () => {
    const cue = stepId === null ? '' : `&cue=${encodeURIComponent(stepId)}`;
    try {
      await navigator.clipboard.writeText(shareableUrl(addressOfScenario(text, whole, true) + cue));
      setCopy('done');
    } catch {
      setCopy('refused');
    }
  };
  const shared = () => [
    menuItem(header.copy, copyLink),
    item(words.download, () => setDownloading(true)),
    ...(availablePages().some(({ id }) => id === 'embed') ? [item(words.embed, embed)] : []),
  ];
  const others = () => [
    ...(isPhone ? [item(words.present, go(lectureOf))] : []),
    item(isPuzzle ? words.play : words.read, read),
    menuItem(words.save, save),
    item(words.class, () => setInClass(true)),
    ...(hasLecture() ? [item(words.lecture, () => setAdding(true))] : []),
    item(words.translate, () => whole && onText(withLabelLines(whole, stage.labels, language))),
  ];
  return (
    <>
      {!isPhone && (
        <Button disabled={whole === null} onClick={go(lectureOf)}>
          {words.present}
        </Button>
      )}
      <MenuButton className="button button--primary" label={words.share} items={shared}>
        {words.share}
      </MenuButton>
      <IconMenuButton label={words.menu} items={() => [items(), others(), siteItems()].reduce(joinMenus)} />
      {isDownloading && whole ? (
        <LazyDownloadDialog address={lectureOf(runFieldOf(whole))} onClose={() => setDownloading(false)} />
      ) : null}
      {isInClass && whole && (
        <LazyClassDialog
          title={whole.title ?? ''}
          file={{ text, ending: 'raft' }}
          address={lectureOf(runFieldOf(whole))}
          onClose={() => setInClass(false)}
        />
      )}
      {isAdding ? <LazyAddScenarioToLecture text={text} onClose={() => setAdding(false)} /> : null}
      <p className="story-editor__copied" role="status">
        {copy && (copy === 'done' ? header.copied : words.notCopied)}
      </p>
    </>
  );
}
