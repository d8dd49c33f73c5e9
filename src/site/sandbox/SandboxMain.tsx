/** One picture, one sentence, and one row of what to do. */
import { useTexts } from '../../i18n';
import type { Step } from '../../steps/step';
import { useAppState } from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { SandboxOrigin } from '../../store/route';
import { BreakpointBar } from '../../tools/breakpoints/BreakpointBar';
import { TimelinePane, TimelinePicture } from '../../tools/TimelinePane';
import { PlaybackControls } from '../../views/PlaybackControls';
import { QuickActions } from '../../views/QuickActions';
import { StagePane, type StagePaneProps } from '../../views/StagePane';
import { usePointing } from '../../views/usePointing';
import { CopyLinkButton } from './CopyLinkButton';
import { SandboxWords } from './SandboxWords';
import { DrawerBox } from './tools';

interface SandboxMainProps extends Pick<StagePaneProps, 'view'> {
  /** Where the sandbox was opened from. */
  readonly back: SandboxOrigin | null;
  /** The step that was taken over. */
  readonly step?: Step;
}

export function SandboxMain({ back, step, view }: SandboxMainProps) {
  const recorded = useIsViewingRecording();
  const [pointed, point] = usePointing(useAppState(({ session }) => session.run));
  return (
    <main className={recorded ? 'sandbox sandbox--recorded' : 'sandbox'}>
      <StagePane view={view} onPoint={point} tellsViolations={recorded} />
      <SandboxWords back={back} step={step} pointed={pointed} />
      <div className="sandbox__actions">{recorded ? <Recording /> : <QuickActions />}</div>
    </main>
  );
}

/** The details of a recording, and the way back. */
const Recording = lazyComponent<object>(
  async () => (await import('../../tools/recording/RecordingPane')).RecordingPane,
  ({ children }) => <section className="client">{children}</section>,
);

/** One line with play, the speed and the scrubber; or the timeline with all controls. */
export function TimeBar({ hasTimeline }: { readonly hasTimeline: boolean }) {
  const { app } = useTexts();
  if (hasTimeline)
    return (
      <DrawerBox tool="timeline">
        <TimelinePane>
          <CopyLinkButton />
        </TimelinePane>
      </DrawerBox>
    );
  return (
    <section className="time sandbox__time" aria-label={app.regions.time}>
      <BreakpointBar />
      <PlaybackControls />
      <TimelinePicture compact />
      <CopyLinkButton />
    </section>
  );
}
