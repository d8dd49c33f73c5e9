/** What the first page says about the lessons, without their catalogues. `readme.test.ts` compares them. */
export const LESSON_COUNTS = { chapters: 28, challenges: 47 };
