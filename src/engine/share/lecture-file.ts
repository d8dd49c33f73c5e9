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
import { RUN_LIMITS } from './run-limits';
import { jsonErrorOf } from './text-damage';
import { crc16, fromBase64Url, toBase64Url } from './text-encoding';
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
}

/** A slide with a title, a caption, or both, and no cluster. */
export interface LectureTextStep extends StepWords {
  readonly type: 'text';
  readonly title: string;
}

export type LectureStep =
  LectureChapterStep | LecturePartStep | LectureChallengeStep | LectureRunStep | LectureScenarioStep | LectureTextStep;

export interface Lecture {
  readonly name: string;
  readonly steps: readonly LectureStep[];
}

const LECTURE_FORMAT = 'raftarium-lecture';
/** Version 2 added step names, version 3 added scenarios and text slides, and version 4 added parts. */
const VERSION = 4;

export const LECTURE_LIMITS = {
  name: 80,
  steps: 200,
  /** The maximum planned length of a step. */
  minutes: 600,
  caption: RUN_LIMITS.bookmarkCaption,
  notes: RUN_LIMITS.bookmarkNotes,
  variants: 99,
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

export function lectureToJson({ name, steps }: Lecture): string {
  return `${JSON.stringify({ format: LECTURE_FORMAT, version: VERSION, name, steps }, null, 2)}\n`;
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
  const problem = file(value, ROOT_FIELD_NAME);
  if (problem !== null) return fault('invalid', problem);
  return { ok: true, value: { name: value.name as string, steps: value.steps as readonly LectureStep[] } };
}

/** Encodes a lecture for a link, as the version, the compressed JSON, and a checksum. */
export function encodeLecture({ name, steps }: Lecture): string {
  const bytes = [VERSION, ...compressText(JSON.stringify([name, steps]))];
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

/** Removes the speaker notes, so that the lecture can be shared with students. */
export function withoutSpeakerNotes({ name, steps }: Lecture): Lecture {
  return {
    name,
    steps: steps.map(({ notes: _, ...step }) => {
      if (step.type === 'run') return { ...step, run: linkWithoutSpeakerNotes(step.run) };
      return step.type === 'scenario' ? forAudience(step) : step;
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

const STEPS: Readonly<Record<LectureStep['type'], Validator>> = {
  chapter: objectValidator({ type: known, chapter: id, cue: id, ...words }),
  part: objectValidator({ type: known, chapter: id, cue: id, ...words }),
  challenge: objectValidator({
    type: known,
    challenge: id,
    variant: integerValidator(1, LECTURE_LIMITS.variants),
    ...words,
  }),
  run: objectValidator({
    type: known,
    run,
    at: integerValidator(0, RUN_LIMITS.time),
    name: optionalValidator(textValidator(RUN_LIMITS.bookmarkName)),
    group: optionalValidator(integerValidator(2, RUN_LIMITS.groups)),
    ...words,
  }),
  scenario: objectValidator({ type: known, text: textValidator(LECTURE_LIMITS.scenario), ...words }),
  text: objectValidator({ type: known, title: textValidator(LECTURE_LIMITS.title), ...words }),
};

const step: Validator = (value, name) => {
  if (!isObject(value)) return `${name} must be an object`;
  const problem = oneOfValidator(Object.keys(STEPS))(value.type, fieldPath(name, 'type'));
  return problem ?? STEPS[value.type as LectureStep['type']](value, name);
};

const file: Validator = objectValidator({
  format: known,
  version: oneOfValidator([1, 2, 3, VERSION]),
  name: textValidator(LECTURE_LIMITS.name),
  steps: listValidator(step, LECTURE_LIMITS.steps, (_, i) => `step ${i + 1}`),
});
