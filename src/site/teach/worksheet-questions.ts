/** The questions of a sheet, with all that their pages need. */
import { protocolIdOf } from '../../engine/protocols/kit-registry';
import type { ChallengeTexts, Language } from '../../i18n';
import { loadChallenge } from '../../learn/challenge/load-challenge';
import { runAddress } from '../../learn/challenge/run-address';
import { type Challenge, type ChallengeInstance, challengeInstanceOf, findChallenge } from '../../lessons/challenges';
import { variantForNeighbouringStudent, type WorksheetItem } from '../../lessons/challenges/worksheet-items';
import { preloadProtocolPageTexts } from '../../picture/texts/protocol-text-adapter';

/** Neighbouring students get different versions. */
export type WorksheetVersion = 'a' | 'b';

/** A challenge as it appears in one version of the worksheet. */
export interface WorksheetQuestionVariant {
  readonly variant: number;
  readonly situation: ChallengeInstance;
  /** The run from the question on, from `#` on. */
  readonly address: string;
}

export interface WorksheetQuestion {
  readonly challenge: Challenge;
  /** By its id. */
  readonly protocol: string;
  readonly words: ChallengeTexts;
  readonly posed: Readonly<Record<WorksheetVersion, WorksheetQuestionVariant>>;
}

/** Rejects if something cannot be loaded. */
export async function loadWorksheetQuestions(
  language: Language,
  items: readonly WorksheetItem[],
): Promise<readonly WorksheetQuestion[]> {
  const questions: WorksheetQuestion[] = [];
  for (const { id, variant } of items) {
    const entry = findChallenge(id);
    if (entry === null) continue;
    const { challenge, words } = await loadChallenge(entry, language);
    // Finding a fair run takes up to a second, so yield to the event loop before each.
    await new Promise((resolve) => setTimeout(resolve));
    const [a, b] = [variant, variantForNeighbouringStudent(challenge, variant)].map((number) =>
      pose(challenge, number),
    );
    const protocol = protocolIdOf(a.situation.run);
    await preloadProtocolPageTexts(language, protocol);
    questions.push({ challenge, protocol, words, posed: { a, b } });
  }
  return questions;
}

function pose(challenge: Challenge, variant: number): WorksheetQuestionVariant {
  const situation = challengeInstanceOf(challenge, variant);
  const { run, from } = situation.play;
  return { variant, situation, address: runAddress({ run, time: from }) };
}
