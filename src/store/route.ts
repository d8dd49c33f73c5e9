/** Maps URL hashes to pages. The sandbox's own URLs are parsed in store/address. */

import { DEFAULT_PROTOCOL } from '../engine/protocols/default-protocol';
import { upgradeUrl } from '../upgrade/urls';

/** A link to a step of a story, such as a tour or a chapter. */
export interface ChapterLink {
  readonly chapter: string;
  /** The step to open, or null for the start of the chapter. */
  readonly stepId: string | null;
  /** An encoded run that contains a custom lesson. `chapter` is then `own`. */
  readonly run?: string;
  /**
   * Where the reader came from: `quiz`, `lookup`, or, for a back link, `failures`, `rule-ID`, or `STORY/STEP`. A
   * detour doesn't move their saved place.
   */
  readonly from?: string;
  /** The Raft group that is shown, if not the first. */
  readonly group?: number;
}

/** A variant of a challenge in a link. */
export interface ChallengeLink {
  readonly challenge: string;
  /** The 1-based variant number, or NaN if the link's value is invalid. */
  readonly variant: number;
  /** See `PuzzleLink`. */
  readonly from?: string | undefined;
}

/** A link to a puzzle, optionally with the moves played so far. */
export interface PuzzleLink {
  readonly puzzle: string;
  /** An encoded run that contains a custom puzzle. `puzzle` is then `own`. */
  readonly run?: string | undefined;
  /** The moves played so far, which are parsed in engine/board/move-list-format.ts. */
  readonly moves?: string | undefined;
  /** Where the reader continues afterward: `STORY/STEP`, `summary`, `article/ANCHOR`, or `rule-ID` for a rule's exercises. */
  readonly from?: string | undefined;
}

export const EXERCISE_KINDS = ['story', 'challenge', 'level', 'puzzle', 'code'] as const;
export type ExerciseKind = (typeof EXERCISE_KINDS)[number];

/** A view of the Practice page. With neither `rule` nor `kind`, it shows all the rules. */
export interface PracticeLink {
  /** The ID of a rule in content/practice-rules.ts, or of another protocol. */
  readonly rule?: string | undefined;
  readonly kind?: ExerciseKind | undefined;
  /** The variant of every challenge, if the link assigns one to a class or a student. */
  readonly variant?: number | undefined;
}

export interface RoundLink {
  /** Exercise keys from activities/progress/exercises.ts. If none is valid, the round asks whatever is due. */
  readonly exercises: readonly string[];
  readonly from?: string | undefined;
}

/** Where the sandbox was opened from, for its back link. */
export type SandboxOrigin =
  | ChapterLink
  | ChallengeLink
  | { readonly home: true }
  | { readonly level: string }
  | { readonly example: string }
  | { readonly question: string }
  | { readonly room: string };

/** What the editor opens: a saved scenario, a text, or a run that contains one. By default, it's the last one edited. */
export interface EditorLink {
  /** The ID of a scenario that's saved in this browser. */
  readonly id?: string | undefined;
  readonly text: string | null;
  readonly run: string | null;
  /** The step to begin at. */
  readonly stepId?: string;
}

