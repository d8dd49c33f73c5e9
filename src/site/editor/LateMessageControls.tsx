import { useEffect, useState } from 'react';
import type { StoryEditing } from '../../activities/editor/step-editing';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { Button, MenuButton, menuItem, onSingleClick } from '../../ui';

const PAUSE_MS = 200;

/** Finding the holds would slow down typing, so it waits for a pause. Meanwhile, the previous buttons stay in place. */
function useHolds(findHolds: StoryEditing['findHolds']): ReturnType<StoryEditing['findHolds']> {
  const [names, setNames] = useState(() => findHolds().map(({ to }) => to));
  useEffect(() => {
    const timer = setTimeout(() => setNames(findHolds().map(({ to }) => to)), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [findHolds]);
  return names.map((to) => ({
    to,
    hold: () =>
      findHolds()
        .find((one) => one.to === to)
        ?.hold(),
  }));
}

/** The buttons that hold a step's messages to one server, and that release them in a new step. */
export function LateMessageControls({ findHolds, releases }: Pick<StoryEditing, 'findHolds' | 'releases'>) {
  const holds = useHolds(findHolds);
  const words = useTexts(EDITOR_TEXTS).late;
  return (
    <>
      <Choice label={words.hold} choices={holds.map(({ to, hold }) => [words.holdFor(to), hold])} />
      <Choice
        label={words.release}
        choices={releases.map(({ from, to, release }) => [words.releaseLink(from, to), release])}
      />
    </>
  );
}

interface ChoiceProps {
  readonly label: string;
  readonly choices: readonly (readonly [label: string, select: () => void])[];
}

/** A menu, or a plain button if there's only one choice. */
function Choice({ label, choices }: ChoiceProps) {
  if (choices.length > 1)
    return (
      <MenuButton className="button button--plain" label={label} items={() => choices.map((one) => menuItem(...one))}>
        {label}
      </MenuButton>
    );
  return choices.map(([only, select]) => (
    <Button key={only} variant="plain" onClick={onSingleClick(select)}>
      {only}
    </Button>
  ));
}
