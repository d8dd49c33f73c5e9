import { useRef } from 'react';
import { withTitles } from '../../activities/editor/scenario-names';
import {
  DAYS_IN_TRASH,
  type DeletedScenario,
  daysLeftOf,
  isStoredInTrash,
} from '../../activities/editor/scenario-trash';
import { SCENARIO_LIST_TEXTS, useTexts } from '../../i18n';
import { Button, IconMenuButton, menuItem, onSingleClick } from '../../ui';

interface DeletedScenariosProps {
  readonly deleted: readonly DeletedScenario[];
  readonly onRestore: (item: DeletedScenario) => void;
  readonly onErase: (item: DeletedScenario) => void;
}

export function DeletedScenarios({ deleted, onRestore, onErase }: DeletedScenariosProps) {
  const texts = useTexts(SCENARIO_LIST_TEXTS);
  const words = texts.trash;
  const summary = useRef<HTMLElement>(null);
  if (deleted.length === 0) return null;
  const erase = (item: DeletedScenario) => {
    // The row takes the focus with it, and the last one takes the whole list.
    (deleted.length > 1 ? summary.current : document.querySelector<HTMLElement>('main h1'))?.focus();
    onErase(item);
  };
  return (
    <details className="scenarios__trash">
      <summary ref={summary}>{words.title(deleted.length)}</summary>
      <p className="quiet">{words.about(DAYS_IN_TRASH)}</p>
      <ul className="ruled">
        {deleted.map((item) => {
          const [{ title }] = withTitles([item.saved], texts);
          return (
            <li key={item.id}>
              <span>
                {title}{' '}
                <small className="quiet">
                  {isStoredInTrash(item) ? words.daysLeft(daysLeftOf(item)) : words.noRoom}
                </small>
              </span>
              <Button aria-label={words.restoreOf(title)} onClick={onSingleClick(() => onRestore(item))}>
                {words.restore}
              </Button>
              <IconMenuButton label={words.more(title)} items={() => [menuItem(words.erase, () => erase(item))]} />
            </li>
          );
        })}
      </ul>
    </details>
  );
}
