import type { ReactNode } from 'react';
import type { StageProps } from '../../picture/stage/Stage';

/** What the sandbox keeps of a chapter, so that the cluster looks the same and stays where it was. */
export interface ChapterSandboxSettings {
  readonly className: string;
  readonly stage: Partial<StageProps>;
  /** The logs, where they are the picture. */
  readonly logs: ((onMenu: StageProps['onMenu']) => ReactNode) | null;
  /** What the chapter shows below its picture. */
  readonly opens: 'logs' | 'client' | null;
  /** Whether one can see in the picture what clients write. */
  readonly showsWrites: boolean;
}
