import { loadChallenge } from '../../activities/challenge/load-challenge';
import { runAddress } from '../../activities/challenge/run-address';
import { type Challenge, challengeInstanceOf, findChallenge } from '../../content/challenges';
import { variantForNeighboringStudent, type WorksheetItem } from '../../content/challenges/worksheet-items';
import { protocolIdOf } from '../../engine/protocols/kit-registry';
import type { PartTeaching } from '../../engine/scenario-text';
import { type ChallengeTexts, type Language, loadTexts } from '../../i18n';
import { preloadProtocolPageTexts } from '../../picture/texts/protocol-text-adapter';
import { parseLectureAddress } from '../../presenting/lecture-address';
import { importLinkCodec } from '../../store';

/** Neighboring students get different versions. */
export type WorksheetVersion = 'a' | 'b';

export type WorksheetQuestionVariant = ReturnType<typeof pose>;

export interface WorksheetQuestion {
  readonly challenge: Challenge;
  /** The protocol's ID. */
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
    // Finding a suitable run can take a second, so yield to the event loop before each question.
    await new Promise((resolve) => setTimeout(resolve));
    const [a, b] = [variant, variantForNeighboringStudent(challenge, variant)].map((number) => pose(challenge, number));
    const protocol = protocolIdOf(a.situation.run);
    await preloadProtocolPageTexts(language, protocol);
    questions.push({ challenge, protocol, words, posed: { a, b } });
  }
  return questions;
}

function pose(challenge: Challenge, variant: number) {
  const situation = challengeInstanceOf(challenge, variant);
  const { run, from } = situation.play;
  // The link opens the run at the start of the segment that shows the answer.
  return { variant, situation, address: runAddress({ run, time: from }) };
}

export interface WrittenQuestions {
  readonly title: string;
  readonly language?: string;
  readonly questions: readonly (PartTeaching & { readonly id: string; readonly part?: string })[];
}

/** Resolves to null if the URL doesn't name a lecture, and rejects if something can't be loaded. */
export async function loadWrittenQuestions(language: Language, address: string): Promise<WrittenQuestions | null> {
  const place = parseLectureAddress(address);
  if (place === null) return null;
  const [{ loadLecturePlan }, texts, links] = await Promise.all([
    import('../../presenting/plan/load-plan'),
    loadTexts(language),
    importLinkCodec(),
  ]);
  const plan = (await loadLecturePlan(place, texts, links))?.plan;
  if (plan === undefined) return null;
  const questions = plan.steps.flatMap(({ id, inPart, teaching, continues }) =>
    teaching?.exercise === undefined || continues ? [] : { ...teaching, id, part: inPart?.title },
  );
  return { title: plan.title, language: plan.steps[0]?.voice?.language, questions };
}
