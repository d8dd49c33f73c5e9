import type { ReactNode } from 'react';
import { useTexts } from '../../i18n';
import { Icon, IconButton } from '../../ui';
import { KeyPressBuffer } from './KeyPressBuffer';

interface AwaitedProps {
  /** The error message if loading failed, or null while it's in progress. */
  readonly children: ReactNode;
  readonly onClose: () => void;
}

/** The fallback for a lazy overlay: says that it is loading, and buffers key presses for it. */
export function OverlayFallback({ children, onClose }: AwaitedProps) {
  const { missing, close } = useTexts().app;
  return children === null ? (
    <p className="awaited" role="status">
      {missing.loading}
      <KeyPressBuffer />
    </p>
  ) : (
    <div className="awaited row">
      {children}
      <IconButton label={close} tip="end" icon={<Icon name="close" />} onClick={onClose} />
    </div>
  );
}
