import './dare.css';
import { useCallback, useEffect } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';
import { Button } from '../../ui';
import { actionsOfDare, dareAt } from '../../views/raft/dare';

/** Dares the reader to lose a committed word, and says what came of it. */
export function DareCaption() {
  const store = useAppStore();
  const trace = useAppState(({ session }) => session.trace);
  const dare = useFrameSelector(
    useCallback((frame: Frame) => dareAt(trace, frame), [trace]),
    shallowEqual,
  );
  const [sentence, button] = useTexts(EXPLANATION_TEXTS).dare(dare);
  // Links open paused, but this cluster is handed over alive.
  const config = useAppState(({ session }) => session.run.config);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another configuration is another cluster.
  useEffect(() => {
    if (!store.isMotionReduced() && !store.isHeld()) store.play();
  }, [store, config]);
  const move = () => {
    let continued = false;
    // With reduced motion, the first action would jump to its outcome before the second.
    const isHeld = store.isHeld();
    store.hold();
    for (const action of actionsOfDare(dare, store.frame()))
      if (store.refusal(action) === null) continued = store.act(action, continued).ok;
    if (!isHeld) store.play();
  };
  return (
    <div className="moment moment--dare" aria-live="polite">
      <p className="moment__tries">{sentence}</p>
      {button !== undefined && <Button onClick={move}>{button}</Button>}
    </div>
  );
}
