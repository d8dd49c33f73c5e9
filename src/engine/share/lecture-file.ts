/**
 * A lecture is a named list of steps from chapters, challenges, runs, scenarios, and text slides. A file holds JSON in
 * the `raftarium-lecture` format, and a link holds the same data compressed. Both are validated strictly.
 */

import { checkRunLink, linkWithoutSpeakerNotes } from '../protocols/run-link';
import type { Microseconds } from '../sim';
import { parseJson } from '../utils';
import { compressText, decompressText } from './compress-text';
import { forAudience } from './for-audience';
import { jsonErrorPosition } from './json-error-position';
import { parseRunLinkError, type TextPosition } from './link-errors';
import { withoutNoteLines } from './note-lines';
import { RUN_LIMITS } from './run-limits';
import { jsonErrorOf } from './text-damage';
import { crc16, fromBase64Url, toBase64Url } from './text-encoding';
import { hashOf } from './text-hash';
import {
  fieldPath,
  integerValidator,
  isObject,
  listValidator,
  objectValidator,
  oneOfValidator,
  optionalValidator,
  ROOT_FIELD_NAME,
  textValidator,
  type Validator,
} from './validator-combinators';

interface StepWords {
  /** How long the step is planned to take. */
  readonly minutes?: number;
  /** A caption for the audience that replaces the step's default one. */
  readonly caption?: string;
  /** Speaker notes for the instructor. An empty string clears a ready-made slide's notes. */
  readonly notes?: string;
}

/** A step of a chapter. */
export interface LectureChapterStep extends StepWords {
  readonly type: 'chapter';
  readonly chapter: string;
  readonly cue: string;
}

/** A whole part of a tour. `cue` names its first step. */
export interface LecturePartStep extends Omit<LectureChapterStep, 'type'> {
  readonly type: 'part';
}

export interface LectureChallengeStep extends StepWords {
  readonly type: 'challenge';
  readonly challenge: string;
  readonly variant: number;
}

/** Any run, at a given time. */
export interface LectureRunStep extends StepWords {
  readonly type: 'run';
  /** The run, encoded as in a link. */
  readonly run: string;
  readonly at: Microseconds;
  /** The name that lists of steps show instead of the caption. */
  readonly name?: string;
  /** The Raft group that is shown, if not the first. */
  readonly group?: number;
}

/** A scenario with all its steps, such as a question that the instructor wrote. */
export interface LectureScenarioStep extends StepWords {
  readonly type: 'scenario';
  /** The scenario's source as typed, even if it has errors. */
  readonly text: string;
  /**
   * The ID of the saved scenario that this step is tied to, and gets its text from. It means nothing in another browser,
   * so files and links leave it out.
   */
  readonly savedAs?: string | undefined;
}

/** A slide with a title, a caption, or both, and no cluster. */
export interface LectureTextStep extends StepWords {
  readonly type: 'text';
  readonly title: string;
}

export type LectureStep =
  LectureChapterStep | LecturePartStep | LectureChallengeStep | LectureRunStep | LectureScenarioStep | LectureTextStep;

/** A scenario step as a class may last have seen it, so that its polls can be recognized in the edited text. */
export interface PresentedScenario {
  /** Has no notes or comments, because the instructor can't see this text, and so couldn't delete them from it. */
  readonly text: string;
  /** The hash of the text as it was typed, which its polls' first IDs were made from. */
  readonly hash: string;
  /** The IDs of the text's polls, in order. If this is absent, they're the ones that `hash` gives them. */
  readonly polls?: readonly string[];
  /** How many edited texts have been presented. It's part of a new poll's ID, so that no ID is used twice. */
  readonly revision?: number;
}

export const presentedScenarioOf = (text: string): PresentedScenario => ({
  text: withoutNoteLines(text),
  // The compiler replaces lone surrogates before a poll gets its ID.
  hash: hashOf(text.replace(/\p{Surrogate}/gu, '\ufffd')),
});

/** A step in a lecture. No edit changes its `id` or its `repeat`. */
export type IdentifiedStep = LectureStep & {
  /** Unique in the lecture. The steps that a part is split into have its ID, a hyphen, and their `cue`. */
  readonly id: string;
  /** A number from 2 up that gives the step's polls their own votes, even if another step asks the same questions. */
  readonly repeat?: number;
  /** Set on a scenario step once its text has been edited. */
  readonly presented?: PresentedScenario;
};

export interface Lecture {
  readonly name: string;
  readonly steps: readonly IdentifiedStep[];
}

const LECTURE_FORMAT = 'raftarium-lecture';
/** docs/contributing/internals.md lists what each version added. */
const VERSION = 7;

export const LECTURE_LIMITS = {
  name: 80,
  steps: 200,
  /** The maximum planned length of a step. */
  minutes: 600,
  caption: RUN_LIMITS.bookmarkCaption,
  notes: RUN_LIMITS.bookmarkNotes,
  variants: 99,
  repeat: 999_999,
  title: 120,
  /** In characters. It's above the limit for scenarios, so that one that's too long gets the scenario's own error. */
  scenario: RUN_LIMITS.scenario + 5000,
} as const;