export type Route =
  /** `run` is an encoded run from a shared link, or null for a new cluster. */
  | { readonly page: 'home'; readonly run: string | null }
  | { readonly page: 'learn' }
  | { readonly page: 'notFound' }
  | { readonly page: 'reference' }
  | ({ readonly page: 'story' } & ChapterLink)
  /** `question` is the question to show, or null for the list. */
  | { readonly page: 'questions'; readonly question: string | null }
  /** Parsed in site/lab/lab-address.ts. */
  | { readonly page: 'lab'; readonly address: string }
  /** Parsed in presenting/lecture-address.ts. */
  | { readonly page: 'lecture'; readonly address: string }
  /** `link` is the URL hash of what to embed, or null if the URL doesn't say. */
  | { readonly page: 'embed'; readonly link: string | null }
  | ({ readonly page: 'challenge' } & ChallengeLink)
  | ({ readonly page: 'puzzle' } & PuzzleLink)
  | ({ readonly page: 'practice' } & PracticeLink)
  | ({ readonly page: 'round' } & RoundLink)
  /** The free-response question for a course part, given as `TOUR/STEP`. See `PuzzleLink` for `from`. */
  | { readonly page: 'explain'; readonly part: string; readonly from: string | undefined }
  /** "Raft on one page". `place` is the line or section to scroll to, or empty for the top. */
  | { readonly page: 'summary'; readonly place: string }
  /** A null `level` opens the first level that the reader hasn't passed. */
  | { readonly page: 'server'; readonly level: string | null; readonly from?: string | undefined }
  /** `lecture` is the locally saved lecture to edit, or null for the list. */
  | { readonly page: 'teach'; readonly lecture: string | null }
  /** A syllabus for students: what to read, answer and try. */
  | { readonly page: 'course'; readonly course: string }
  /** A lecture to print. `lecture` is its URL hash, with the handout's options. */
  | { readonly page: 'handout'; readonly lecture: string }
  /**
   * A printable worksheet. `items` lists its exercises (null for the default selection), `show` the parts to print, and
   * `lecture` the URL of a lecture whose written questions are included.
   */
  | { readonly page: 'sheet'; readonly items: string | null; readonly show: string | null; readonly lecture?: string }
  /** A worksheet's exercises as an online quiz. `review` is the id of a missed question, or `done`. */
  | { readonly page: 'quiz'; readonly items: string; readonly review?: string | undefined }
  /**
   * A live class. `desk` is the instructor's key, which is empty if it's saved in the browser and null on students'
   * phones. `groups` is for a class that acts out a cluster.
   */
  | { readonly page: 'class'; readonly code: string; readonly desk: string | null; readonly groups: boolean }
  /** `id` is the function to write, or `own` for a whole protocol. `code` is source code packed into the link. */
  | { readonly page: 'write'; readonly id: string; readonly code: string | null; readonly from?: string | undefined }
  /** The list of the scenarios that are saved in this browser. */
  | { readonly page: 'scenarios' }
  | ({ readonly page: 'example' } & EditorLink)
  /** The sandbox. `back` is the place that it was opened from, or null. */
  | { readonly page: 'play'; readonly back: SandboxOrigin | null };

export type PageId = Route['page'];

export const NOT_FOUND: Route = { page: 'notFound' };

const SANDBOX_PARAMETERS = ['play', 'algorithm', 'run', 'scenario', 'servers', 'seed', 't'];

