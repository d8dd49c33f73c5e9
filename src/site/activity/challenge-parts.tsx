/** What the pages of all challenges have in common. */

import { type ReactNode, useEffect, useState } from 'react';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { CHALLENGE_IDS } from '../../learn/challenge/challenge-ids';
import type { ChallengePhase } from '../../learn/challenge/challenge-player';
import { type ChallengePrediction, countCorrectParts } from '../../learn/challenge/prediction';
import { getChallengeProgressStore } from '../../learn/challenge/progress-store';
import { type ChallengeInstance, progressWithAnswer } from '../../lessons/challenges';
import { challengeAddress, replaceAddressUnlessNavigated } from '../../store/route';
import { BackToListLink } from '../shell/BackToListLink';

interface NumberingProps {
  readonly id: string;
  readonly variant: number;
  /** The address names an unknown variant. */
  readonly lost: boolean;
  readonly children: ReactNode;
}

/** The number and variant, with a link to the list. */
export function ChallengeBreadcrumb({ id, variant, lost, children }: NumberingProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  return (
    <>
      <p className="challenge__number">
        <BackToListLink href="#challenges">
          <span className="unseen">{contents.all}: </span>
          {contents.number(CHALLENGE_IDS.indexOf(id) + 1, CHALLENGE_IDS.length)}
        </BackToListLink>
        <span>{contents.variant(variant)}</span>
        {children}
      </p>
      {lost ? <p role="status">{contents.noVariant}</p> : null}
    </>
  );
}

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
export function useSyncChallengeAddress(challenge: string, variant: number): void {
  useEffect(() => replaceAddressUnlessNavigated(challengeAddress({ challenge, variant })), [challenge, variant]);
}
