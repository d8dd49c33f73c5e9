import { useEffect, useMemo, useRef, useState } from 'react';
import { followSavedTexts, idOfKey, savedTextAt, savedTexts, saveText } from '../../activities/editor/saved-texts';
import { withTitles } from '../../activities/editor/scenario-names';
import { typedTitleOf, withTitle } from '../../activities/editor/scenario-title';
import {
  type DeletedScenario,
  deletedScenarios,
  eraseExpiredScenarios,
  eraseScenario,
  followTrash,
  isStoredInTrash,
  restoreScenario,
  trashScenario,
} from '../../activities/editor/scenario-trash';
import { SCENARIO_LIST_TEXTS, useTexts } from '../../i18n';
import { unclaimedShortcutKey } from '../../store/commands/shortcuts';
import { protectSavedWork } from '../../store/lasting-storage';
import { lazyComponent } from '../../store/loading/lazy-component';
import { OverlayFallback } from '../../store/loading/OverlayFallback';
import { savedScenarioAddress } from '../../store/route';
import { hasLecture } from '../../store/stored-keys';
import { Button, Icon, IconMenuButton, type MenuItem, menuItem, onSingleClick } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';
import { useEventListener } from '../../ui/useEventListener';
import type { RenameDialogProps } from '../../views/RenameDialog';
import { DeletedScenarios } from './DeletedScenarios';
import { ScenarioCard } from './ScenarioCard';

const RenameDialog = lazyComponent<RenameDialogProps>(
  async () => (await import('../../views/RenameDialog')).RenameDialog,
  OverlayFallback,
);

type Scenario = ReturnType<typeof withTitles>[number];

/** Returns the saved scenarios, with the one changed last first, and a function that reads them again. */
export function useSavedScenarios(): readonly [readonly Scenario[], () => void] {
  const [saved, setSaved] = useState(savedTexts);
  useEffect(() => followSavedTexts(setSaved), []);
  const scenarios = withTitles(saved, useTexts(SCENARIO_LIST_TEXTS))
    .toReversed()
    .sort((a, b) => (b.changed ?? 0) - (a.changed ?? 0));
  return [scenarios, () => setSaved(savedTexts())];
}

/** Returns null if there are no lectures or their code can't load. A lecture also catches up when it's opened. */
const loadLectures = async () => (hasLecture() ? import('./lectures-of-scenario').catch(() => null) : null);

const updateLectures = (key: string) =>
  void loadLectures()
    .then((lectures) => lectures?.catchUpWithScenario(key))
    .catch(() => undefined);

/** A deletion that Undo can take back. */
interface Removal {
  readonly item: DeletedScenario;
  readonly title: string;
  /** The names of the lectures that hold the scenario. */
  readonly lectures: readonly string[];
}

interface SavedScenariosProps {
  readonly scenarios: readonly Scenario[];
  readonly onChange: () => void;
}

