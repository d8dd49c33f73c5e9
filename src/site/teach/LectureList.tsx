import { useState } from 'react';
import { idOfKey, saveText } from '../../activities/editor/saved-texts';
import { decodeFile } from '../../engine/share/decode-text';
import { LECTURE_EDITOR_TEXTS, type LectureEditorTexts, TEACH_PAGE_TEXTS, useTexts } from '../../i18n';
import { LazyShareDialog } from '../../presenting/lazy-lecture-components';
import { latestFirst, listedNames } from '../../presenting/lecture-copies';
import type { StepsFault } from '../../presenting/plan/create-lecture-steps';
import { getSavedLectureStore, type SavedLecture, savedLectureAddress } from '../../presenting/saved-lectures';
import { savedScenarioAddress } from '../../store/route';
import { hasClass } from '../../store/stored-keys';
import {
  Button,
  FileButton,
  Icon,
  IconMenuButton,
  type MenuItem,
  menuItem,
  onSingleClick,
  useStoreSelector,
} from '../../ui';
import { PrivateLink } from '../../views/PrivateLink';
import { BackupButtons } from '../shell/backup/BackupButtons';
import { LastChanged, LectureSize, StorageWarning } from './LectureFacts';
import { useFaultyScenarios } from './useFaultyScenarios';
import { type LectureFileActions, useLectureFileActions } from './useLectureFileActions';
import './lectures.css';
import { navigate } from '../../store/address/url-writer';

const openEditor = (id: string) => navigate(`#teach=${id}`);

/** Lists the lectures saved on this device, with controls for creating a new one. */
export function LectureList() {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const { app } = useTexts();
  const shelf = getSavedLectureStore();
  const all = useStoreSelector(shelf);

  const tools = useLectureFileActions();
  const [canUndo, setCanUndo] = useState(false);
  const names = listedNames(all, texts);

  const open = async (chosen: File) => {
    setCanUndo(false);
    const { lectureStepsOfFile } = await import('../../presenting/plan/create-lecture-steps');
    const text = await decodeFile(chosen).catch(() => '');
    if (text === null) return tools.say(app.notText);
    const found = await lectureStepsOfFile(text);
    if (!found.ok) return tools.say(lectureFileErrorText(found.fault, texts));
    const [first] = found.steps;
    // Lecture files contain a name. Treat an unnamed scenario as a lesson, and open it in the scenario editor.
    if (found.name === null && first?.type === 'scenario') {
      navigate(savedScenarioAddress(idOfKey(saveText(first.text, null).key)));
    } else openEditor(shelf.add({ name: found.name || nameOfFile(chosen.name), steps: found.steps }));
  };
  return (
    <section className="lectures stack">
      <h2>{texts.title}</h2>
      <StorageWarning hasWork={all.length > 0} />
      {all.length === 0 ? (
        hasClass() && <p>{texts.emptyInClass(window.location.host)}</p>
      ) : (
        <ul className="lectures__list ruled" aria-label={texts.list}>
          {latestFirst(all).map((kept) => (
            <li key={kept.id}>
              <Row
                kept={kept}
                name={names[all.indexOf(kept)]}
                tools={tools}
                onRemove={() => {
                  shelf.remove(kept.id);
                  setCanUndo(true);
                  tools.say(texts.removed(names[all.indexOf(kept)]));
                }}
              />
            </li>
          ))}
        </ul>
      )}
      <div className="lectures__said" role="status">
        {tools.statusMessage}
        {canUndo && tools.statusMessage !== '' ? (
          <Button
            icon={<Icon name="undo" />}
            onClick={onSingleClick(() => {
              shelf.restore();
              setCanUndo(false);
              tools.say('');
            })}
          >
            {texts.undo}
          </Button>
        ) : null}
      </div>
      <div className="wrap">
        <Button
          icon={<Icon name="pen" />}
          onClick={() => openEditor(shelf.add({ name: texts.unnamed(all.length + 1), steps: [] }))}
        >
          {texts.new}
        </Button>
        <FileButton
          icon={<Icon name="open" />}
          accept=".json,.raft,application/json"
          onFile={(file) => open(file).catch(() => tools.say(app.missing.text))}
        >
          {texts.open}
        </FileButton>
        <a className="button" href="#scenarios">
          {texts.own}
        </a>
      </div>
      <p className="wrap quiet">
        {texts.backup} <BackupButtons />
      </p>
    </section>
  );
}

const nameOfFile = (name: string) => name.replace(/(\.lecture)?\.json$/, '').slice(0, 80);

export function lectureFileErrorText({ code, detail, position }: StepsFault, { faults }: LectureEditorTexts): string {
  if (position) return faults.notJson(position);
  const text = faults[code];
  return typeof text === 'string' ? text : text(detail as never);
}

interface RowProps {
  readonly kept: SavedLecture;
  readonly name: string;
  readonly tools: LectureFileActions;
  readonly onRemove: () => void;
}

function Row({ kept: { id, lecture, changed, origin }, name, tools, onRemove }: RowProps) {
  const texts = useTexts(LECTURE_EDITOR_TEXTS);
  const { download } = useTexts(TEACH_PAGE_TEXTS);
  const [isDownloading, setDownloading] = useState(false);
  const { steps } = lecture;
  const faulty = useFaultyScenarios(lecture);

  const sharing = (): MenuItem[] => [
    menuItem(texts.link, () => tools.copyLink(lecture, false)),
    menuItem(texts.linkWithNotes, () => tools.copyLink(lecture, true)),
    menuItem(texts.save, () => tools.save(lecture)),
    menuItem(download, () => setDownloading(true)),
    { type: 'rule' },
  ];
  const items = (): MenuItem[] => [
    // There is nothing to share yet in a lecture without steps.
    ...(steps.length === 0 ? [] : sharing()),
    menuItem(texts.duplicate, () => tools.duplicate(lecture, origin)),
    menuItem(texts.remove, onRemove),
  ];
  return (
    <div className="lectures__row">
      <a href={`#teach=${id}`} aria-label={texts.editOf(name)}>
        {name || texts.unnamed(1)}
      </a>
      <span className="lectures__facts">
        <span>
          <LectureSize lecture={lecture} />
        </span>
        <LastChanged changed={changed} />
        {faulty.length > 0 && <span className="lectures__fault">{texts.scenarios.faultyCount(faulty.length)}</span>}
      </span>
      {steps.length === 0 ? null : (
        <PrivateLink className="button" href={savedLectureAddress({ id, lecture })} aria-label={texts.presentOf(name)}>
          <Icon name="play" />
          {texts.present}
        </PrivateLink>
      )}
      <IconMenuButton label={texts.more(name)} items={items} />
      {isDownloading && (
        <LazyShareDialog
          first="slides"
          lecture={savedLectureAddress({ id, lecture })}
          onClose={() => setDownloading(false)}
        />
      )}
    </div>
  );
}
