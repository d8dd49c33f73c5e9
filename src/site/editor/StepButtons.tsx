import { useSyncExternalStore } from 'react';
import type { PreviewStep, ScenarioPreview } from '../../activities/editor/preview';
import { continueRun, type ScenarioButton, type ScenarioError } from '../../engine/scenario-text';
import { handOver } from '../../engine/sim';
import { EDITOR_TEXTS, useTexts } from '../../i18n';
import { narratedStepIndex, plainSentence } from '../../steps/step';
import type { StepPlayer } from '../../steps/step-player';
import { sequelOf } from '../../steps/turns';
import { navigate } from '../../store/address/url-writer';
import { unclaimedShortcutKey } from '../../store/commands/shortcuts';
import { Button, Icon } from '../../ui';
import { useEventListener } from '../../ui/useEventListener';
import { useSandboxContext } from '../../views/useSandboxContext';

interface StepButtonsProps {
  readonly player: StepPlayer<PreviewStep>;
  readonly lesson: ScenarioPreview['lesson'];
  /** Starts a detour, or ends it. */
  readonly onDetour: (detour: ScenarioPreview | null) => void;
  /** Called when the action of one of the scenario's own buttons fails. */
  readonly onRefused: (error: ScenarioError) => void;
}

/** A step's number and the number of steps, as a figure counts them. */
export function placeAmong(steps: readonly PreviewStep[], index: number): [number, number] {
  return [steps[index].number, steps[steps.length - 1].number];
}

/** Back and Next, with their keys. The last step offers Take over and the scenario's own buttons. */
export function StepButtons({ player, lesson, onDetour, onRefused }: StepButtonsProps) {
  const { story } = useTexts().pages;
  const words = useTexts(EDITOR_TEXTS);
  const position = useSyncExternalStore(player.subscribe, player.position);
  const { steps } = player;
  const narratedIndex = narratedStepIndex(position);
  const step = steps[position.index];
  const scenario = step.scene;
  const sequel = sequelOf(steps, position);
  const isLast = position.index === steps.length - 1 && position.goal === null && sequel === null;
  const takeOver = useTakeOver(steps[steps.length - 1]);
  const offersTakeOver = isLast && !step.hasNoCluster;
  // Next skips a later scene's initial log table, which isn't a lesson step. The editor's cursor can still select it.
  const next = () =>
    steps[narratedIndex + 1]?.isTable && sequel === null ? player.goTo(narratedIndex + 2) : player.next();
  const back = () =>
    narratedIndex > 1 && steps[narratedIndex - 1].isTable
      ? player.goTo(narratedIndex - 2)
      : player.back() || onDetour(null);
  useEventListener('document', 'keydown', (event) => {
    const action = { PageDown: next, ArrowRight: next, PageUp: back, ArrowLeft: back }[
      unclaimedShortcutKey(event) ?? ''
    ];
    if (action === undefined || document.querySelector('dialog[open], [role="menu"]') !== null) return;
    event.preventDefault();
    action();
  });
  const carryOut = ({ label, action }: ScenarioButton) => {
    const found = continueRun(step.run, step.time, action);
    if (!found.ok) return onRefused(found.error);
    const { run, end, unaskedLosses } = found.value;
    const after = {
      id: 'button',
      run,
      time: end,
      sentence: plainSentence(label),
      about: { untold: unaskedLosses },
      scene: scenario,
      number: step.number,
      line: null,
    };
    onDetour({ lesson, steps: [{ ...step, run }, after] });
  };
  return (
    <>
      {steps.length === 1 ? null : (
        <>
          <Button variant="plain" icon={<Icon name="previous" />} disabled={narratedIndex === 0} onClick={back}>
            {story.back}
          </Button>
          <span className="quiet">
            {steps[narratedIndex].isTable ? words.table.name : story.step(...placeAmong(steps, narratedIndex))}
          </span>
        </>
      )}
      <Button
        variant="plain"
        icon={<Icon name={offersTakeOver ? 'hand' : 'next'} />}
        disabled={isLast && !offersTakeOver}
        onClick={isLast ? takeOver : next}
      >
        {offersTakeOver ? story.takeOver : story.next}
      </Button>
      {(isLast ? scenario.buttons : []).map((button) => (
        <Button key={button.line} onClick={() => carryOut(button)}>
          {button.label}
        </Button>
      ))}
    </>
  );
}

/** Hands the cluster to the sandbox, where timers run. */
function useTakeOver({ run, time }: PreviewStep): () => void {
  const sandboxOf = useSandboxContext();
  return () => {
    const sandbox = sandboxOf();
    const taken = handOver(run, time);
    sandbox.replaceRun(taken.run, taken.time);
    sandbox.dismissNotice();
    if (!sandbox.isMotionReduced()) sandbox.play();
    navigate('#play');
  };
}
