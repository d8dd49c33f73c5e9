import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { parseLesson } from '../scenario-text';
import { isRecord } from '../utils';
import { withoutNoteLines } from './note-lines';

/** Everything that an audience gets from a text, which is all that the compiler reads. */
function shownOf(text: string): string {
  const parsed = parseLesson(text);
  if (!parsed.ok) return expect.fail(JSON.stringify(parsed.error));
  const shown = (key: string, value: unknown) => {
    if (['note', 'marking', 'detailLines', 'stepLines'].includes(key)) return undefined;
    return isRecord(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => a.localeCompare(b))) : value;
  };
  return JSON.stringify({ ...parsed.value, text: '' }, shown).replaceAll(',"teaching":{}', '');
}

const LINES = `# Title
language en
word tea
label leader "Chief // boss"
rule: 1, leader
B: 1:"a // b"
C: 1
button "Go // on": crash C
> See https://example.com/a and a // b.
name first
about B, entry 1
next Go on
hint Try it.
paper 5.2
opening Hello.
rule A rule.
exercise Why?
write y=“a // b”
write 'a # b'
向 rule 写入 z=「a ／／ b」
? Who?
- [x] B
- [ ] C
1. crash C
## Part
> Vote.
turn B: Do you vote?
- [x] Yes
- [ ] No
if No: It stalls.
> Done.
> Again.
predict Next?
- [x] One
- [ ] Two
> Over.
scene
note: 1
B: 1
C: 1`.split('\n');

test.each([
  ' // xyzzy',
  '//xyzzy "',
  ' ／／ xyzzy',
  ' # xyzzy',
  '\u3000＃\u3000xyzzy',
  '/\u200b/ xyzzy',
  ' // a “xyzzy”',
])('%j is removed from exactly the lines in which the parser ignores it', (comment) => {
  expect(shownOf(LINES.join('\n'))).toContain('a // b');
  let count = 0;
  for (const i of LINES.keys()) {
    const text = LINES.with(i, LINES[i] + comment).join('\n');
    if (!parseLesson(text).ok) continue;
    const [shown, bare] = [shownOf(text), withoutNoteLines(text)];
    expect(shownOf(bare), LINES[i]).toBe(shown);
    expect(bare, LINES[i]).toBe(shown.includes('xyzzy') ? text : LINES.join('\n'));
    count++;
  }
  expect(count).toBeGreaterThan(LINES.length - 5);
});

test.each(['# Title\nservers 3\n# xyzzy\n> One.', '## Part\nservers 3\n# xyzzy\n> One.'])(
  'a second title in %j is a comment',
  (text) => {
    const bare = withoutNoteLines(text);
    expect([bare.includes('xyzzy'), shownOf(bare), withoutNoteLines(bare)]).toEqual([false, shownOf(text), bare]);
  },
);

test.each(sampleUnlessFull(globSync('src/content/**/*.raft'), 1))(
  '%s reads the same without its notes and comments',
  (path) => {
    const text = readFileSync(path, 'utf8');
    expect(shownOf(withoutNoteLines(text))).toBe(shownOf(text));
  },
);
