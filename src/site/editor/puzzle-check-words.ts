import type { Puzzle, SearchResult } from '../../engine/board';
import type { BoardTexts } from '../../i18n';

/** Describes what the search found. It calls a solution the shortest only if all shorter ones were ruled out. */
export function checkInWords({ solution }: Puzzle, { way, covered }: SearchResult, { check }: BoardTexts): string {
  const own = solution?.length ?? Number.POSITIVE_INFINITY;
  const best = Math.min(own, way?.length ?? own);
  const hasLongerOwn = solution !== null && own > best;
  const bound = covered > 0 && check.covered(covered);
  const sentencesOf = () => {
    if (!Number.isFinite(best)) return [check.notFound, bound];
    if (best === covered + 1) return [check.fewest(best), hasLongerOwn && check.longer(own)];
    if (best === own) return [check.onlyOwn(own), check.noShorter, bound];
    return [check.won(best), hasLongerOwn && check.longer(own)];
  };
  return sentencesOf().filter(Boolean).join(' ');
}
