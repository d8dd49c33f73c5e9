/** A figure's Off/On switch shows what a rule is for only if nothing else differs between its two runs. */
import { expect, test } from 'vitest';
import { articleSectionsIn } from '../../activities/chapter/article-sections';
import { loadScene } from './load-figure';

const SWITCHES = articleSectionsIn('en').flatMap(({ markdown }) =>
  [...markdown.matchAll(/^!\[.*\]\((\S+) "(.*)"\)\n!\[.*\]\((\S+)\)$/gm)].map(([, off, rule, on]) => [rule, off, on]),
);

/**
 * The action fields that a rule may legitimately change, such as a message's number or the kind of membership change.
 */
const DECIDED_BY_RULE = ['message', 'joint'];

/** How a figure's cluster starts, and what's done to it up to the last step. `loadFigure` compares the options. */
async function storyOf(source: string) {
  const { steps } = await loadScene({ source, caption: '' }, 'en');
  const { run, time } = steps[steps.length - 1];
  expect(steps[0].run).toBe(run);
  const { options: _options, timerStops: _timerStops, disk, ...start } = run.config;
  const actions = run.actions
    .filter(({ at }) => at <= time)
    .map(({ action }) => Object.entries(action).filter(([field]) => !DECIDED_BY_RULE.includes(field)));
  // Turning off the rule that flushes to disk also slows the default disk. That difference doesn't matter if the figure
  // sets every server's disk speed itself.
  const setsDisks = run.actions.filter(({ action }) => action.type === 'setDisk').length === start.servers;
  return { seed: run.seed, start, disk: setsDisks ? undefined : disk, actions };
}

test('every switch is checked', () => {
  const titled = articleSectionsIn('en').flatMap(({ markdown }) => markdown.match(/^!\[.*"\)$/gm) ?? []);
  expect(SWITCHES).toHaveLength(titled.length);
});

test.each(SWITCHES)('“%s” starts the same and does the same, off and on', async (_, off, on) => {
  expect(await storyOf(on)).toEqual(await storyOf(off));
});

test.each([
  ['tour-2#slow-disk..log-lost', 'tour-2#disk-first..restored'],
  ['tour-2#counted..figure-8', 'tour-2#not-committed..rival-refused'],
  ['tour-3#read..stale', 'tour-3#read-again..fresh'],
])('%s and %s wouldn’t make a fair switch', async (off, on) => {
  expect(await storyOf(on)).not.toEqual(await storyOf(off));
});
