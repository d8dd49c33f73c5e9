import type { Bookmark, Run } from '../sim';
import { errorResult, isRecord, okResult, type Result } from '../utils';
import { RUN_LIMITS } from './run-limits';
import { validateRun } from './validate-run';
import {
  integerValidator,
  listValidator,
  objectValidator,
  refineValidator,
  textValidator as textCheck,
  type Validator,
} from './validator-combinators';

const check: Validator = refineValidator<Bookmark[]>(
  listValidator(
    objectValidator({
      at: integerValidator(0, RUN_LIMITS.time),
      name: textCheck(RUN_LIMITS.bookmarkName),
      caption: textCheck(RUN_LIMITS.bookmarkCaption),
      notes: textCheck(RUN_LIMITS.bookmarkNotes),
    } satisfies { readonly [Field in keyof Bookmark]-?: Validator }),
    RUN_LIMITS.bookmarks,
    (_, i) => `bookmark ${i + 1}`,
  ),
  (all) => (all.length > 0 ? null : 'must not be empty where they are given'),
);

/** Like `validateRun`, but accepts bookmarks. */
export function validateRunWithBookmarks(value: unknown): Result<Run> {
  if (!isRecord(value) || !Object.hasOwn(value, 'bookmarks')) return validateRun(value);
  const { bookmarks: marks, ...rest } = value;
  const run = validateRun(rest);
  if (!run.ok) return run;
  const problem = check(marks, 'bookmarks');
  return problem === null ? okResult(value as unknown as Run) : errorResult(problem);
}
