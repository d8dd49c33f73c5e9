/**
 * Other tests get their expected text by calling the catalogs, so they can't notice a function that says the opposite
 * of what it should. A golden file shows what each function with more than one wording says for which arguments.
 */
import { resolve } from 'node:path';
import { API, type Checker, type Signature, type Type } from 'typescript/sync';
import { expect, onTestFinished, test } from 'vitest';
import type { DecisionSubject } from '../../engine/trace/decision-evidence';
import { expectGolden } from '../golden';
import { en, zh } from '.';
import { type Choices, createSampler, EMPTY_LISTS, type Field, type Sample } from './sample-arguments';

const ENTRIES = { from: 4, to: 5 };

/** The fields of each kind of question, once for every wording that it has. */
const QUESTIONS: Readonly<Record<DecisionSubject['type'], readonly object[]>> = {
  stand: [false, true].map((isPreVote) => ({ term: 3, isPreVote })),
  win: [{ term: 3, isPreVote: false }],
  vote: [false, true].map((isPreVote) => ({ candidate: 2, isPreVote })),
  append: [ENTRIES, { from: 4, to: 4 }, { from: 4, to: 3 }],
  overwrite: [ENTRIES],
  commit: [{ index: 4 }],
  choose: [{ index: 4 }],
  callView: [{ view: 3 }],
  sendLog: [{ view: 3 }],
  startView: [{ view: 3 }],
  enterView: [{ view: 3 }],
  compact: [ENTRIES],
  install: [ENTRIES],
  read: [{}],
  changeMembers: [{}],
  handOver: [{ heir: 3 }, { heir: null }],
  adopt: [{ value: 'tea', own: 'milk' }],
  abstain: [{}],
  startEmpty: [{}],
  stepBack: [{ follower: 3 }],
  redirect: [{ leader: 3 }, { leader: null }],
  stepDown: [{}],
  promise: [{}],
  accept: [{}],
  propose: [{}],
  prepare: [{}],
  transaction: [{}],
  lead: [{}],
  recover: [{}],
};

test('every verdict reads like this, for every answer', () => {
  const lines = Object.entries(QUESTIONS).flatMap(([type, variants]) =>
    variants.flatMap((fields) => [
      `${type} ${JSON.stringify(fields)}`,
      ...(['yes', 'no', 'open'] as const).map((answer) => {
        const question = { type, ...fields } as DecisionSubject;
        const decision = { question, answer, server: 1, asker: 2, evidence: null, at: 0 };
        return `  ${answer}: ${en.decisionCard.decided(decision)} | ${zh.decisionCard.decided(decision)}`;
      }),
    ]),
  );
  expectGolden('words/verdicts', lines.join('\n'));
});

type Catalog = Readonly<Record<string, unknown>>;
type Say = (...values: readonly unknown[]) => unknown;

const CATALOGS = import.meta.glob<Catalog>('../../i18n/{en,zh}/**/*.ts');

/** The narrator's claims check its facts but not its words, so these are printed even if they have only one wording. */
const NARRATION =
  /^(?:explanationTexts\.(?:situations|troubles)|figureTexts\.situations|reasonTexts|lectureTexts\.whatIf)\./;

/**
 * Arguments that a function's type allows but its callers never pass. Each pattern matches the function's name followed
 * by the sampled fields. With any other arguments, a hole in the text fails the test.
 */
const NEVER_PASSED = [
  /\.(?:messageLabels|states)\.\w+ .*numbers=empty/,
  /\.timeline\.mark .*term=null/,
  /^logReportTexts\.finding .*(?:notice=announced other=null|type=ended .*next=null|type=broken .*text=null .*term=null)/,
  /\.details\.lostWrite writes=empty/,
  /\.faults\.(?:deleteConflict .*conflict=undefined|oneVote .*oldVote=null)/,
  /\.partition\.majority .*shares=empty/,
  /^scenarioErrorTexts\.note .*hint=undefined/,
  // Its first item is a server's number, but the sampler passes text.
  /\.messageLabels\.preVote /,
  // These lists always have a second item.
  /\.states\.counting (?!.*numbers\[1])/,
  /\.leaderCompleteness(?:\.broken)? (?!.*servers\[1])/,
  /^answerTexts\.possibility .*twoBeginnings (?!(?=.*indexes\[1]).*servers\[1])/,
];

