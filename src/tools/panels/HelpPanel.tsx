import { Fragment } from 'react';
import { DIALOG_TEXTS, INSPECTOR_TEXTS, LECTURE_TEXTS, useTexts } from '../../i18n';
import {
  commandSuitsProtocol,
  LECTURE_COMMANDS,
  UI_COMMAND_GROUPS,
  uiCommandsInGroup,
  useAppState,
  useAppStore,
} from '../../store';
import { Button } from '../../ui';
import { StatementLink } from '../../views/StatementLink';

/** An introduction, and the keyboard shortcuts that apply to the current protocol. */
export function HelpPanel() {
  const store = useAppStore();
  const texts = useTexts();
  const words = useTexts(DIALOG_TEXTS).app.help;
  const { hints } = useTexts(INSPECTOR_TEXTS);
  const lecture = useTexts(LECTURE_TEXTS);
  const kit = useAppState(({ session }) => session.trace.kit);
  return (
    <div className="panel-stack">
      <p>{words.intro}</p>
      <ul className="help-steps">
        {words.steps.map((step) => (
          <li key={step}>{step}</li>
        ))}
      </ul>
      <div className="wrap">
        <Button onClick={() => store.showPanel('legend')}>{words.legend}</Button>
        <Button onClick={() => store.showPanel('palette')}>{texts.actions.palette.label}</Button>
      </div>
      <StatementLink />
      <h3>{words.keys}</h3>
      {useAppState((state) => state.settings.shortcuts) ? null : <p>{words.keysOff}</p>}
      <div className="help-keys">
        {UI_COMMAND_GROUPS.map((group) => {
          const entries = uiCommandsInGroup(group).filter(
            (entry) => entry.keys.length > 0 && commandSuitsProtocol(entry, kit),
          );
          if (entries.length === 0) return null;
          return (
            <section key={group}>
              <h4>{texts.groups[group]}</h4>
              <dl>
                {entries.map(({ id, keys }) => (
                  <div key={id}>
                    <dt>
                      {id === 'selectServer' ? (
                        <kbd translate="no" className="key">
                          1 – 9
                        </kbd>
                      ) : (
                        <Keys keys={keys} />
                      )}
                    </dt>
                    <dd title={hints[id]}>{texts.actions[id].label}</dd>
                  </div>
                ))}
              </dl>
            </section>
          );
        })}
        <section>
          <h4>{lecture.keyHelp}</h4>
          <dl>
            {LECTURE_COMMANDS.map(({ id, keys }) => (
              <div key={id}>
                <dt>
                  <Keys keys={keys} />
                </dt>
                <dd title={lecture.actions[id].hint}>{lecture.actions[id].label}</dd>
              </div>
            ))}
          </dl>
        </section>
      </div>
    </div>
  );
}

function Keys({ keys }: { readonly keys: readonly string[] }) {
  const { keyName } = useTexts();
  const { or } = useTexts(DIALOG_TEXTS).app.help;
  return keys.slice(0, 2).map((key, i) => (
    <Fragment key={key}>
      {i === 0 ? null : <span> {or} </span>}
      <kbd translate="no" className="key">
        {keyName(key)}
      </kbd>
    </Fragment>
  ));
}
