/** Adds what a built-in tour's text has no lines for to a tour or a ready-made lecture. */
import { PROOF } from '../../content/proof';
import { MILLISECOND } from '../../engine/sim';
import { type Language, PROOF_TEXTS } from '../../i18n';
import { type ProofTexts, withProofIn } from '../../steps/proof-steps';
import type { Step, Story } from '../../steps/step';

/** The steps that describe a steady state, by their IDs in a lecture. */
const STEADY = ['tour-heartbeats', 'tour-calm'];

/** This step stops halfway through its request's flight, which `copy` can't do. The next step plays the rest. */
const IN_FLIGHT = { id: 'tour-2-commit-cap', after: 8 * MILLISECOND };

function directed(steps: readonly Step[], story: string | null, word: string, proof?: ProofTexts): readonly Step[] {
  return (proof ? withProofIn(steps, word, proof) : steps).map((step, i) => {
    const ids = [step.id, `${story}-${step.id}`];
    if (STEADY.some((id) => ids.includes(id))) return { ...step, isSteady: true };
    if (!ids.includes(IN_FLIGHT.id)) return step;
    const since = steps[i - 1].time;
    return { ...step, time: since + IN_FLIGHT.after, about: { ...step.about, since } };
  });
}

/** @param usualWord the word that the client writes, unless the reader has chosen another */
export async function withDirection(story: Story, usualWord: string, language: Language): Promise<Story> {
  const { id, steps, lesson } = story;
  const hasProof = steps.some((step) => [step.id, `${id}-${step.id}`].includes(`${PROOF.tour}-${PROOF.assumption}`));
  const proof = hasProof ? await PROOF_TEXTS.load(language) : undefined;
  return {
    ...story,
    steps: directed(steps, id, usualWord, proof),
    lesson: lesson && { ...lesson, stepsWith: (word) => directed(lesson.stepsWith(word), id, word, proof) },
  };
}
