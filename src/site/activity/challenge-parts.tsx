/** What the pages of all challenges have in common. */

import { useEffect, useState } from 'react';
import { CHALLENGE_IDS } from '../../activities/challenge/challenge-ids';
import type { ChallengePhase } from '../../activities/challenge/challenge-player';
import { type ChallengePrediction, countCorrectParts } from '../../activities/challenge/prediction';
import { getChallengeProgressStore } from '../../activities/challenge/progress-store';
import { type ChallengeInstance, progressWithAnswer } from '../../content/challenges';
import { CHALLENGE_LIST_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { challengeAddress, replaceAddressUnlessNavigated } from '../../store/route';
import { BackToListLink } from '../shell/BackToListLink';

interface NumberingProps {
  readonly id: string;
  readonly variant: number;
  /** The address names an unknown variant. */
  readonly lost: boolean;
  readonly tour: string | undefined;
}

/** The number and variant, with a link to the list. */
export function ChallengeBreadcrumb({ id, variant, lost, tour }: NumberingProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  return (
    <>
      <p className="challenge__number">
        {tour === undefined ? (
          <BackToListLink href="#challenges">
            <span className="unseen">{contents.all}: </span>
            {contents.number(CHALLENGE_IDS.indexOf(id) + 1, CHALLENGE_IDS.length)}
          </BackToListLink>
        ) : (
          <BackToPathLink />
        )}
        <span>{contents.variant(variant)}</span>
      </p>
      {lost ? <p role="status">{contents.noVariant}</p> : null}
    </>
  );
}

/** The link from an exercise of a tour back to the list of tours. */
export const BackToPathLink = () => <BackToListLink href="#learn">{useTexts(PROGRESS_TEXTS).next.path}</BackToListLink>;

/** Saves the answer once the outcome is known. */
export function useSaveAnswerWhenRevealed(
  id: string,
  variant: number,
  phase: ChallengePhase,
  puzzle: ChallengeInstance,
  prediction: ChallengePrediction,
): void {
  const [isNoted, setNoted] = useState(false);
  useEffect(() => {
    const { confidence } = prediction;
    if (isNoted || phase !== 'revealed' || confidence === null) return;
    setNoted(true);
    const isRight = countCorrectParts(prediction, puzzle.parts) === puzzle.parts.length;
    getChallengeProgressStore().change((progress) =>
      progressWithAnswer(progress, `${id}.${variant}`, isRight, confidence),
    );
  }, [isNoted, id, variant, phase, puzzle, prediction]);
}

/** Updates the address to the current variant. */
export function useSyncChallengeAddress(challenge: string, variant: number, tour: string | undefined): void {
  useEffect(
    () => replaceAddressUnlessNavigated(challengeAddress({ challenge, variant, tour })),
    [challenge, variant, tour],
  );
}
