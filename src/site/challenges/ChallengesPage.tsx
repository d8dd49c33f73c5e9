import type { ComponentType } from 'react';
import { CHALLENGE_IDS } from '../../activities/challenge/challenge-ids';
import { loadChallenge } from '../../activities/challenge/load-challenge';
import { getChallengeProgress } from '../../activities/progress/challenge-record';
import {
  CHALLENGES,
  type Challenge,
  challengeScoreOf,
  findChallenge,
  firstUnansweredVariant,
  MAX_CHALLENGE_VARIANTS,
} from '../../content/challenges';
import { CHALLENGE_LIST_TEXTS, type ChallengeTexts, type Language, useLocalizedResource, useTexts } from '../../i18n';
import { preloadProtocolPageTexts } from '../../picture/texts/protocol-text-adapter';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import type { ChallengeLink } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import type { ChallengePageProps, InlineChallengeProps } from '../activity/ChallengePage';
import { PageShell } from '../shell/PageShell';
import type { ChallengeListProps } from './ChallengeList';
import '../../activities/chapter/chapter.css';
import '../../activities/challenge/challenges.css';

interface ChallengesPageProps {
  readonly place: ChallengeLink | null;
  /** The variant that the links in the challenge list should open. */
  readonly assignedVariant?: number | null;
}

/** Shows one challenge or the list of all challenges. */
export function ChallengesPage({ place, assignedVariant = null }: ChallengesPageProps) {
  const layout = useMeasuredPageLayout();
  const id = place !== null && CHALLENGE_IDS.includes(place.challenge) ? place.challenge : '';
  const { data: loaded, failed, retry } = useLocalizedResource(loadContent, id);
  const { challenges } = useTexts().pages.titles;
  usePageTitle(loaded !== undefined && 'List' in loaded ? challenges : null);
  const variant = place === null || Number.isNaN(place.variant) ? 1 : Math.min(place.variant, MAX_CHALLENGE_VARIANTS);
  const shown = { variant, from: place?.from, lost: place !== null && Number.isNaN(place.variant) };
  if (loaded !== undefined && 'Page' in loaded) {
    return (
      <PageLayoutProvider value={layout}>
        <loaded.Page
          {...shown}
          key={`${loaded.challenge.id}.${variant}`}
          challenge={loaded.challenge}
          words={loaded.words}
        />
      </PageLayoutProvider>
    );
  }
  return (
    <PageShell page="challenges">
      {loaded === undefined ? (
        <PageLoadingFallback failed={failed} retry={retry} />
      ) : (
        <loaded.List
          assignedVariant={assignedVariant}
          fault={place !== null}
          first={
            <loaded.Live key={assignedVariant} {...loaded.first} variant={assignedVariant ?? loaded.first.variant} />
          }
        />
      )}
    </PageShell>
  );
}

/** The list or one challenge, loaded on demand. */
type ChallengesContent =
  | {
      readonly List: ComponentType<ChallengeListProps>;
      readonly Live: ComponentType<InlineChallengeProps>;
      /** The challenge shown at the top of the list, which is the first unanswered one if any are left. */
      readonly first: InlineChallengeProps;
    }
  | {
      readonly Page: ComponentType<ChallengePageProps>;
      readonly challenge: Challenge;
      readonly words: ChallengeTexts;
    };

async function loadContent(language: Language, id: string): Promise<ChallengesContent> {
  const entry = findChallenge(id);
  if (entry === null) {
    const { answers } = getChallengeProgress();
    const open =
      CHALLENGES.find(({ id }) => challengeScoreOf({ answers, tasks: {} }, id).answered === 0) ?? CHALLENGES[0];
    const [{ ChallengeList: List }, { InlineChallenge: Live }, found] = await Promise.all([
      import('./ChallengeList'),
      import('../activity/ChallengePage'),
      loadChallenge(open, language),
      CHALLENGE_LIST_TEXTS.load(language),
    ]);
    const first = { ...found, variant: firstUnansweredVariant(open.id, answers) };
    return { List, Live, first };
  }
  const [{ ChallengePage: Page }, found] = await Promise.all([
    import('../activity/ChallengePage'),
    loadChallenge(entry, language),
    preloadProtocolPageTexts(language, entry.topic),
    CHALLENGE_LIST_TEXTS.load(language),
  ]);
  return { Page, ...found };
}
