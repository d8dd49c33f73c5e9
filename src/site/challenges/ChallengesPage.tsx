import { CHALLENGE_IDS } from '../../activities/challenge/challenge-ids';
import { loadChallenge } from '../../activities/challenge/load-challenge';
import { CHALLENGES, findChallenge, MAX_CHALLENGE_VARIANTS } from '../../content/challenges';
import { type Language, useLocalizedResource } from '../../i18n';
import { preloadProtocolPageTexts } from '../../picture/texts/protocol-text-adapter';
import { PlaythroughContext } from '../../steps/playthrough';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import type { ChallengeLink } from '../../store/route';
import { PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { usePagePlaythrough } from '../activity/page-playthrough';
import { NotFoundPage } from '../shell/NotFoundPage';
import { PageShell } from '../shell/PageShell';
import '../../activities/chapter/chapter.css';
import '../../activities/challenge/challenges.css';

/** Loads and shows the challenge that a link names. */
export function ChallengesPage({ place }: { readonly place: ChallengeLink }) {
  const playthrough = usePagePlaythrough(`challenge/${place.challenge}.${variantOf(place)}`, place);
  if (!CHALLENGE_IDS.includes(place.challenge)) return <NotFoundPage kind="challenge" />;
  return (
    <PlaythroughContext key={place.challenge} value={playthrough}>
      <LoadedChallenge visit={playthrough.visit} place={place} />
    </PlaythroughContext>
  );
}

const variantOf = ({ variant }: ChallengeLink) =>
  Number.isNaN(variant) ? 1 : Math.min(variant, MAX_CHALLENGE_VARIANTS);

function LoadedChallenge({ place, visit }: { readonly place: ChallengeLink; readonly visit: string }) {
  const layout = useMeasuredPageLayout();
  const { data: loaded, failed, retry } = useLocalizedResource(loadPage, place.challenge);
  if (loaded === undefined) {
    return (
      <PageShell page="challenge">
        <PageLoadingFallback failed={failed} retry={retry} />
      </PageShell>
    );
  }
  const { Page, challenge, words } = loaded;
  const shown = { challenge, words, variant: variantOf(place), from: place.from, lost: Number.isNaN(place.variant) };
  return (
    <PageLayoutProvider value={layout}>
      <Page key={`${shown.variant} ${visit}`} {...shown} />
    </PageLayoutProvider>
  );
}

async function loadPage(language: Language, id: string) {
  const entry = findChallenge(id) ?? CHALLENGES[0];
  const [{ ChallengePage: Page }, found] = await Promise.all([
    import('../activity/ChallengePage'),
    loadChallenge(entry, language),
    preloadProtocolPageTexts(language, entry.topic),
  ]);
  return { Page, ...found };
}
