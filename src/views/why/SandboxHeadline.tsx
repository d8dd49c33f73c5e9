import type { Action } from '../../engine/sim';
import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import type { PointedMark } from '../../picture/stage/pointer/pointed-mark';
import type { NarratedSituation } from '../../steps/narration/narrated-situation';
import { type AppStore, useAppStore } from '../../store';
import { changeAllLinks, changeTiming } from '../../store/setting-moves';
import { Button } from '../../ui';
import { ComparisonLink } from '../ComparisonLink';
import { useShareCaption } from '../screen-reader/shown-view';
import { showOutage } from '../show-outage';
import { useSelectedMessage } from '../useSelectedMessage';
import { ExplanationPane, useMessageNarration } from './ExplanationPane';
import { useUntilRead } from './Headline';
import { useMarkSentence } from './MarkSentence';
import { hasAnswer } from './narrate-situation';
import { useSituation } from './useSituation';
import { WhyButton } from './WhyButton';

export interface SandboxHeadlineProps {
  /** Whether the sentence omits the key from writes ("tea" instead of "x←tea"), to match the stage. */
  readonly inWords?: boolean;
  /** The mark that the reader is pointing at, which is explained instead of the situation. */
  readonly pointed?: PointedMark | null;
}

/** The headline with its "Why?" button and its suggested fix, which embeds don't load. */
export function SandboxHeadline({ inWords = false, pointed = null }: SandboxHeadlineProps) {
  const store = useAppStore();
  const { regions } = useTexts().app;
  const { otherOutcomes } = useTexts().tables.timeline;
  const { pane } = useTexts(EXPLANATION_TEXTS);
  const message = useMessageNarration();
  const isLost = useSelectedMessage()?.lostIn != null;
  const [situation, showItsMoment] = useUntilRead(useSituation(inWords));
  const ofMark = useMarkSentence(message === null ? pointed : null);
  const told = ofMark === null ? situation : { says: ofMark };
  const ofMessage = message && (isLost ? message.why : pane.before(message.question));
  useShareCaption(told && (ofMessage?.trim() || told.says));
  if (told === null) return <ExplanationPane brief after={<WhyButton />} />;
  const { says, button, link, remedy, replayWith }: Omit<NarratedSituation, 'situation'> = ofMessage
    ? { says: ofMessage.trim() }
    : told;
  const isAnswered = ofMessage ? !isLost && message.why !== '' : hasAnswer(told);
  const [start, end] = link ? says.split(link) : [says];
  return (
    <section className="why why--brief" aria-label={regions.why}>
      <p className="why__sentence">
        <span key={says}>
          {start}
          {end !== undefined && (
            <button
              type="button"
              className="why__link"
              data-in-sentence=""
              title={otherOutcomes}
              onClick={() => showOutage(store)}
            >
              {link}
            </button>
          )}
          {end}
        </span>
        {isAnswered && (
          <span onClickCapture={ofMessage ? undefined : showItsMoment}>
            <WhyButton />
          </span>
        )}
        {remedy && <Button onClick={() => applyRemedy(store, remedy)}>{button}</Button>}
        {replayWith && (
          <ComparisonLink className="button button--outline" rule={replayWith}>
            {button}
          </ComparisonLink>
        )}
      </p>
    </section>
  );
}

function applyRemedy(store: AppStore, remedy: Action): void {
  store.setWhatIf(null);
  if (remedy.type === 'setTiming') changeTiming(store, remedy.timing);
  else if (remedy.type === 'setNetwork') changeAllLinks(store, { latency: remedy.quality.latency });
  else store.act(remedy);
}
