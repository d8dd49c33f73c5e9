/** Alternative English phrasings of lines. Like Chinese lines, they're rewritten to the standard form. */
import { memoizeLines } from '../../utils';

const WHO = '([^:"|]{1,80}?)';
const NETWORK = '(?:the |all )?(?:network|(?:network )?(?:partition|split|cut)s?)';
const CRASHES = '(?:crash(?:es)?|dies?|go(?:es)? down)';
const RESTARTS = '(?:restarts?|recovers?|comes? back(?: up| online)?|(?:is|are) restarted)';
const ARROW_VERB = '(cut|repair|hold|release|drop|duplicate|deliver|copy|delay|loss|duplication)';
const AMOUNT = String.raw`( \d[\d.]*(?: ?(?:to|-) ?[\d.]+)? ?(?:ms|s|%|毫秒|秒))?`;

/** The rewrites, which are applied in order, each to the result of the previous one. */
const SPELLINGS = Object.entries({
  '(?:and )?(?:then|now|finally|later),? (?!times? ?out|sends? )([a-z][^:]* [^:]+|heal)': '$1',
  // In `write again`, the word `again` is the command to write.
  '(?!(?:write|read|add) (?:again|once more))((?:[^:"]|"[^"]*")*?(?:[^:"=←\\s-]|"[^"]*")) (?:again|once more|a second time)((?:,| (?:at|by|in|only|until) )[^:"]*?)?':
    '$1$2',
  [`${WHO} (?:again|also|then|now) (times? out|sends? .+|crash(?:es)?|restarts?)`]: '$1 $2',
  [`${NETWORK} (?:heals?|healed|ends|recovers|reconnects|comes back|(?:is|are|gets) (?:healed|repaired|restored|fixed|resolved|removed|over|back))`]:
    'heal',
  [`(?:heal|repair|restore|fix|end|reconnect|remove) ${NETWORK}`]: 'heal',
  [`${WHO} ${CRASHES}(?:,? and(?: then)?|,? then|,) (?:immediately )?(?:${RESTARTS}|reboots?)`]: 'crash and restart $1',
  [`${WHO} (?:starts?|begins?|calls?) (?:an|a new|another) election(, .+?)?`]: '$1 times out$2',
  [`${WHO}['’]s (?:election )?time(?:r|out) (?:expires|fires|runs out)(, .+?)?`]: '$1 times out$2',
  [`${WHO} (${CRASHES}|${RESTARTS}|times? out),? (?:too|as well)`]: '$1 $2',
  [`${WHO} sends another heartbeat(, .+?)?`]: '$1 sends heartbeats$2',
  '(?:the )?client retries( at .+?)?': 'retry$1',
  'wait for (\\d.*?)': 'wait $1',
  '(wait [\\d.]+) ?(?:(m)illi)?sec(?:ond)?s?': '$1 $2s',
  [`${WHO} ${CRASHES}`]: 'crash $1',
  [`kill ${WHO}`]: 'crash $1',
  [`${WHO} ${RESTARTS}`]: 'restart $1',
  [`${WHO} (?:pauses?|freezes?|(?:is|are) paused)`]: 'pause $1',
  [`${WHO} resumes?`]: 'resume $1',
  [`${WHO} (?:(?:is|are) wiped|loses its disk|lose their disks)`]: 'wipe $1',
  [`${WHO} (?:takes?|makes?) a snapshot`]: 'snapshot $1',
  [`${WHO} (?:is|are) isolated`]: 'isolate $1',
  [`${WHO} rejoins?(?: the (?:cluster|network))?`]: 'rejoin $1',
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

/** Rewrites a normalized English line to its standard form. */
export const inUsualSpelling = memoizeLines((line) =>
  SPELLINGS.reduce((text, [other, usual]) => text.replace(other, usual), line),
);