/** What's wrong with a file or link. For `invalid`, `detail` names the field. */
export interface LectureFileError {
  readonly code: ReturnType<typeof jsonErrorOf> | 'notALecture' | 'newer' | 'damaged' | 'tooLong' | 'invalid';
  readonly detail: string;
  /** Where the text stops being JSON. */
  readonly position?: TextPosition;
}

type LectureReading =
  { readonly ok: true; readonly value: Lecture } | { readonly ok: false; readonly fault: LectureFileError };

const fault = (code: LectureFileError['code'], detail = ''): LectureReading => ({ ok: false, fault: { code, detail } });

export function withoutIdentity(identified: LectureStep & Partial<IdentifiedStep>): LectureStep {
  const { id: _, repeat: __, presented: ___, ...step } = identified;
  return step;
}

export function untied<Step extends LectureStep>(step: Step): Step {
  if (step.type !== 'scenario') return step;
  const { savedAs: _, ...copy } = step;
  return copy as Step;
}

/** A lecture as its author wrote it, for comparing lectures whose steps may have been given different IDs. */
export const contentsOfLecture = ({ name, steps }: Lecture): string =>
  JSON.stringify({ name, steps: steps.map(withoutIdentity).map(untied) });

/** Where a step's questions come from, or null if it can't have any. */
export function questionSourceOf(step: LectureStep): string | null {
  if (step.type === 'run' || step.type === 'text') return null;
  if (step.type === 'scenario') return `scenario ${step.text}`;
  return [step.type, ...('cue' in step ? [step.chapter, step.cue] : [step.challenge, step.variant])].join(' ');
}

/**
 * Numbers the steps in order. Files from before version 5 get their IDs here on every reading, and their classes' votes
 * depend on `repeat`, so the result must never change.
 */
export function createLecture(name: string, steps: readonly LectureStep[]): Lecture {
  const counts = new Map<string, number>();
  const identified = steps.map((step, i) => {
    const source = questionSourceOf(step);
    const repeat = source === null ? 1 : (counts.get(source) ?? 0) + 1;
    if (source !== null) counts.set(source, repeat);
    return { id: String(i + 1), ...(repeat > 1 && { repeat }), ...withoutIdentity(step) };
  });
  return { name, steps: identified };
}

export function lectureToJson({ name, steps }: Lecture): string {
  return `${JSON.stringify({ format: LECTURE_FORMAT, version: VERSION, name, steps: steps.map(untied) }, null, 2)}\n`;
}

/** Reads a file. Never throws. */
export function lectureFromJson(json: string): LectureReading {
  if (json.length > RUN_LIMITS.json) return fault('tooLong');
  // Trimming also removes a byte order mark.
  const value = parseJson(json.trim());
  if (value === undefined) {
    const code = jsonErrorOf(json);
    if (code !== 'notJson') return fault(code);
    return { ok: false, fault: { code, detail: '', position: jsonErrorPosition(json) } };
  }
  if (!isObject(value) || value.format !== LECTURE_FORMAT) return fault('notALecture');
  if (typeof value.version === 'number' && value.version > VERSION) return fault('newer');
  const version = Number(value.version);
  const problem = fileValidator(version)(value, ROOT_FIELD_NAME);
  if (problem !== null) return fault('invalid', problem);
  const [name, steps] = [value.name as string, value.steps as Lecture['steps']];
  if (version < 5) return { ok: true, value: createLecture(name, steps) };
  const parts = new Set(steps.flatMap(({ id, type }) => (type === 'part' ? id : [])));
  const seen = new Set<string>();
  const clash = steps.findIndex(({ id }) => {
    // A part also owns the IDs that splitting it would create.
    const owner = parts.has(unsplitId(id)) ? unsplitId(id) : id;
    return seen.has(owner) || !seen.add(owner);
  });
  if (clash >= 0) return fault('invalid', `step ${clash + 1} has the ID of an earlier step`);
  return { ok: true, value: { name, steps: version < 7 ? steps.map(withoutEarlierNotes) : steps } };
}

/** Version 6 stored a scenario's earlier text as it was typed. */
const withoutEarlierNotes = (step: IdentifiedStep): IdentifiedStep =>
  step.presented ? { ...step, presented: { ...step.presented, ...presentedScenarioOf(step.presented.text) } } : step;

/** The ID of the part that a step was split from, or else its own. */
export const unsplitId = (id: string): string => id.split('-')[0];

/** Encodes a lecture for a link, as the version, the compressed JSON, and a checksum. */
export function encodeLecture({ name, steps }: Lecture): string {
  const bytes = [VERSION, ...compressText(JSON.stringify([name, steps.map(untied)]))];
  const sum = crc16(bytes);
  return toBase64Url([...bytes, sum >> 8, sum & 0xff]);
}