/** The text that a catalog function returns for sample arguments. Null if the arguments make no sense. */
function textOf(name: string, say: Say, { values, fields }: Sample): string | null {
  const said = say(...values);
  const text = typeof said === 'string' ? said.replaceAll('\n', '\\n') : JSON.stringify(said);
  if (!/\bnull\b |undefined|NaN|Infinity|\[object/.test(text))
    return /^ |\bS(?:0|-1|500000)\b/.test(text) ? null : text;
  const call = [name, ...describeFields(fields), ...fields.map(({ path }) => path)].join(' ');
  expect
    .soft(
      NEVER_PASSED.some((pattern) => pattern.test(call)),
      `“${text}” has a hole in it: ${call}`,
    )
    .toBe(true);
  return null;
}

const isEmpty = (value: unknown) => value === '' || (Array.isArray(value) && value.length === 0);

const describeFields = (fields: readonly Field[]): string[] =>
  fields
    .filter(({ value }) => isEmpty(value) || !(value instanceof Object || `${value}`.startsWith('{')))
    .map(({ path, value }) => `${path.replace(/^(?:\$\d|f|facts)\./, '')}=${isEmpty(value) ? 'empty' : value}`);

/** Walks a queue that grows on the way. When it runs dry, it continues once more with `last`. */
function* withLast<Item>(queue: Item[], last: Item): Generator<Item> {
  yield* queue;
  queue.splice(0, queue.length, last);
  yield* queue;
}

/**
 * Changes one field at a time, and follows each change that makes the function read a new field or say new words. Each
 * branch lists only the fields that differ from the branch that it came from.
 */
function branchesOf(
  name: string,
  say: Say,
  translated: Say | undefined,
  sample: (choices: Choices) => Sample,
): string[][] {
  const seen = new Set<string>();
  const addsAny = (all: readonly string[]) => seen.size < all.reduce((set, one) => set.add(one), seen).size;
  const branches: string[][] = [];
  const printed = new Set<string>();
  const withoutRepeats = (text: string) => {
    const added = text.split(/(?<=\.) |(?<=。)/).filter((sentence) => printed.size < printed.add(sentence).size);
    return added.length === 0 || text.startsWith(added[0]) ? text : `… ${added.join(' ')}`;
  };
  const queue: { choices: Choices; changed?: string; before?: readonly string[] }[] = [{ choices: {} }];
  for (const { choices, changed, before } of withLast(queue, { choices: EMPTY_LISTS })) {
    const drawn = sample(choices);
    const texts = [textOf(name, say, drawn), translated ? textOf(name, translated, drawn) : null];
    const words = texts[0]?.replace(/[-−]?\d[\d,.]*/g, '0').match(/[\p{L}\d’]+|[^\s,]/gu) ?? [];
    const pairs = [...words, ''].map((word, i) => `${words[i - 1]} ${word}`);
    const hasNewWords = addsAny(words);
    // An empty list or name puts different words next to each other without changing the wording.
    const isOdd = choices === EMPTY_LISTS || drawn.fields.some(({ path, value }) => path === changed && isEmpty(value));
    // In narration, a flag that only removes or recombines words still makes another sentence.
    const isFlag = drawn.fields.some(({ path, value }) => path === changed && typeof (value ?? false) === 'boolean');
    if (isFlag && NARRATION.test(name)) pairs.push(words.join(' '));
    const isNew = texts[0] !== null && (isOdd ? hasNewWords : addsAny(pairs));
    seen.add(words.join(' '));
    const fields = isNew ? describeFields(drawn.fields) : before;
    const label = fields?.filter((field) => !before?.includes(field)).join(' ');
    if (isNew)
      branches.push([label || `${changed ?? 'any'}`, ...texts.flatMap((text) => (text ? withoutRepeats(text) : []))]);
    if (!addsAny(drawn.fields.map(({ path, options }) => `${path}/${options}`)) && !isNew) continue;
    for (const { path, options } of drawn.fields)
      for (let option = 1; option < options; option++)
        if (!(path in choices)) queue.push({ choices: { ...choices, [path]: option }, changed: path, before: fields });
  }
  return branches;
}

/** The functions in a catalog, each with the keys that lead to it. */
const functionsIn = (value: unknown, keys: readonly string[] = []): (readonly [readonly string[], Say])[] =>
  typeof value === 'function'
    ? [[keys, value as Say]]
    : Object.entries(typeof value === 'object' ? (value ?? {}) : {})
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .flatMap(([key, child]) => functionsIn(child, [...keys, key]));

function signatureAt(checker: Checker, type: Type, [key, ...keys]: readonly string[]): Signature {
  if (key === undefined) return type.getCallSignatures()[0];
  const field = checker.getTypeOfPropertyOfType(type, key) ?? type.getStringIndexType() ?? type.getNumberIndexType();
  if (field === undefined) throw new Error(`The catalog’s type doesn’t declare ${key}.`);
  return signatureAt(checker, field.getNonNullableType(), keys);
}

test('every catalog function with more than one wording reads like this', async () => {
  const files = Object.keys(CATALOGS).filter((file) => file.includes('/en/'));
  const pathOf = (file: string) => resolve(import.meta.dirname, file);
  const api = new API();
  onTestFinished(() => api.close());
  const { options } = api.parseConfigFile(resolve('tsconfig.json'));
  const [program] = api
    .createSnapshot({ createPrograms: [{ rootFiles: files.map(pathOf), compilerOptions: options }] })
    .getProjects();
  const { checker } = program;
  const sampler = createSampler(checker);
  const printed = new Set<Say>();
  const lines: string[] = [];
  for (const file of files.sort()) {
    const chinese = new Map(
      functionsIn(await CATALOGS[file.replace('/en/', '/zh/')]?.()).map(([keys, say]) => [`${keys}`, say]),
    );
    for (const [keys, say] of functionsIn(await CATALOGS[file]())) {
      if (printed.has(say)) continue;
      printed.add(say);
      const signature = signatureAt(
        checker,
        checker.getTypeOfSymbol(checker.getSymbolOfSourceFile(pathOf(file))!),
        keys,
      );
      const name = keys.join('.');
      const branches = branchesOf(name, say, chinese.get(`${keys}`), (choices) => sampler(signature, choices));
      expect(branches, `no arguments work for ${name}`).not.toEqual([]);
      if (branches.length > 1 || NARRATION.test(name))
        lines.push(`== ${name}`, ...branches.map((branch) => branch.join('\n  ')));
    }
  }
  expectGolden('words/catalog-branches', lines.join('\n'));
}, 300_000);
