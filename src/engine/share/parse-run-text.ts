/** Reads runs from files and pasted text: JSON, or a link in any of its forms. */

import { decodeAnyRun } from '../protocols/run-link';
import { parseAnyRun } from '../protocols/serialize-any-run';
import type { AnyRun, Microseconds } from '../sim';
import { errorResult, okResult, type Result } from '../utils';
import { runLinkErrorMessage } from './link-errors';
import { parseLinkTime } from './link-time-format';
import { RUN_LIMITS } from './run-limits';
import { jsonDamageOf } from './text-damage';

export interface ParsedRunText {
  readonly run: AnyRun;
  /** The time in a link, or the time at which a scenario ends. Null if the text gives no time. */
  readonly time: Microseconds | null;
}

/** How many characters a link may have besides its run, to allow for the host, the path, and other fields. */
const ADDRESS = 2000;

/**
 * The part of a link after the `#`, or null if the text isn't a link. Accepts `https://…#run=…&t=…`, `#run=…`, and
 * `run=…`, even with the line breaks and punctuation that emails add.
 */
export function linkFragmentOf(text: string): string | null {
  // An email may have wrapped and quoted the link, so allow it to be up to twice as long.
  if (text.length > 2 * (RUN_LIMITS.link + ADDRESS)) return null;
  const line = bareLink(text);
  if (line.length > RUN_LIMITS.link + ADDRESS || /[\s"]/.test(line)) return null;
  const at = line.indexOf('#');
  if (at >= 0) return line.slice(at + 1);
  const scenario = PREVIEW_PAGE.exec(line)?.[1];
  if (scenario !== undefined) return `scenario=${scenario}`;
  return FIELD.test(line) ? line : (EMBED_QUERY.exec(line)?.[1] ?? null);
}

/** A scenario's link with a preview image, which has no fragment and redirects to `#scenario=`. */
const PREVIEW_PAGE = /^https?:\/\/.*\/s\/([\w-]+)(?:\.[a-z]{2})?\.html(?:\?|$)/;

/** An embed also takes its parameters after a `?`. */
const EMBED_QUERY = /(?:^|\/)embed(?:\.html)?\?(.+)/;

const FIELD = /(?:^|#)(?:run|scenario|seed|servers|protocol)=/;

/** Whether a text begins like a link, but is longer than one may be. */
export const isOverlongLink = (text: string): boolean =>
  text.length > RUN_LIMITS.link &&
  /^(?:[^\s"#]*#)?\w+=[^\s"]*$/.test(bareLink(text.trimStart().slice(0, ADDRESS))) &&
  linkFragmentOf(text) === null;

/** Removes the brackets and punctuation around a link, and rejoins one that an email wrapped or quoted. */
function bareLink(text: string): string {
  const lines = text.split('\n').map((line) => line.replace(/^[>\s]+/, '').trimEnd());
  const joined = lines.join('');
  const link = lines.length > 1 && !FIELD.test(joined) ? text.trim() : joined;
  return link.replace(/^[<([{'“‘「『（【]{1,4}/, '').replace(/[>)\]}'”’」』）】.,;:!?。，；：！？]{1,4}$/, '');
}

/** Reads a run from JSON or a link, or says in one sentence what is wrong. Never throws. */
export function runFromText(text: string): Result<ParsedRunText> {
  const fields = linkFragmentOf(text);
  if (fields !== null) return runFromFields(fields);
  if (!/^\s*[{[]/.test(text) && jsonDamageOf(text) === null)
    return errorResult(
      runLinkErrorMessage(text.length > RUN_LIMITS.json || isOverlongLink(text) ? 'tooLong' : 'neither'),
    );
  if (/^\s*\{"v":"raft-trace\//.test(text)) return errorResult(runLinkErrorMessage('trace'));
  const run = parseAnyRun(text);
  return run.ok ? okResult({ run: run.value, time: null }) : run;
}

function runFromFields(fields: string): Result<ParsedRunText> {
  const encoded = fieldOf(fields, 'run');
  if (encoded === null) return errorResult(runLinkErrorMessage('noRun'));
  const run = decodeAnyRun(encoded);
  if (!run.ok) return run;
  const text = fieldOf(fields, 't');
  const time = text === null ? null : parseLinkTime(text);
  return text !== null && time === null
    ? errorResult(runLinkErrorMessage('noTime'))
    : okResult({ run: run.value, time });
}

/** The first field with that name. Runs and times need no unescaping. */
function fieldOf(fields: string, name: string): string | null {
  const found = fields.split('&').find((field) => field.startsWith(`${name}=`));
  return found === undefined ? null : found.slice(name.length + 1);
}