export function SavedScenarios({ scenarios, onChange }: SavedScenariosProps) {
  const { language } = useTexts();
  const words = useTexts(SCENARIO_LIST_TEXTS);
  const dates = useMemo(
    () => new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' }),
    [language],
  );
  const [renaming, setRenaming] = useState<Scenario | null>(null);
  const [deleted, setDeleted] = useState(deletedScenarios);
  useEffect(() => {
    eraseExpiredScenarios();
    return followTrash(() => setDeleted(deletedScenarios()));
  }, []);
  // Undo restores these one at a time, starting with the last.
  const [removed, setRemoved] = useState<readonly Removal[]>([]);
  const lastRemoved = removed.findLast(({ item }) => deleted.some(({ id }) => id === item.id));

  // A change adds, moves, or removes a card, so the focus goes to a card by its key, or to Undo if the key is null.
  const [focus, setFocus] = useState<{ readonly key: string | null } | null>(null);
  const focusedCard = useRef<HTMLAnchorElement>(null);
  const undoButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (focus !== null) (focusedCard.current ?? undoButton.current)?.focus();
  }, [focus]);
  const show = (key: string | null) => {
    onChange();
    setDeleted(deletedScenarios());
    setFocus({ key });
  };

  const rename = (scenario: Scenario, title: string) => {
    // Another tab may have edited the scenario while the dialog was open.
    const latest = savedTextAt(scenario.key) ?? scenario;
    const { key } = saveText(withTitle(latest.text, title), latest);
    updateLectures(key);
    show(key);
  };
  const remove = async ({ key, title }: Scenario) => {
    const item = trashScenario(key);
    show(null);
    if (item === null) return;
    setRemoved([...removed, { item, title, lectures: [] }]);
    const lectures = (await loadLectures())?.namesOfHolders(key, words) ?? [];
    setRemoved((all) => all.map((one) => (one.item === item ? { ...one, lectures } : one)));
  };
  const restore = (item: DeletedScenario) => {
    const key = restoreScenario(item);
    setRemoved(removed.filter((one) => one.item.id !== item.id));
    show(key);
  };
  const erase = (item: DeletedScenario) => {
    eraseScenario(item);
    setDeleted(deletedScenarios());
  };
  const undo = () => {
    if (lastRemoved !== undefined) restore(lastRemoved.item);
  };
  useEventListener('document', 'keydown', (event) => {
    if (unclaimedShortcutKey(event) === 'Ctrl+z' && document.querySelector('dialog[open]') === null) undo();
  });

  const itemsOf = (scenario: Scenario): MenuItem[] => {
    const { title, ...saved } = scenario;
    return [
      menuItem(words.rename, () => setRenaming(scenario)),
      menuItem(words.duplicate, () => show(saveText(saved.text, null, { record: saved.record }).key)),
      menuItem(words.save, () => {
        downloadBlobWithSafeName(new Blob([saved.text], { type: 'text/plain' }), title, 'raft');
        protectSavedWork();
      }),
      { type: 'rule' },
      menuItem(words.remove, () => void remove(scenario)),
    ];
  };
  return (
    <>
      {scenarios.length > 0 && (
        <ul className="scenarios__grid" aria-label={words.title}>
          {scenarios.map((scenario) => {
            const { key, text, title, changed } = scenario;
            // Storage and backups can hold any number, and the formatter throws on one that isn't a date.
            const date = new Date(changed ?? Number.NaN);
            return (
              <ScenarioCard
                key={key}
                ref={key === focus?.key ? focusedCard : undefined}
                href={savedScenarioAddress(idOfKey(key))}
                text={text}
                title={title}
                date={!Number.isNaN(date.getTime()) && <time dateTime={date.toISOString()}>{dates.format(date)}</time>}
                menu={<IconMenuButton label={words.more(title)} items={() => itemsOf(scenario)} />}
              />
            );
          })}
        </ul>
      )}
      <DeletedScenarios deleted={deleted} onRestore={restore} onErase={erase} />
      <div className="scenarios__undo" role="status">
        {lastRemoved && (
          <>
            <div>
              <p>{words.removed(lastRemoved.title)}</p>
              {lastRemoved.lectures.length > 0 && <p>{words.stillIn(lastRemoved.lectures)}</p>}
              {!isStoredInTrash(lastRemoved.item) && <p>{words.trash.noRoom}</p>}
            </div>
            <Button ref={undoButton} icon={<Icon name="undo" />} onClick={onSingleClick(undo)}>
              {words.undo}
            </Button>
          </>
        )}
      </div>
      {renaming && (
        <RenameDialog
          words={{ title: words.rename, field: words.titleField, submit: words.rename }}
          name={typedTitleOf(renaming.text)}
          onRename={(title) => {
            rename(renaming, title);
            return null;
          }}
          onClose={() => setRenaming(null)}
        />
      )}
    </>
  );
}
