import { useCallback, useEffect } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { shallowEqual } from '../../store/shallow-equal';
import { Button } from '../../ui';
import { actionsOfDare, dareAt } from '../../views/raft/dare';

/**
 * Dares the reader to lose a committed word, and says what came of it.
 *
 * @param waits the cluster stands still until the reader acts
 */
export function DareCaption({ waits }: { readonly waits: boolean }) {
  const store = useAppStore();
  const trace = useAppState(({ session }) => session.trace);
  const dare = useFrameSelector(
    useCallback((frame: Frame) => dareAt(trace, frame), [trace]),
    (a, b) => (a === null || b === null ? a === b : shallowEqual(a, b)),
  );
  const texts = useTexts(EXPLANATION_TEXTS);
  // Links usually open paused, but this cluster starts playing.
  const config = useAppState(({ session }) => session.run.config);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another configuration is another cluster.
  useEffect(() => {
    if (!waits && !store.isMotionReduced() && !store.isHeld()) store.play();
  }, [store, config, waits]);
  if (dare === null) return null;
  const [sentence, button] = texts.dare(dare);
  const move = () => {
    let continued = false;
    // Pauses between the actions. With reduced motion, the first would otherwise jump to its outcome before the second.
    const isHeld = store.isHeld();
    store.hold();
    for (const action of actionsOfDare(dare, store.frame()))
      if (store.refusal(action) === null) continued = store.act(action, continued).ok;
    if (!isHeld) store.play();
  };
  return (
    <>
      <p className="moment__tries">{sentence}</p>
      {button !== undefined && <Button onClick={move}>{button}</Button>}
    </>
  );
}
