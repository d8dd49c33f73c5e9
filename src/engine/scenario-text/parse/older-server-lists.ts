import { inEnglish } from '../syntax/chinese-lines';
import { normalize } from '../syntax/typography';
import { isTableLine } from '../tables/parse-table';
import { isInstruction } from './parse-instruction';
import { linesOf } from './parse-lesson';
import { withoutComment } from './parse-scenario';
import { olderServersLine } from './parse-server-list';

/** Above rows that are named by numbers, `servers 1 2 3` used to be a header of indexes. */
const OLDER_HEADER = /^(?:servers|nodes|replicas|peers|节点|服务器):?(?= ?\d+[ ,]+\d[\d ,]*$)/i;

/** Rewrites a text from before compiler 11 so that it has the same servers today. Every line keeps its number. */
export function withOlderServerLists(text: string): string {
  const lines = linesOf(text);
  const statements = lines.map((line) => withoutComment(normalize(line)));
  const upgraded = statements.map((statement, i) => {
    if (OLDER_HEADER.test(statement) && /^\d+ ?: /.test(statements.slice(i + 1).find(Boolean) ?? ''))
      return statement.replace(OLDER_HEADER, 'index ');
    const older = olderServersLine(statement);
    const isOtherLine = () => isTableLine(statement.replace(':', ' ')) || isInstruction(inEnglish(statement));
    return older === null || isOtherLine() ? lines[i] : older;
  });
  return upgraded.some((line, i) => line !== lines[i]) ? upgraded.join('\n') : text;
}
