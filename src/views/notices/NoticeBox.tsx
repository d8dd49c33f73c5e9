import { type ReactNode, type RefObject, useRef } from 'react';
import { usePanelMotion } from '../../ui';

interface NoticeBoxProps {
  readonly children: ReactNode;
  readonly ref?: RefObject<HTMLDivElement | null>;
}

/** The card of a notice. It fades in and, inside `AnimatePresence`, out again. */
export function NoticeBox({ children, ref }: NoticeBoxProps) {
  const ownRef = useRef<HTMLDivElement>(null);
  usePanelMotion(ref ?? ownRef);
  return (
    <div className="notice" ref={ref ?? ownRef}>
      {children}
    </div>
  );
}