/** The page for a URL's hash; null if it names no page, like an anchor or a mistyped link. */
export function parseRoute(hash: string): Route | null {
  const text = upgradeUrl(hash.replace(/^#/, ''));
  if (text === '' || text === 'home') return { page: 'home', run: null };
  if (text === 'learn' || text === 'reference' || text === 'scenarios') return { page: text };
  if (text === 'teach') return { page: 'teach', lecture: null };
  if (text === 'questions') return { page: 'questions', question: null };
  if (/^embed(&|$)/.test(text)) return { page: 'embed', link: text === 'embed' ? null : `#${text.slice(6)}` };
  const fields = new URLSearchParams(text);
  if (fields.get('home') === '') return { page: 'home', run: fields.get('run') };
  if (fields.get('example') === '')
    return {
      page: 'example',
      id: fields.get('id') ?? undefined,
      text: fields.get('text'),
      run: fields.get('run'),
      stepId: fields.get('cue') ?? undefined,
    };
  const from = /^([\w-]+\/[\w-]+|summary|rule-[\w-]+)$/.exec(fields.get('from') ?? '')?.[0];
  const puzzle = fields.get('puzzle');
  if (puzzle !== null) {
    const [run, moves] = ['run', 'moves'].map((name) => fields.get(name) ?? undefined);
    return { page: 'puzzle', puzzle, run, moves, from };
  }
  const exercises = fields.get('practice');
  if (exercises) return { page: 'round', exercises: exercises.split(','), from };
  if (exercises === '') {
    const kind = EXERCISE_KINDS.find((one) => one === fields.get('kind'));
    const variant = variantOf(fields.get('v') ?? '') || undefined;
    return { page: 'practice', rule: fields.get('rule') ?? undefined, kind, variant };
  }
  const part = fields.get('explain');
  if (part !== null) return { page: 'explain', part, from };
  const place = fields.get('summary');
  if (place !== null) return { page: 'summary', place };
  const challenge = fields.get('challenge');
  if (challenge !== null) return { page: 'challenge', challenge, variant: variantOf(fields.get('v') ?? '1'), from };
  if (fields.has('server')) return { page: 'server', level: fields.get('server') || null, from };
  const room = fields.get('class');
  if (room !== null)
    return {
      page: 'class',
      code: room.toLowerCase().replace(/\/$/, ''),
      desk: fields.get('key'),
      groups: fields.has('groups'),
    };
  const written = fields.get('write');
  if (written !== null) return { page: 'write', id: written, code: fields.get('code'), from };
  const question = fields.get('question');
  if (question !== null) return { page: 'questions', question };
  const made = fields.get('teach');
  if (made !== null) return { page: 'teach', lecture: made };
  if (fields.has('handout')) return { page: 'handout', lecture: `#${text.replace('handout=', 'lecture=')}` };
  if (fields.has('protocol') && !fields.has('lecture')) return { page: 'play', back: backOf(fields.get('back')) };
  if (fields.has('sheet')) {
    const lecture = /&(lecture=.*)/.exec(text)?.[1].replace(/^/, '#');
    return { page: 'sheet', items: fields.get('sheet') || null, show: fields.get('show'), lecture };
  }
  const course = fields.get('course');
  if (course !== null) return { page: 'course', course };
  const quiz = fields.get('quiz');
  if (quiz !== null) return { page: 'quiz', items: quiz, review: fields.get('review') ?? undefined };
  const chapter = fields.get('story');
  if (fields.has('lab')) return { page: 'lab', address: `#${text}` };
  if (fields.has('lecture')) return { page: 'lecture', address: `#${text}` };
  if (chapter === 'own') return { page: 'story', chapter, stepId: fields.get('cue'), run: fields.get('run') ?? '' };
  if (chapter !== null)
    return { page: 'story', chapter, stepId: fields.get('cue'), from: fields.get('from') ?? undefined };
  return SANDBOX_PARAMETERS.some((name) => fields.has(name))
    ? { page: 'play', back: backOf(fields.get('back')) }
    : null;
}

/** The `from` of a link that looks something up in a tour, such as a search result or a link in the summary. */
export const LOOKUP = 'lookup';

/** The URL hash of a chapter step. */
export function chapterAddress({ chapter, run, stepId, from }: ChapterLink): string {
  const fields = Object.entries({ story: chapter, run, cue: stepId, from }).filter(([, value]) => value != null);
  return `#${fields.map((field) => field.join('=')).join('&')}`;
}

/** @param place `STORY` or `STORY/STEP` */
export function stepAddress(place: string, from?: string): string {
  const [chapter, stepId = null] = place.split('/');
  return chapterAddress({ chapter, stepId, from });
}

/** @param place where the reader continues: `summary`, `STORY`, or `STORY/STEP` */
export const placeAddress = (place: string): string => (place === 'summary' ? summaryAddress() : stepAddress(place));

export function puzzleAddress({ puzzle, run, moves, from }: PuzzleLink): string {
  const fields = Object.entries({ puzzle, run, moves, from }).filter(([, value]) => value);
  return `#${fields.map((field) => field.join('=')).join('&')}`;
}

export function practiceAddress({ rule, kind, variant }: PracticeLink = {}): string {
  const fields = Object.entries({ rule, kind, v: variant }).filter(([, value]) => value);
  return ['#practice', ...fields.map((field) => field.join('='))].join('&');
}

export const roundAddress = (exercises: readonly string[] = ['due'], from?: string): string =>
  `#practice=${exercises.join()}${fromField(from)}`;

export const originOfRule = (rule: string): string => `rule-${rule}`;

/** The Practice rule that a link's `from` names, if any. */
export const ruleOfOrigin = (from = ''): string | undefined => /^rule-([\w-]+)$/.exec(from)?.[1];

export const originOfArticle = (anchor: string): string => `article/${anchor}`;

/** The article's section that a link's `from` names, if any. */
export const articleSectionOfOrigin = (from = ''): string | undefined => /^article\/([\w-]+)$/.exec(from)?.[1];

export const fromField = (from: string | undefined) => (from === undefined ? '' : `&from=${from}`);

export const explainAddress = (part: string, from?: string): string => `#explain=${part}${fromField(from)}`;

/** The URL that opens this chapter step as a lecture. */
export const chapterLectureAddress = (link: ChapterLink): string => chapterAddress(link).replace('story=', 'lecture=');

/** The URL of a lecture's handout. */
export const handoutAddress = (lecture: string): string => lecture.replace('lecture=', 'handout=');

/** The URL of a lecture's printable slides, one page per step. */
export const slidesAddress = (lecture: string): string => `${handoutAddress(lecture)}&slides=1`;

/** The URL of a worksheet with a lecture's written questions. */
export const sheetAddress = (lecture: string): string => `#sheet=none&${lecture.slice(1)}`;

/** The printable version of this URL: a chapter's or lecture's handout, or null to print the page as it is. */
export function printVersionAddress(hash: string): string | null {
  const route = parseRoute(hash);
  if (route?.page === 'story') return handoutAddress(chapterLectureAddress({ ...route, stepId: null }));
  return route?.page === 'lecture' ? handoutAddress(hash) : null;
}

export function challengeAddress({ challenge, variant, from }: ChallengeLink): string {
  return `#challenge=${challenge}&v=${variant}${fromField(from)}`;
}

/** The URL hash of the "Test yourself" quiz, whose questions depend on what the reader has already answered. */
export const SELF_TEST_ADDRESS = '#quiz=core';
export const SANDBOX_ADDRESS = '#play';
export const ALGORITHM_ADDRESS = '#algorithm';
/** The Algorithm pane beside a cluster of three, paused just before its first timeout. */
export const ALGORITHM_START_ADDRESS = '#run=AQBAAP-4&t=200&view=algorithm';
/**
 * The URL that a story about what goes wrong without a rule links back to. The Algorithm pane sets it when the reader
 * leaves for such a story.
 */
export const algorithmToReturnTo = { address: ALGORITHM_START_ADDRESS };
export const TOUR_ADDRESS = '#story=tour';

/** The vote in the first tour that can destroy a committed write. The home page links straight to it. */
export const FIRST_VOTE = { chapter: 'tour', stepId: 'lacks' } as const;

export const summaryAddress = (place = ''): string =>
  place === '' ? '#summary' : `#summary=${encodeURIComponent(place)}`;

export const editorAddress = (text: string, stepId: string | null = null): string =>
  `#example&${new URLSearchParams({ text, ...(stepId !== null && { cue: stepId }) })}`;

/** Opens a scenario that's saved in this browser, so that edits change it instead of a copy. */
export const savedScenarioAddress = (id: string, stepId: string | null = null): string =>
  `#example&${new URLSearchParams({ id, ...(stepId !== null && { cue: stepId }) })}`;

/** The fields of a URL hash that can hold an instructor's notes. */
export const NOTED_FIELDS = /([#&])(run|now|steps|text)=([^&]*)/g;

export const levelAddress = (level: string): string => `#server=${level}`;

/** The URL hash of the page that the sandbox was opened from. */
export function sandboxOriginAddress(back: SandboxOrigin): string {
  if ('home' in back) return '#home';
  if ('chapter' in back) return chapterAddress(back);
  if ('question' in back) return `#question=${back.question}`;
  if ('level' in back) return levelAddress(back.level);
  if ('example' in back) return practiceAddress({ kind: 'story' });
  if ('room' in back) return `#class=${back.room}`;
  return challengeAddress(back);
}

/** Adds the `back` parameter, which says where the sandbox was opened from. */
export function withSandboxOrigin(address: string, back: SandboxOrigin | null): string {
  return back === null ? address : `${address}&back=${nameOf(back)}`;
}

function nameOf(back: SandboxOrigin): string {
  if ('home' in back) return 'home';
  if ('level' in back) return `server:${back.level}`;
  if ('example' in back) return `example:${back.example}`;
  if ('question' in back) return `question:${back.question}`;
  if ('room' in back) return `class:${back.room}`;
  if ('challenge' in back) return `challenge:${back.challenge}.${back.variant}`;
  const group = back.group === undefined ? '' : `~${back.group}`;
  return `${back.chapter}${back.stepId === null ? '' : `.${back.stepId}`}${group}`;
}

/** Removes the `back` parameter but keeps its Raft group, which the store reads. */
export function withoutSandboxOrigin(hash: string): string {
  return hash.replace(/&back=([^&]*)/, (_, text: string) => {
    const back = backOf(text);
    return back !== null && 'group' in back ? `&g=${back.group}` : '';
  });
}

const PLACE = /^(server:|challenge:|question:|class:|example:)?([a-zA-Z0-9-]+)(?:\.([a-z0-9-]+))?(?:~([2-9]))?$/;

function backOf(text: string | null): SandboxOrigin | null {
  if (text === 'home') return { home: true };
  const match = PLACE.exec(text ?? '');
  if (match === null) return null;
  const [, kind, id, rest, group] = match;
  if (kind === 'server:') return { level: id };
  if (kind === 'question:') return { question: id };
  if (kind === 'example:') return { example: id };
  if (kind === 'class:') return { room: id };
  if (kind === 'challenge:') return { challenge: id, variant: variantOf(rest ?? '1') };
  return { chapter: id, stepId: rest ?? null, ...(group === undefined ? {} : { group: Number(group) }) };
}

const variantOf = (text: string): number => (/^[1-9]\d?$/.test(text) ? Number(text) : Number.NaN);

/** The URL that opens a new Raft cluster, or the first scenario of any other protocol. */
export const protocolAddress = (id: string): string => (id === DEFAULT_PROTOCOL ? '#servers=5' : `#protocol=${id}`);

/** Except for Raft, a scenario's ID starts with its protocol, as in `paxos/duel`. */
export function scenarioAddress(id: string): string {
  const [protocol, name] = id.split('/');
  return name === undefined ? `#scenario=${id}` : `#protocol=${protocol}&scenario=${name}`;
}
