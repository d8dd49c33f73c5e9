/** Tries the lines that an error would tell the author to add, so that it suggests only what works. */
import { linesOf, linesOfScene, readLesson } from '../parse/parse-lesson';
import type { Remedy, ScenarioError, ScenarioProblem, ScenarioResult } from '../scenario-errors';
import { englishLineOf } from './remedy-lines';

/** The most lines worth suggesting for one error. */
const MOST_REMEDIES = 4;

/** The lines that a problem's message suggests unless they've been tried. */
function remediesFor(problem: ScenarioProblem): readonly Remedy[] {
  switch (problem.type) {
    case 'notLeader':
    case 'otherLeads':
    case 'deposed':
      return [{ type: 'elect', servers: [problem.server] }];
    case 'notStanding':
      return [{ type: 'stand', servers: [problem.server] }];
    case 'ownTermFirst':
      return [{ type: 'write', servers: [problem.server] }];
    case 'notSentYet':
      return [{ type: 'deliver', servers: [problem.server] }];
    case 'notAdded':
      return [{ type: 'removed', servers: [problem.server] }];
    case 'cannotWin':
      return problem.absences;
    case 'never': {
      const { absence, what, server, seconds } = problem;
      if (absence === null || what === 'timesOut' || (what === 'leads' && seconds === null)) return [];
      return what === 'leads' && server ? [absence, { type: 'elect', servers: [server] }] : [absence];
    }
    default:
      return 'servers' in problem && !problem.isWrongLine ? [problem] : [];
  }
}

/** `notLeader` also suggests marking the server's row, which takes a row, and holds only until something happens. */
function isUsualTrue({ type, line }: ScenarioError, text: string): boolean {
  if (type !== 'notLeader') return true;
  return readLesson(text).scenes.some(
    (scene) =>
      linesOfScene(scene)[scene.timing.length]?.line === line && scene.table.rows.some(({ log }) => log.length > 0),
  );
}

/** Adds `advice` to an error if the lines that it usually suggests wouldn't get the text past that error. */
export function withCheckedAdvice(
  error: ScenarioError,
  text: string,
  compile: (text: string) => ScenarioResult<unknown>,
): ScenarioError {
  const usual = remediesFor(error);
  // `cannotWin` has already worked out what a majority takes.
  if (usual.length === 0 || error.type === 'cannotWin') return error;
  let remedies = usual;
  for (;;) {
    const tried = compile(
      linesOf(text)
        .toSpliced(error.line - 1, 0, ...remedies.map(englishLineOf))
        .join('\n'),
    );
    const at = tried.ok ? Number.POSITIVE_INFINITY : tried.error.line - error.line;
    if (tried.ok || at > remedies.length)
      return remedies === usual && isUsualTrue(error, text) ? error : { ...error, advice: { remedies } };
    const more = at < 0 ? [] : remediesFor(tried.error);
    const lines = remedies.map(englishLineOf);
    const isNew = more.length > 0 && more.every((one) => !lines.includes(englishLineOf(one)));
    if (!isNew || remedies.length + more.length > MOST_REMEDIES) {
      const isAnother = at < remedies.length || tried.error.type !== error.type;
      return { ...error, advice: { remedies: [], ...(at >= 0 && isAnother && { setback: tried.error }) } };
    }
    remedies = remedies.toSpliced(at, 0, ...more);
  }
}
