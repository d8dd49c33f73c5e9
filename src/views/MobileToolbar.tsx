import { useTexts } from '../i18n';
import { useUiCommand } from '../store/commands/command-hooks';
import { Icon, type IconName, UnstyledButton } from '../ui';
import { useCrashButton, useLoseMessageButton, usePartitionButton, useUndoOrRewindButton } from './QuickActions';
import './selection-strip.css';

interface ThumbToolsProps {
  /** Cut mode: the next drag across the stage partitions the network. */
  readonly cutting: boolean;
  readonly onCutting: (cutting: boolean) => void;
}

/** On phones, while nothing is selected: the quick actions, within reach of the thumb. */
export function MobileToolbar({ cutting, onCutting }: ThumbToolsProps) {
  const { few, stage, hints } = useTexts().app;
  const { heal, cut } = usePartitionButton({ cutting, onCutting });
  const write = useUiCommand('write');
  const crash = useCrashButton();
  const lose = useLoseMessageButton();
  const back = useUndoOrRewindButton();
  return (
    <fieldset className="strip strip--tools" aria-label={stage.acts}>
      {cutting ? null : <Tool icon="power" word={crash.name} onClick={crash.run} />}
      {heal.enabled && !cutting ? (
        <Tool icon="network" word={few.heal} onClick={heal.run} />
      ) : (
        <Tool icon="cut" word={few.cut} pressed={cutting} onClick={cut} />
      )}
      <p className="strip__hint" aria-live="polite">
        {cutting ? hints.cut : null}
      </p>
      {cutting ? null : (
        <>
          <Tool icon="drop" word={few.lose} pressed={lose.isLosing} onClick={lose.run} />
          <Tool icon="undo" word={few.back} disabled={!back.enabled} onClick={back.run} />
          <Tool icon="pen" word={stage.write} disabled={!write.enabled} onClick={write.run} />
        </>
      )}
    </fieldset>
  );
}

interface ToolProps {
  readonly icon: IconName;
  readonly word: string;
  readonly pressed?: boolean;
  readonly disabled?: boolean;
  /** @param isKey pressed with the keyboard */
  readonly onClick: (isKey: boolean) => void;
}

function Tool({ icon, word, pressed, disabled, onClick }: ToolProps) {
  return (
    <UnstyledButton
      className="strip__button"
      aria-pressed={pressed}
      disabled={disabled}
      onClick={({ detail }) => onClick(detail === 0)}
    >
      <Icon name={icon} />
      <span>{word}</span>
    </UnstyledButton>
  );
}
