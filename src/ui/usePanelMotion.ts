import { usePresence } from 'framer-motion';
import { animate } from 'framer-motion/dom/mini';
import { type RefObject, useEffectEvent, useLayoutEffect } from 'react';

const START = { below: 'translateY(4px)', side: 'translateX(32px)' };
const EXIT = { opacity: 0 };
const OPTIONS = { duration: 0.2, ease: [0, 0, 0.2, 1] as [number, number, number, number] };

/**
 * Fades a panel in and, inside `AnimatePresence`, out again, unless the reader prefers reduced motion. Panels that hold
 * the focus aren't wrapped in `AnimatePresence`, because the focus must return immediately.
 */
export function usePanelMotion(ref: RefObject<HTMLElement | null>, from: keyof typeof START = 'below'): void {
  const [isPresent, safeToRemove] = usePresence();
  const onFinished = useEffectEvent(() => {
    if (!isPresent) safeToRemove?.();
  });
  useLayoutEffect(() => {
    const { current: panel } = ref;
    if (panel === null) return;
    panel.inert = !isPresent;
    if (document.documentElement.dataset.motion === 'reduce' || !('animate' in panel)) {
      const timer = setTimeout(onFinished);
      return () => clearTimeout(timer);
    }
    const animation = animate(panel, isPresent ? { opacity: [0, 1], transform: [START[from], 'none'] } : EXIT, OPTIONS);
    void animation.then(onFinished);
    return () => animation.cancel();
  }, [ref, isPresent, from]);
}
