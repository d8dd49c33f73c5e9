/** The questions of a sheet, with all that their pages need. */
import { protocolIdOf } from '../../engine/protocols/kit-registry';
import type { ChallengeTexts, Language } from '../../i18n';
import { type Challenge, type ChallengeSituation, challengeSituationOf, findChallenge } from '../../lessons/challenges';
import { neighbourVariant, type WorksheetItem } from '../../lessons/challenges/worksheet';
import { loadProtocolWording } from '../../picture/texts/protocol-wording';
import { loadChallenge } from '../../player/challenge/load-challenge';
import { runAddress } from '../../player/challenge/run-address';

/** Neighbouring students get different versions. */
export type WorksheetVersion = 'a' | 'b';

/** A challenge as it appears in one version of the worksheet. */
export interface PosedQuestion {
  readonly variant: number;
  readonly situation: ChallengeSituation;
  /** The run from the question on, from `#` on. */
  readonly address: string;
}

export interface WorksheetQuestion {
  readonly challenge: Challenge;
  /** By its id. */
  readonly protocol: string;
  readonly words: ChallengeTexts;
  readonly posed: Readonly<Record<WorksheetVersion, PosedQuestion>>;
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
    const [a, b] = [variant, neighbourVariant(challenge, variant)].map((number) => pose(challenge, number));
    const protocol = protocolIdOf(a.situation.run);
    await loadProtocolWording(language, protocol);
    questions.push({ challenge, protocol, words, posed: { a, b } });
  }
  return questions;
}

function pose(challenge: Challenge, variant: number): PosedQuestion {
  const situation = challengeSituationOf(challenge, variant);
  const { run, from } = situation.play;
  return { variant, situation, address: runAddress({ run, time: from }) };
}
