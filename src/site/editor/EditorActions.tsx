/** The buttons and menu for using an example elsewhere, such as on a projector, in a link, or in an embed. */
import { useState } from 'react';
import { addressOfScenario, runFieldOf } from '../../activities/editor/useEditorText';
import { hasPuzzle, type Lesson } from '../../engine/scenario-text';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import {
  LazyAddScenarioToLecture,
  LazyClassDialog,
  LazyDownloadDialog,
} from '../../presenting/lazy-lecture-components';
import { navigate } from '../../store/address/url-writer';
import { hasLecture } from '../../store/stored-keys';
import { useMayLoseWork } from '../../store/useMayLoseWork';
import { Button, Icon, MenuButton, menuItem } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { CopyLink } from '../../views/CopyLink';
import { availablePages } from '../../views/layout/site-sections';
import { usePageShortcuts } from '../shell/usePageShortcuts';
import { withLabelLines } from './insert-labels';

interface EditorActionsProps {
  readonly text: string;
  /** The compiled lesson, or null while the text has an error. */
  readonly whole: Lesson | null;
  /** The step that a copied link opens at, if it isn't the first. */
  readonly stepId: string | null;
  readonly onText: (text: string) => void;
}

export function EditorActions({ text, whole, stepId, onText }: EditorActionsProps) {
  const { app, stage, language } = useTexts();
  const { header } = app;
  const [isDownloading, setDownloading] = useState(false);
  const words = useTexts(EDITOR_TEXTS).actions;
  const [isRefused, setRefused] = useState(false);
  const [isAdding, setAdding] = useState(false);
  const [isInClass, setInClass] = useState(false);
  const mayLoseWork = useMayLoseWork();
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
  const others = () => [
    item(words.translate, () => whole && onText(withLabelLines(whole, stage.labels, language))),
    item(words.class, () => setInClass(true)),
    ...(hasLecture() ? [item(words.lecture, () => setAdding(true))] : []),
    ...(availablePages().some(({ id }) => id === 'embed') ? [item(words.embed, embed)] : []),
  ];
  const save = () =>
    downloadBlobWithSafeName(new Blob([text], { type: 'text/plain' }), whole?.title || 'example', 'raft');
  return (
    <div className="wrap">
      <Button icon={<Icon name="expand" />} disabled={whole === null} onClick={go(lectureOf)}>
        {words.present}
      </Button>
      <Button disabled={whole === null} onClick={go((run) => `#${isPuzzle ? 'puzzle' : 'story'}=own&${run}`, true)}>
        {isPuzzle ? words.play : words.read}
      </Button>
      <CopyLink
        text={header.copy}
        copied={header.copied}
        address={() =>
          addressOfScenario(text, whole, true) + (stepId === null ? '' : `&cue=${encodeURIComponent(stepId)}`)
        }
        onRefused={() => setRefused(true)}
      />
      <Button icon={<Icon name="save" />} onClick={save}>
        {words.save}
      </Button>
      <Button disabled={whole === null} onClick={() => setDownloading(true)}>
        {words.download}
      </Button>
      <MenuButton label={words.more} items={others}>
        {words.more}
      </MenuButton>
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
      {mayLoseWork && <p className="story-editor__notes quiet">{words.storage}</p>}
      {isAdding ? <LazyAddScenarioToLecture text={text} onClose={() => setAdding(false)} /> : null}
      {isRefused ? <p role="alert">{words.notCopied}</p> : null}
    </div>
  );
}
