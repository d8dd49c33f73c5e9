/** Other English spellings of lines. They are rewritten to the usual one, as Chinese lines are. */

const WHO = '([^:"|]{1,80}?)';
const ARROW_VERB = '(cut|repair|hold|release|drop|duplicate|deliver|copy|delay|loss|duplication)';
const AMOUNT = String.raw`( \d[\d.]*(?: ?(?:to|-) ?[\d.]+)? ?(?:ms|s|%|毫秒|秒))?`;

/** Each applies to the result of those before it. */
const SPELLINGS = Object.entries({
  [`${WHO} (?:crash(?:es)?|dies?|go(?:es)? down)`]: 'crash $1',
  [`kill ${WHO}`]: 'crash $1',
  [`${WHO} (?:restarts?|recovers?|comes? back)`]: 'restart $1',
  [`${WHO} (?:pauses?|freezes?|(?:is|are) paused)`]: 'pause $1',
  [`${WHO} resumes?`]: 'resume $1',
  [`${WHO} (?:(?:is|are) wiped|loses its disk|lose their disks)`]: 'wipe $1',
  [`${WHO} (?:takes?|makes?) a snapshot`]: 'snapshot $1',
  [`${WHO} (?:is|are) isolated`]: 'isolate $1',
  [`${WHO} rejoins?`]: 'rejoin $1',
  'partition ([^:"]+\\|[^:"]+)': 'cut $1',
  '(?:transfer|hand over)(?: (?:the )?leadership)? to (.+)': 'transfer leadership to $1',
  'slow disk (?:at|on|of) (.+)': 'slow disk $1',
  '(?:packet|message) (loss .+%)': '$1',
  '(?:lose|drop) ([\\d.]+ ?%)(?: of (?:all |the )?(?:messages|packets))?': 'loss $1',
  'duplicate ([\\d.]+ ?%)(?: of (?:all |the )?(?:messages|packets))?': 'duplication $1',
  '(hold|release|drop|duplicate|deliver)(?: back)?(?: the)?(?: messages?)? (.+)': '$1 $2',
  [`${ARROW_VERB} ${WHO} ?(?:<-+>|←>|↔) ?${WHO}${AMOUNT}`]: '$1 between $2 and $3$4',
  [`${ARROW_VERB} ${WHO} ?(?:[-–—=]+>|[→⟶]) ?${WHO}${AMOUNT}`]: '$1 $2 to $3$4',
  [`${ARROW_VERB} ${WHO} ?(?:<-+|←) ?${WHO}${AMOUNT}`]: '$1 $3 to $2$4',
}).map(([other, usual]) => [new RegExp(`^${other}\\.?$`, 'i'), usual] as const);

/** @param line normalized, and in English */
export const inUsualSpelling = (line: string): string =>
  SPELLINGS.reduce((text, [other, usual]) => text.replace(other, usual), line);
