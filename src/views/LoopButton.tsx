import { useTexts } from '../i18n';
import { Icon, IconButton } from '../ui';

/** Pauses or resumes a picture that loops. */
export function LoopButton({ isPaused, onClick }: { readonly isPaused: boolean; readonly onClick: () => void }) {
  const { play, pause } = useTexts().app.transport;
  return (
    <IconButton
      className="stage-loop"
      tip="end"
      label={isPaused ? play : pause}
      icon={<Icon name={isPaused ? 'play' : 'pause'} />}
      onClick={onClick}
    />
  );
}
