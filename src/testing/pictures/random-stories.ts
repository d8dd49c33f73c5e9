/** Scenarios with random elections, writes, losses, and failures, each in a step of its own. */
import { range } from 'd3';
import { compileLesson, type Lesson } from '../../engine/scenario-text';
import { seededRandom } from '../../engine/utils';

interface StoryOptions {
  readonly servers: number;
  readonly hasSites: boolean;
  readonly arrangement: 'ring' | 'rows';
}

/** A line that Raft can't perform is left out. */
export function randomStory(seed: number, { servers, hasSites, arrangement }: StoryOptions, steps = 8): Lesson {
  let draws = 0;
  const below = (count: number) => Math.floor(seededRandom(seed, 0, draws++) % count);
  const pick = <Item>(items: readonly Item[]) => items[below(items.length)];
  const names = range(servers).map((i) => `S${i + 1}`);
  const some = () => [...new Set([pick(names), pick(names)])].join(' ');
  const suffix = () => pick(['', '', '', ', replies lost', `, only to ${some()}`, `, sent only to ${some()}`]);
  const lines = [
    () => `${pick(names)} times out${suffix()}`,
    () => `${pick(names)} times out`,
    () => `${pick(names)} and ${pick(names)} time out`,
    () => `write x=${pick(['tea', '1', '茶'])} at leader${suffix()}`,
    () => `write y=${below(9)} at ${pick(names)}${pick(['', ', answer lost', ', from client 2'])}`,
    () => 'read x at leader',
    () => `${pick(names)} sends heartbeats${suffix()}`,
    () => `leader sends heartbeats`,
    () => pick([`crash ${pick(names)}`, 'restart all', 'heal', `cut ${some()}`, `cut ${some()}`]),
    () => `cut ${pick(names)} to ${pick(names)}`,
  ];
  const sites = [`site Virginia: ${names.slice(0, 2).join(' ')}`, `site Oregon: ${names.slice(2).join(' ')}`];
  const start = [
    `servers ${servers}`,
    `figure ${arrangement}`,
    pick(['', 'with no-op', 'with pre-vote']),
    ...(hasSites ? [...sites, 'round trip Virginia Oregon 20 ms'] : []),
    `> First.\n${pick(names)} times out`,
  ];
  let story = compileLesson(start.join('\n'));
  for (let tries = 0; story.ok && story.value.scenes[0].steps.length < steps && tries < 4 * steps; tries++) {
    const longer = compileLesson(`${story.value.text}\n> Next.\n${pick(lines)()}`);
    if (longer.ok) story = longer;
  }
  if (!story.ok) throw new Error(JSON.stringify(story.error));
  return story.value;
}
