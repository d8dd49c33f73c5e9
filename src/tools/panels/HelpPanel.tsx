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
  const sections = [
    ...UI_COMMAND_GROUPS.map((group) => ({
      title: texts.groups[group],
      commands: uiCommandsInGroup(group)
        .filter((entry) => entry.keys.length > 0 && commandSuitsProtocol(entry, kit))
        .map(({ id, keys }) => ({ id, keys, label: texts.actions[id].label, hint: hints[id] })),
    })),
    {
      title: lecture.keyHelp,
      commands: LECTURE_COMMANDS.map(({ id, keys }) => ({ id, keys, ...lecture.actions[id] })),
    },
  ].filter(({ commands }) => commands.length > 0);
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
        {sections.map(({ title, commands }) => (
          <section key={title}>
            <h4>{title}</h4>
            <dl>
              {commands.map(({ id, keys, label, hint }) => (
                <div key={id}>
                  <dt>
                    <Keys names={id === 'selectServer' ? ['1 – 9'] : keys.map((key) => texts.keyName(key))} />
                  </dt>
                  <dd title={hint}>{label}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </div>
  );
}

function Keys({ names }: { readonly names: readonly string[] }) {
  const { or } = useTexts(DIALOG_TEXTS).app.help;
  return names.slice(0, 2).map((name, i) => (
    <Fragment key={name}>
      {i === 0 ? null : <span> {or} </span>}
      <kbd translate="no" className="key">
        {name}
      </kbd>
    </Fragment>
  ));
}
