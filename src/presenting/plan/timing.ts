/** How long slides take to present, and when the instructor should be done with each one. */
import type { SlideStep } from './lecture-plan';

const WORDS_PER_MINUTE = 130;
const MINUTES_PER_SLIDE = 0.25;
const MINUTES_PER_POLL = 1.5;

/** Two Chinese characters take about as long to say as one English word. */
const WORD = /\p{sc=Han}{1,2}|[a-z\d][^\s\p{sc=Han}]*/giu;

/** The time it takes to read the slides and their speech aloud, look at each picture, and run the polls. */
export const estimatedMinutes = (slides: readonly SlideStep[]): number =>
  slides.reduce((sum, { heading, sentence, speech, asks, lines = [], isQuestion }) => {
    const words = [heading, sentence.text, speech, isQuestion ? asks?.text : '', ...lines].join(' ').match(WORD) ?? [];
    return sum + words.length / WORDS_PER_MINUTE + MINUTES_PER_SLIDE + (isQuestion ? MINUTES_PER_POLL : 0);
  }, 0);

/** A section has the slides of one part, along with any text slides among them. Other steps stand alone. */
function sectionsOf(slides: readonly SlideStep[]): SlideStep[][] {
  const sections: SlideStep[][] = [];
  let current: string | undefined;
  for (const slide of slides) {
    const title = slide.part ?? slide.inPart?.title ?? (slide.heading === undefined ? undefined : current);
    const goesOn = slide.continues || (title !== undefined && title === current && slide.part === undefined);
    if (goesOn && sections.length > 0) sections[sections.length - 1].push(slide);
    else sections.push([slide]);
    current = title;
  }
  return sections;
}

/**
 * The planned minutes for the slides before `index`, or null if nothing was planned. A section's time is stored on its
 * first slide, and is shared with those of its slides that have no time of their own.
 */
export function plannedMinutesUntil(slides: readonly SlideStep[], index: number): number | null {
  if (slides.every(({ minutes }) => minutes === undefined)) return null;
  const shares = sectionsOf(slides).flatMap((section) => {
    const first = section.find(({ frames }) => frames !== 'opening');
    const sharing = section.filter((slide) => slide === first || slide.minutes === undefined);
    const pace = (first?.minutes ?? 0) / estimatedMinutes(sharing);
    return section.map((slide) => (sharing.includes(slide) ? pace * estimatedMinutes([slide]) : (slide.minutes ?? 0)));
  });
  return Math.round(60 * shares.slice(0, index).reduce((sum, share) => sum + share, 0)) / 60;
}