/** Reads the lecture of a link. Never throws. */
export function decodeLecture(link: string): LectureReading {
  if (link.length > RUN_LIMITS.link) return fault('tooLong');
  const bytes = fromBase64Url(link);
  const sum = bytes?.splice(-2) ?? [];
  if (bytes === null || bytes.length === 0 || crc16(bytes) !== sum[0] * 256 + sum[1]) return fault('damaged');
  if (bytes[0] > VERSION) return fault('newer');
  const json = decompressText(bytes.slice(1), RUN_LIMITS.json);
  const fields = json === null ? null : parseJson(json);
  if (!Array.isArray(fields)) return fault('damaged');
  const [name, steps] = fields;
  return lectureFromJson(JSON.stringify({ format: LECTURE_FORMAT, version: bytes[0], name, steps }));
}

/**
 * Removes the speaker notes and the scenarios' earlier texts, so that the lecture can be shared with students.
 *
 * @param isReadable whether a scenario parses. One that doesn't has no slides, and may hold a mistyped note, so it's
 * left empty.
 */
export function withoutSpeakerNotes({ name, steps }: Lecture, isReadable: (text: string) => boolean): Lecture {
  return {
    name,
    steps: steps.map(({ notes: _, presented: __, ...step }) => {
      if (step.type === 'run') return { ...step, run: linkWithoutSpeakerNotes(step.run) };
      if (step.type !== 'scenario') return step;
      return isReadable(step.text) ? forAudience(step) : { ...step, text: '' };
    }),
  };
}

/** Validates an ID as it appears in URLs. */
const id: Validator = (value, name) =>
  typeof value === 'string' && /^[a-z0-9-]{1,60}$/.test(value)
    ? null
    : `${name} must be small letters, digits and hyphens`;

const run: Validator = (value, name) => {
  const problem = textValidator(RUN_LIMITS.link)(value, name);
  if (problem !== null) return problem;
  const found = checkRunLink(value as string);
  if (found.ok) return null;
  return `${name} ${parseRunLinkError(found.error).code === 'newer' ? 'was made by a newer version of Raftarium' : 'is damaged'}`;
};

const words = {
  minutes: optionalValidator(integerValidator(0, LECTURE_LIMITS.minutes)),
  caption: optionalValidator(textValidator(LECTURE_LIMITS.caption)),
  notes: optionalValidator(textValidator(LECTURE_LIMITS.notes)),
};

const known: Validator = () => null;

const identityFields = (shape: RegExp): Readonly<Record<string, Validator>> => ({
  id: (value, name) =>
    typeof value === 'string' && shape.test(value) ? null : `${name} must be up to 20 small letters and digits`,
  repeat: optionalValidator(integerValidator(2, LECTURE_LIMITS.repeat)),
});

const pollId: Validator = (value, name) =>
  typeof value === 'string' && /^own-[a-z0-9-]{1,40}\.1$/.test(value) ? null : `${name} is not the ID of a poll`;

const hash: Validator = (value, name) =>
  typeof value === 'string' && /^[a-z0-9]{1,7}$/.test(value)
    ? null
    : `${name} must be up to 7 small letters and digits`;

const presentedValidator = (version: number) =>
  optionalValidator(
    objectValidator({
      text: textValidator(LECTURE_LIMITS.scenario),
      ...(version >= 7 && { hash }),
      polls: optionalValidator(listValidator(pollId, LECTURE_LIMITS.scenario)),
      revision: optionalValidator(integerValidator(1, Number.MAX_SAFE_INTEGER)),
    }),
  );

const FIELDS: Readonly<Record<LectureStep['type'], Readonly<Record<string, Validator>>>> = {
  chapter: { chapter: id, cue: id },
  part: { chapter: id, cue: id },
  challenge: { challenge: id, variant: integerValidator(1, LECTURE_LIMITS.variants) },
  run: {
    run,
    at: integerValidator(0, RUN_LIMITS.time),
    name: optionalValidator(textValidator(RUN_LIMITS.bookmarkName)),
    group: optionalValidator(integerValidator(2, RUN_LIMITS.groups)),
  },
  scenario: { text: textValidator(LECTURE_LIMITS.scenario) },
  text: { title: textValidator(LECTURE_LIMITS.title) },
};

function fileValidator(version: number): Validator {
  const step: Validator = (value, name) => {
    if (!isObject(value)) return `${name} must be an object`;
    const problem = oneOfValidator(Object.keys(FIELDS))(value.type, fieldPath(name, 'type'));
    if (problem !== null) return problem;
    const fields = FIELDS[value.type as LectureStep['type']];
    // A part's ID leaves room for the cue that splitting it appends.
    const shape = value.type === 'part' ? /^[a-z0-9]{1,20}$/ : /^[a-z0-9]{1,20}(-[a-z0-9-]{1,60})?$/;
    return objectValidator({
      type: known,
      ...fields,
      ...words,
      ...(version >= 5 && identityFields(shape)),
      ...(version >= 6 && value.type === 'scenario' && { presented: presentedValidator(version) }),
    })(value, name);
  };
  return objectValidator({
    format: known,
    version: oneOfValidator([1, 2, 3, 4, 5, 6, VERSION]),
    name: textValidator(LECTURE_LIMITS.name),
    steps: listValidator(step, LECTURE_LIMITS.steps, (_, i) => `step ${i + 1}`),
  });
}
