/**
 * A worksheet is a list of challenges with one variant each. A second version is made for the student in the next seat.
 */
import { findChallenge } from './catalog';
import {
  type Challenge,
  type ChallengeInstance,
  challengeInstanceOf,
  MAX_CHALLENGE_VARIANTS,
} from './challenge-builders';

export interface WorksheetItem {
  readonly id: string;
  /** The variant's number, counting from 1. */
  readonly variant: number;
}

/** Parses a list such as `near-tie.3,figure-8`, skipping unknown challenges and duplicates. */
export function parseWorksheet(text: string): readonly WorksheetItem[] {
  const items = new Map<string, WorksheetItem>();
  for (const part of text.split(',')) {
    const [id, variant = '1'] = part.split('.');
    if (findChallenge(id) === null || items.has(id)) continue;
    const number = /^\d{1,2}$/.test(variant) ? Number(variant) : 1;
    items.set(id, { id, variant: Math.max(1, number) });
  }
  return [...items.values()];
}

export const worksheetHasUnknownChallenge = (text: string): boolean =>
  text.split(',').some((part) => parseWorksheet(part).length === 0);

export const serializeWorksheet = (items: readonly WorksheetItem[]): string =>
  items.map(({ id, variant }) => `${id}.${variant}`).join(',');

export const worksheetQuizAddress = (items: readonly WorksheetItem[]): string => `#quiz=${serializeWorksheet(items)}`;

/** @param place the ID of a missed question, or `done` for the screen that follows the review */
export const quizReviewAddress = (items: readonly WorksheetItem[], place: string): string =>
  `${worksheetQuizAddress(items)}&review=${place}`;

/** How many variants to search for a different answer before settling for one with the same answer. */
const MAX_VARIANTS_TRIED = 12;

/** The variant for the next seat. If possible, it asks the same question but has a different answer. */
export function variantForNeighboringStudent(challenge: Challenge, variant: number): number {
  const own = challengeInstanceOf(challenge, variant);
  const others = Array.from({ length: MAX_VARIANTS_TRIED }, (_, i) => ((variant + i) % MAX_CHALLENGE_VARIANTS) + 1);
  const same = (other: number) => challengeInstanceOf(challenge, other).ask === own.ask;
  const unlike = (other: number) => same(other) && answersOf(challengeInstanceOf(challenge, other)) !== answersOf(own);
  return others.find(unlike) ?? others.find(same) ?? others[0];
}

const answersOf = ({ parts }: ChallengeInstance): string =>
  JSON.stringify(parts.map(({ choices, answer }) => answer.map((place) => choices[place])));
