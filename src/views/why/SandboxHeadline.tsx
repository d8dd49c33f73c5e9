import { createPortal } from 'react-dom';
import type { Action } from '../../engine/sim';
import { EXPLANATION_TEXTS, useTexts, withUnbrokenNumbers } from '../../i18n';
import type { PointedMark } from '../../picture/stage/pointer/pointed-mark';
import { type AppStore, useAppStore } from '../../store';
import { changeAllLinks, changeTiming } from '../../store/setting-moves';
import { Button } from '../../ui';
import { ComparisonLink } from '../ComparisonLink';
import { focusStageWhenRemoved } from '../StagePane';
import { useShareCaption } from '../screen-reader/shown-view';
import { showOutage } from '../show-outage';
import { useSelectedMessage } from '../useSelectedMessage';
import { ExplanationPane, useMessageNarration } from './ExplanationPane';
import { useMarkSentence } from './MarkSentence';
import { hasAnswer } from './narrate-situation';
import { useSituation } from './useSituation';
import { useUntilRead } from './useUntilRead';
import { WhyButton } from './WhyButton';

export interface SandboxHeadlineProps {
  /** Whether the sentence omits the key from writes ("tea" instead of "x←tea"), to match the stage. */
  readonly inWords?: boolean;
  /** The mark that the reader is pointing at, which is explained instead of the situation. */
  readonly pointed?: PointedMark | null;
  /** False if the situation isn't what the mark's explanation covers, so that its buttons don't belong on the page. */
  readonly hasButtons?: boolean;
  /** Where the suggested fix goes. */
  readonly remedyBox?: HTMLElement | null;
}

/** The headline with its "Why?" button and its suggested fix, which embeds don't load. */
export function SandboxHeadline({
  inWords = false,
  pointed = null,
  hasButtons = true,
  remedyBox,
}: SandboxHeadlineProps) {
  const store = useAppStore();
  const { regions } = useTexts().app;
  const { otherOutcomes } = useTexts().tables.timeline;
  const { pane } = useTexts(EXPLANATION_TEXTS);
  const message = useMessageNarration();
  const isLost = useSelectedMessage()?.lostIn != null;
  const [situation, showItsMoment] = useUntilRead(useSituation(inWords));
  const ofMark = useMarkSentence(message === null ? pointed : null);
  const ofMessage = message && (isLost ? message.why : pane.before(message.question)).trim();
  const asked = ofMark ?? (situation && ofMessage);
  const says = asked || situation?.says;
  useShareCaption(says ?? null);
  if (says === undefined) return <ExplanationPane brief after={<WhyButton />} />;
  const told = hasButtons ? situation : null;
  const isAnswered = ofMessage ? !isLost && message.why !== '' : told !== null && hasAnswer(told);
  const link = told?.link && told.says.includes(told.link) ? told.link : undefined;
  const [start, end = ''] = link && !asked ? says.split(link) : [says];
  const { button, remedy, replayWith } = told ?? {};
  const fix = remedy ? (
    <Button ref={focusStageWhenRemoved} onClick={() => applyRemedy(store, remedy)}>
      {button}
    </Button>
  ) : (
    replayWith && (
      <ComparisonLink className="button button--outline" rule={replayWith}>
        {button}
      </ComparisonLink>
    )
  );
  return (
    <section className="why why--brief" aria-label={regions.why}>
      <p className="why__sentence">
        <span>
          <span key={says}>{withUnbrokenNumbers(start)}</span>
          {link && (
            <button
              type="button"
              className={asked ? 'unseen' : 'why__link'}
              data-in-sentence={asked ? undefined : ''}
              title={otherOutcomes}
              onClick={() => showOutage(store)}
            >
              {link}
            </button>
          )}
          {end && <span key={end}>{withUnbrokenNumbers(end)}</span>}
        </span>
        {isAnswered && (
          <span className={ofMark ? 'unseen' : undefined} onClickCapture={ofMessage ? undefined : showItsMoment}>
            <WhyButton />
          </span>
        )}
      </p>
      {remedyBox && createPortal(fix, remedyBox)}
    </section>
  );
}

function applyRemedy(store: AppStore, remedy: Action): void {
  store.setWhatIf(null);
  if (remedy.type === 'setTiming') changeTiming(store, remedy.timing);
  else if (remedy.type === 'setNetwork') changeAllLinks(store, { latency: remedy.quality.latency });
  else store.act(remedy);
}
