/** `npm test` skips most browser tests, so this checks without a browser that rewording can't break them. */
import { readdirSync, readFileSync } from 'node:fs';
import { parseAst } from 'vite';
import { expect, test } from 'vitest';
import * as wording from '../wording';

interface Node {
  readonly type: string;
  readonly start: number;
  readonly end: number;
  readonly name?: string;
  readonly value?: unknown;
  readonly regex?: { readonly pattern: string };
  readonly quasis?: readonly { readonly value: { readonly cooked: string } }[];
  readonly object?: Node;
  readonly property?: Node;
  readonly callee?: Node;
  readonly arguments?: readonly Node[];
  readonly computed?: boolean;
}

/** Text that belongs to a test's own input or to a static page, and only happens to be in a catalog. */
const OWN_TEXT: Readonly<Record<string, readonly string[]>> = {
  'class.spec.ts': ['Can S1 win?', 'Can S1 win?,1,1,,B. Never,yes'],
  'embed-challenge.spec.ts': ['S4 .*leader in term 1'],
  'embeds.spec.ts': ['A Raft cluster', 'An election', 'S4 .*leader in term 1'],
  'editor.spec.ts': ['No'],
  'editor-labels.spec.ts': ['Lost.', 'Waits'],
  'figure.spec.ts': ['Crash the leader', 'An election', 'Election', 'More', 'two of three', '^Who is next', 'Yes'],
  'follow.spec.ts': ['An election'],
  'iphone.spec.ts': ['it has no 0'],
  'package.spec.ts': ['Crash S2'],
  'practice.spec.ts': ['Three servers'],
  'write.spec.ts': ['投票'],
};

/** Names that no rewording changes: keys, products, files, and identifiers such as RequestVote. */
const NAME =
  /^(Home|End|Delete|Space|Esc|Raft|Raftarium|Paxos|Zab|English|Jupyter|Markdown|React|\w+[+.]\w+|([A-Z][a-z]+){2,})$/;

const filesIn = (folder: string, ending: string) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(ending))
    .map((name) => ({ name, source: readFileSync(`${folder}/${name}`, 'utf8') }));

const CATALOGS = [
  ...filesIn('src/i18n/en', '.ts'),
  ...filesIn('src/i18n/zh', '.ts'),
  ...filesIn('src/content/tours', '.raft'),
]
  .map(({ source }) => source.replace(/^\s*(\/\/|\/?\*).*|\*\*/gm, ''))
  .join('\n');

/** Whether the text is a whole label, a short template with a value filled in, or a phrase from a sentence. */
function isWording(text: string): boolean {
  if (NAME.test(text) || text.includes('\n')) return false;
  return text.split(/S?(?:\d+|\\d)|\\[sw]|[$^|*+?“”]|\\?\./).some((piece) => {
    if (NAME.test(piece)) return false;
    if (/[a-z’]+ [a-z’]+ [a-z]{2}|[A-Z][a-z]+ [a-z]{3}|\p{Script=Han}{2}/u.test(piece))
      return CATALOGS.includes(piece.trim());
    return /^[A-Z][a-z]/.test(piece) && (CATALOGS.includes(`'${piece}'`) || CATALOGS.includes(`\`${piece}\${`));
  });
}

/** The keys in an expression such as `en.app.close`. */
function pathOf({ type, name, object, property, computed }: Node): unknown[] {
  if (type === 'Identifier') return [name];
  const key = computed ? property?.value : property?.name;
  return object && key !== undefined ? [...pathOf(object), key] : [undefined];
}

/** Many catalogs have the type `Record<string, …>`, so the type checker doesn't notice when a key is renamed. */
function isMissing(node: Node): boolean {
  const path = pathOf(node);
  if (path[0] === 'en' || path[0] === 'zh')
    return path.reduce((texts, key) => Object(texts)[String(key)], wording) === undefined;
  const lookUp = Reflect.get(wording, node.callee?.name ?? '');
  if (!lookUp || !node.arguments?.every(({ type }) => type === 'Literal')) return false;
  try {
    return lookUp(...node.arguments.map(({ value }) => value)) === undefined;
  } catch {
    return true;
  }
}

/** Leaves out test titles, failure messages, and what a test types, because none of them is looked up on the page. */
function childrenOf(node: Node): unknown[] {
  const called = node.callee?.property?.name ?? node.callee?.name ?? '';
  if (/^(test|describe|step|skip|Error|fill|type|push)$/.test(called))
    return [node.callee, ...(node.arguments?.slice(1) ?? [])];
  if (/^(expect|soft|poll)$/.test(called)) return [node.arguments?.[0]];
  return Object.values(node).flat();
}

function problemsIn(source: string, ownText: readonly string[] = []): string[] {
  const visit = (node: Node): string[] => {
    const text = node.regex?.pattern ?? node.quasis?.map(({ value }) => value.cooked).join('0') ?? node.value;
    if (typeof text === 'string' && !ownText.includes(text) && isWording(text)) return [`quotes “${text}”`];
    if (isMissing(node)) return [`${source.slice(node.start, node.end)} doesn't exist`];
    return (childrenOf(node) as (Node | null)[]).flatMap((child) => (child?.type ? visit(child) : []));
  };
  return [...new Set(visit(parseAst(source, { lang: 'ts' })))];
}

test('browser tests take their wording from keys and steps that exist', () => {
  const problems = filesIn('e2e', '.ts')
    .filter(({ name, source }) => name.endsWith('.spec.ts') || source.includes('.getBy'))
    .flatMap(({ name, source }) => problemsIn(source, OWN_TEXT[name]).map((problem) => `${name}: ${problem}`));
  expect(problems, 'Import wording from src/testing/wording. List a test’s own input in OWN_TEXT.').toEqual([]);
});

test.each([
  `page.getByText(${JSON.stringify(wording.en.app.close)})`,
  `press(/^${wording.en.client.toServer(2)}/)`,
  `press(${JSON.stringify(wording.zh.app.header.copy)})`,
  `expect(caption).toContainText(${JSON.stringify(wording.captionOf('tour/server').slice(5))})`,
  `press(en.tour.asides['renamed'])`,
  `press(captionOf('tour/renamed'))`,
])('the check notices %s', (source) => {
  expect(problemsIn(source)).toHaveLength(1);
});
