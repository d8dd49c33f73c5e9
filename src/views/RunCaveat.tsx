import { type ReactNode, useEffect, useReducer } from 'react';
import type { Run } from '../engine/sim';
import { useTexts } from '../i18n';
import { caveatOf, type WarnedStep } from '../steps/step-warning';
import { useAppState, useLatestViolation } from '../store';

/** The verdict on each run's initial states, which the reader's actions don't change. */
const verdicts = new WeakMap<object, boolean>();

/**
 * Whether the page's run starts from a state that Raft can't reach. False until the check has loaded. Our own scenarios
 * and lessons have possible starts, so they don't load it.
 *
 * @param mayBeOurs whether a run without a scenario's text is one of ours
 */
export function useImpossibleStart(mayBeOurs = false): boolean {
  const run = useAppState(({ session: { run, scenario } }) =>
    run.text === undefined && (mayBeOurs || scenario !== null) ? null : (run as Run),
  );
  const initial = run?.config.initial;
  const [, update] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    if (!run || !initial || verdicts.has(initial)) return;
    import('../engine/log-questions/impossible-start').then(
      ({ hasImpossibleStart }) => {
        if (!verdicts.has(initial)) verdicts.set(initial, hasImpossibleStart(run));
        update();
      },
      () => undefined,
    );
  }, [run, initial]);
  return Boolean(initial && verdicts.get(initial));
}

interface RunCaveatProps {
  readonly className: string;
  /** The step of a lesson or an exercise. The sandbox has none. */
  readonly step?: WarnedStep;
  readonly children?: ReactNode;
}

/** Says so if the run's start is impossible, or if a wiped disk broke safety. The note is quiet unless safety has been violated. */
export function RunCaveat({ className, step, children }: RunCaveatProps) {
  const { stage } = useTexts();
  const broken = useLatestViolation();
  const hasImpossibleStart = useImpossibleStart(step !== undefined) || step?.hasImpossibleStart;
  const caveat = caveatOf({ ...step, hasImpossibleStart }, stage, broken);
  return caveat === '' ? null : (
    <p className={broken ? className : `${className} is-quiet`}>
      {caveat} {children}
    </p>
  );
}
