import { useTexts } from '../../i18n';
import { useUiCommand } from '../../store/commands/command-hooks';
import { Button } from '../../ui';
import { type MentionedPanel, panelsMentionedIn } from '../../views/panels-mentioned-in-text';

/** Buttons for the panels that a task names, so that one click opens them on phones, too. */
export function MentionedPanelButtons({ task }: { readonly task: string }) {
  const { actions } = useTexts();
  return panelsMentionedIn(task, actions).map((id) => <PanelButton key={id} id={id} />);
}

function PanelButton({ id }: { readonly id: MentionedPanel }) {
  const { label, enabled, run } = useUiCommand(id);
  return (
    <Button aria-haspopup="dialog" disabled={!enabled} onClick={run}>
      {label}
    </Button>
  );
}
