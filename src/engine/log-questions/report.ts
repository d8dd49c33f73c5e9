/** Turns the answers into text, with each proof as a scenario and as a link. */
import { compileScenario } from '../scenario-text';
import { formatLinkTime } from '../share/link-time-format';
import { encodeRun } from '../share/run-link';
import type { Candidate, EntryFate, LogAnswers, Possibility, ProofStory, StoryFact } from './answer-types';
import { storyText } from './stories';

/** The answers as text. A link is omitted if its story exceeds the limits of a scenario. */
export interface AnswerReport {
  readonly possible: {
    readonly answer: 'yes' | 'no' | 'unknown';
    readonly why: string;
    /** If the answer is `yes`, a scenario that leads from identical logs to the table, and a link to its end. */
    readonly story?: string;
    readonly link?: string;
  };
  /** Who can win the very next election. */
  readonly electable: readonly string[];
  readonly servers: readonly { readonly name: string; readonly voters: readonly string[]; readonly why: string }[];
  readonly entries: readonly {
    readonly index: number;
    readonly term: number;
    readonly fate: 'safe' | 'doomed' | 'open' | 'unknown';
    readonly why: string;
    /** If the fate is `open`, links to a future whose leader has the entry, and to one whose leader doesn't. */
    readonly kept?: string;
    readonly lost?: string;
  }[];
}

export interface AnswerTexts {
  readonly possibility: (possibility: Possibility) => string;
  readonly candidate: (candidate: Candidate) => string;
  readonly fate: (entry: EntryFate) => string;
  readonly story: (fact: StoryFact) => string;
}

export function reportOf({ possible, candidates, entries }: LogAnswers, words: AnswerTexts): AnswerReport {
  const links = new Map<string, string | undefined>();
  const linkOf = (story: ProofStory) => {
    const text = storyText(story, words.story);
    if (!links.has(text)) links.set(text, linkToEnd(text));
    return links.get(text);
  };
  return {
    possible: {
      answer: possible.answer,
      why: words.possibility(possible),
      ...(possible.answer === 'yes' && { story: storyText(possible.story, words.story), link: linkOf(possible.story) }),
    },
    electable: candidates.filter(({ canWin }) => canWin).map(({ name }) => name),
    servers: candidates.map((one) => ({ name: one.name, voters: one.voters, why: words.candidate(one) })),
    entries: entries.map((entry) => ({
      index: entry.index,
      term: entry.term,
      fate: entry.fate,
      why: words.fate(entry),
      ...(entry.fate === 'open' && { kept: linkOf(entry.kept), lost: linkOf(entry.lost) }),
    })),
  };
}

function linkToEnd(text: string): string | undefined {
  const compiled = compileScenario(text);
  return compiled.ok ? `#run=${encodeRun(compiled.value.run)}&t=${formatLinkTime(compiled.value.end)}` : undefined;
}
