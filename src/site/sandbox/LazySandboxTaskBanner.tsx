import { lazyComponent } from '../../store/loading/lazy-component';
import type { SandboxTaskBannerProps } from './SandboxTaskBanner';

/** The task to solve in the sandbox. */
export const LazySandboxTaskBanner = lazyComponent<SandboxTaskBannerProps>(
  async () => (await import('./SandboxTaskBanner')).SandboxTaskBanner,
  ({ children }) => <div className="task-bar">{children}</div>,
);
