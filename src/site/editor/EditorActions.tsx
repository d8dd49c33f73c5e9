/** The end of the editor's header: Present, Share, and one menu for everything else. */
import { useState } from 'react';
import { addressForReaders, addressOfScenario, runFieldOf } from '../../activities/editor/useEditorText';
import { type FigureOptions, hasPuzzle, type Lesson, linesOf } from '../../engine/scenario-text';
import { withFigureLine } from '../../engine/scenario-text/figure-line';
import { isMarkLine, isTitleMarkLine } from '../../engine/scenario-text/syntax/mark-lines';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { LazyAddScenarioToLecture, LazyClassDialog, LazyShareDialog } from '../../presenting/lazy-lecture-components';
import type { TextStep } from '../../steps/scenario-steps';
import { openFromScenario } from '../../store/address/opened-scenario';
import { protectSavedWork } from '../../store/lasting-storage';
import { hasLecture } from '../../store/stored-keys';
import { Button, IconMenuButton, joinMenus, type MenuItem, menuItem } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { useSiteMenuItems } from '../shell/site-menu';
import { usePageShortcuts } from '../shell/usePageShortcuts';
import { withLabelLines } from './insert-labels';

interface EditorActionsProps {
  readonly text: string;
  /** The compiled lesson, or null while the text has an error. */
  readonly whole: Lesson | null;
  /** The step that's selected. */
  readonly step: Pick<TextStep, 'id' | 'line'>;
  /** The scenario's key, if it's saved. */
  readonly savedAs: string | undefined;
  readonly onText: (text: string) => void;
  /** The page's own items, which come first in the menu. */
  readonly items: () => readonly MenuItem[];
}

export function EditorActions({ text, whole, step, savedAs, onText, items }: EditorActionsProps) {
  const { stage, language } = useTexts();
  const [isSharing, setSharing] = useState(false);
  const words = useTexts(EDITOR_TEXTS).actions;
  const [isAdding, setAdding] = useState(false);
  const [isInClass, setInClass] = useState(false);
  const isPhone = usePageLayout().form === 'narrow';
  const siteItems = useSiteMenuItems();
  const isPuzzle = whole !== null && hasPuzzle(whole);
  const open = (address: string) => openFromScenario(address, savedAs);
  const go = (addressOf: (run: string) => string) => () => {
    if (whole !== null) open(addressOf(runFieldOf(whole)));
  };
  const lectureOf = (run: string) => `#lecture=own&${run}`;
  usePageShortcuts({ lecture: go(lectureOf) });
  const item = (label: string, onSelect: () => void) => menuItem(label, onSelect, { disabled: whole === null });
  const read = () => whole && open(addressForReaders(whole));
  const save = () => {
    downloadBlobWithSafeName(new Blob([text], { type: 'text/plain' }), whole?.title || 'example', 'raft');
    protectSavedWork();
  };
  const onOptions = (options: FigureOptions) => onText(withFigureLine(text, options));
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
      <Button variant="primary" aria-haspopup="dialog" onClick={() => setSharing(true)}>
        {words.share}
      </Button>
      <IconMenuButton label={words.menu} items={() => [items(), others(), siteItems()].reduce(joinMenus)} />
      {isSharing && (
        <LazyShareDialog
          link={whole ? addressForReaders(whole) : addressOfScenario(text, null, true)}
          page={{
            figure: { text, onOptions, onText, selectedLine: step.line },
            iframe: `#embed&${whole && runFieldOf(whole, true)}`,
          }}
          lecture={whole && lectureOf(runFieldOf(whole))}
          stepId={step.id}
          identity={savedAs}
          markedCaptions={linesOf(text).filter((line) => isMarkLine(line) || isTitleMarkLine(line)).length}
          onClose={() => setSharing(false)}
        />
      )}
      {isInClass && whole && (
        <LazyClassDialog
          title={whole.title ?? ''}
          file={{ text, ending: 'raft' }}
          address={lectureOf(runFieldOf(whole))}
          onClose={() => setInClass(false)}
        />
      )}
      {isAdding ? <LazyAddScenarioToLecture text={text} savedAs={savedAs} onClose={() => setAdding(false)} /> : null}
    </>
  );
}
