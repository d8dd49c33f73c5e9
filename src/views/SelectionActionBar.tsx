import { INSPECTOR_TEXTS, useTexts } from '../i18n';
import { type StageSelection, type UiCommandId, useAppState, useAppStore } from '../store';
import { useUiCommand } from '../store/commands/command-hooks';
import { Icon, type IconName, UnstyledButton } from '../ui';
import { useServerActionButtons } from './inspector/useServerActionButtons';
import './selection-strip.css';

/** The actions for the selection, where there is no room for the inspector. */
export function SelectionActionBar() {
  const selection = useAppState((state) => state.view.selection);
  if (selection === null) return null;
  return selection.type === 'server' ? <ServerStrip target={selection} /> : <MessageStrip target={selection} />;
}

function ServerStrip({ target }: { readonly target: Extract<StageSelection, { type: 'server' }> }) {
  const texts = useTexts();
  const { buttons } = useTexts(INSPECTOR_TEXTS).app.server;
  return (
    <fieldset className="strip" aria-label={texts.common.server(target.id)}>
      <ClearSelectionButton label={buttons.leave} name={texts.common.server(target.id)} />
      {useServerActionButtons().map(({ id, icon, word }) => (
        <StripButton key={id} id={id} icon={icon} target={target} words={word.map((name) => buttons[name])} />
      ))}
      <Details word={buttons.details} />
    </fieldset>
  );
}

function MessageStrip({ target }: { readonly target: Extract<StageSelection, { type: 'message' }> }) {
  const texts = useTexts();
  const { server, message } = useTexts(INSPECTOR_TEXTS).app;
  const { drop, duplicate, deliver } = message.buttons;
  return (
    <fieldset className="strip" aria-label={texts.groups.message}>
      <ClearSelectionButton label={server.buttons.leave} />
      <StripButton id="drop" icon="drop" target={target} words={[drop]} />
      <StripButton id="duplicate" icon="copy" target={target} words={[duplicate]} />
      <StripButton id="deliver" icon="deliver" target={target} words={[deliver]} />
      <Details word={server.buttons.details} />
    </fieldset>
  );
}

/** Clears the selection. */
function ClearSelectionButton({ label, name }: { readonly label: string; readonly name?: string }) {
  const store = useAppStore();
  const { common } = useTexts();
  const leave = () => {
    store.select(null);
    // The focused button disappears, so the focus moves to the stage.
    document.getElementById('stage')?.focus({ preventScroll: true });
  };
  return (
    <button
      type="button"
      className="strip__leave"
      aria-label={name === undefined ? label : common.labelled(name, label)}
      onClick={leave}
    >
      {name}
      <Icon name="close" size={12} />
    </button>
  );
}

function Details({ word }: { readonly word: string }) {
  const store = useAppStore();
  return (
    <button type="button" className="strip__button" aria-haspopup="dialog" onClick={() => store.showPanel('inspector')}>
      <Icon name="more" />
      <span>{word}</span>
    </button>
  );
}

interface StripButtonProps {
  readonly id: UiCommandId;
  readonly icon: IconName;
  readonly target: StageSelection;
  /** One icon for each state. */
  readonly words: readonly string[];
}

function StripButton({ id, icon, target, words }: StripButtonProps) {
  const { enabled, state, run } = useUiCommand(id, target);
  return (
    <UnstyledButton
      className="strip__button"
      disabled={!enabled}
      data-crash={id === 'crash' ? '' : undefined}
      onClick={run}
    >
      <Icon name={icon} />
      <span>{words[state]}</span>
    </UnstyledButton>
  );
}
