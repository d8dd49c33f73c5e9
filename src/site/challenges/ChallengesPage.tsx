import { type ComponentType, useState } from 'react';
import { CHALLENGE_IDS } from '../../activities/challenge/challenge-ids';
import { loadChallenge } from '../../activities/challenge/load-challenge';
import { getChallengeProgress } from '../../activities/progress/challenge-record';
import { finishPlaythrough } from '../../activities/progress/saved-playthroughs';
import {
  CHALLENGES,
  type Challenge,
  challengeScoreOf,
  findChallenge,
  firstUnansweredVariant,
  MAX_CHALLENGE_VARIANTS,
} from '../../content/challenges';
import { parseWorksheet, serializeWorksheet, type WorksheetItem } from '../../content/challenges/worksheet-items';
import { CHALLENGE_LIST_TEXTS, type ChallengeTexts, type Language, useLocalizedResource, useTexts } from '../../i18n';
import { preloadProtocolPageTexts } from '../../picture/texts/protocol-text-adapter';
import { PlaythroughContext, usePlaythrough } from '../../steps/playthrough';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import type { ChallengeLink } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import type { ChallengePageProps, InlineChallengeProps } from '../activity/ChallengePage';
import { PlaythroughPart, usePagePlaythrough } from '../activity/page-playthrough';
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
  const name = place ? `challenge/${place.challenge}.${variantOf(place)}` : `challenges/${assignedVariant}`;
  const playthrough = usePagePlaythrough(name, place);
  return (
    <PlaythroughContext key={place?.challenge} value={playthrough}>
      <Challenges visit={playthrough.visit} place={place} assignedVariant={assignedVariant} />
    </PlaythroughContext>
  );
}

const variantOf = ({ variant }: ChallengeLink) =>
  Number.isNaN(variant) ? 1 : Math.min(variant, MAX_CHALLENGE_VARIANTS);

/** The challenge at the top of the list, which is the first unanswered one if any are left. */
function featuredChallenge(): WorksheetItem {
  const progress = getChallengeProgress();
  const { id } = CHALLENGES.find(({ id }) => challengeScoreOf(progress, id).answered === 0) ?? CHALLENGES[0];
  return { id, variant: firstUnansweredVariant(id, progress.answers) };
}

function Challenges({ place, assignedVariant, visit }: Required<ChallengesPageProps> & { readonly visit: string }) {
  const layout = useMeasuredPageLayout();
  const playthrough = usePlaythrough();
  const [featured] = useState(() => parseWorksheet(String(playthrough.get('featured'))).at(0) ?? featuredChallenge());
  const keepFeatured = () => {
    playthrough.set('featured', serializeWorksheet([featured]));
    finishPlaythrough(playthrough);
  };
  const id = place !== null && CHALLENGE_IDS.includes(place.challenge) ? place.challenge : null;
  const { data: loaded, failed, retry } = useLocalizedResource(id === null ? loadList : loadPage, id ?? featured.id);
  const { challenges } = useTexts().pages.titles;
  usePageTitle(loaded !== undefined && 'List' in loaded ? challenges : null);
  const variant = place === null ? 1 : variantOf(place);
  const shown = { variant, from: place?.from, lost: place !== null && Number.isNaN(place.variant) };
  if (loaded !== undefined && 'Page' in loaded) {
    return (
      <PageLayoutProvider value={layout}>
        <loaded.Page {...shown} key={`${variant} ${visit}`} challenge={loaded.challenge} words={loaded.words} />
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
            <PlaythroughPart key={`${assignedVariant} ${visit}`} name={serializeWorksheet([featured])}>
              <loaded.Live {...loaded.first} variant={assignedVariant ?? featured.variant} onAnswered={keepFeatured} />
            </PlaythroughPart>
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
      readonly first: Pick<InlineChallengeProps, 'challenge' | 'words'>;
    }
  | {
      readonly Page: ComponentType<ChallengePageProps>;
      readonly challenge: Challenge;
      readonly words: ChallengeTexts;
    };

async function loadList(language: Language, featured: string): Promise<ChallengesContent> {
  const [{ ChallengeList: List }, { InlineChallenge: Live }, first] = await Promise.all([
    import('./ChallengeList'),
    import('../activity/ChallengePage'),
    loadChallenge(findChallenge(featured) ?? CHALLENGES[0], language),
    CHALLENGE_LIST_TEXTS.load(language),
  ]);
  return { List, Live, first };
}

async function loadPage(language: Language, id: string): Promise<ChallengesContent> {
  const entry = findChallenge(id) ?? CHALLENGES[0];
  const [{ ChallengePage: Page }, found] = await Promise.all([
    import('../activity/ChallengePage'),
    loadChallenge(entry, language),
    preloadProtocolPageTexts(language, entry.topic),
    CHALLENGE_LIST_TEXTS.load(language),
  ]);
  return { Page, ...found };
}
