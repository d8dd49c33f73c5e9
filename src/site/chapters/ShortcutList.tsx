import '../../views/layout/panels.css';
import { Fragment } from 'react';
import { LECTURE_EDITOR_TEXTS, useTexts } from '../../i18n';
import { Dialog } from '../../ui';
import { StatementLink } from '../../views/StatementLink';

export interface ShortcutListProps {
  readonly onClose: () => void;
}

const KEYS = {
  next: ['ArrowRight', 'PageDown'],
  back: ['ArrowLeft', 'PageUp'],
  ends: ['Home', 'End'],
  lecture: ['s'],
  search: ['Ctrl+k'],
  help: ['?'],
} as const;

/** Lists the keyboard shortcuts for reading a story. */
export function ShortcutList({ onClose }: ShortcutListProps) {
  const { keys } = useTexts(LECTURE_EDITOR_TEXTS);
  const { app, keyName } = useTexts();
  return (
    <Dialog title={keys.title} closeLabel={app.close} onClose={onClose}>
      <dl className="key-list">
        {(Object.keys(KEYS) as (keyof typeof KEYS)[]).map((id) => (
          <div key={id}>
            <dt>
              {KEYS[id].map((key) => (
                <Fragment key={key}>
                  <kbd translate="no" className="key">
                    {keyName(key)}
                  </kbd>{' '}
                </Fragment>
              ))}
            </dt>
            <dd>{keys[id]}</dd>
          </div>
        ))}
      </dl>
      <StatementLink />
    </Dialog>
  );
}
