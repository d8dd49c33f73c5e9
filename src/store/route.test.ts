import { describe, expect, it } from 'vitest';
import {
  challengeAddress,
  chapterAddress,
  handoutAddress,
  parseRoute,
  practiceAddress,
  printVersionAddress,
  sandboxOriginAddress,
  slidesAddress,
  withoutSandboxOrigin,
  withSandboxOrigin,
} from './route';

describe('an address', () => {
  it('without content is the first page', () => {
    for (const hash of ['', '#', '#home']) expect(parseRoute(hash)).toEqual({ page: 'home', run: null });
    expect(parseRoute('#home&run=abc')).toEqual({ page: 'home', run: 'abc' });
  });

  it('of a run, a scenario or a fresh cluster opens the sandbox', () => {
    for (const hash of ['#play', '#run=AUQ&t=4', '#scenario=figure-8', '#servers=7', '#seed=3', '#t=5', '#run=']) {
      expect(parseRoute(hash), hash).toEqual({ page: 'play', back: null });
    }
  });

  it('of an exercise sheet names its questions and what to print', () => {
    expect(parseRoute('#sheet')).toEqual({ page: 'sheet', items: null, show: null });
    expect(parseRoute('#sheet=near-tie.3,healing.1&show=as')).toEqual({
      page: 'sheet',
      items: 'near-tie.3,healing.1',
      show: 'as',
    });
    expect(parseRoute('#course=weeks')).toEqual({ page: 'course', course: 'weeks' });
    expect(parseRoute('#quiz=near-tie.3,healing.1')).toEqual({ page: 'quiz', items: 'near-tie.3,healing.1' });
  });

  it.each(['practice', 'practise'])('that says %s keeps its list of exercises', (word) => {
    expect(parseRoute(`#${word}=a,b`)).toEqual({ page: 'round', exercises: ['a', 'b'] });
  });

  it('of a handout is that of a lecture, with or without its notes', () => {
    const lecture = '#lecture=own&run=AUQ';
    expect(parseRoute(handoutAddress(lecture))).toEqual({ page: 'handout', lecture });
    expect(parseRoute(slidesAddress('#lecture=members'))).toEqual({
      page: 'handout',
      lecture: '#lecture=members&slides=1',
    });
    expect(parseRoute('#handout=own&protocol=paxos&run=BQI')).toMatchObject({ page: 'handout' });
    expect(parseRoute('#handout=members&notes=1')).toEqual({ page: 'handout', lecture: '#lecture=members&notes=1' });
    expect(printVersionAddress(lecture)).toBe(handoutAddress(lecture));
    expect(printVersionAddress('#story=split-votes&cue=tie')).toBe('#handout=split-votes');
    expect(printVersionAddress('#run=AUQ&t=4')).toBeNull();
  });

  it('of the story names chapter and step', () => {
    expect(parseRoute('#learn')).toEqual({ page: 'learn' });
    expect(parseRoute('#story=split-votes')).toEqual({ page: 'story', chapter: 'split-votes', stepId: null });
    expect(parseRoute('#story=split-votes&cue=tie')).toEqual({ page: 'story', chapter: 'split-votes', stepId: 'tie' });
    for (const stepId of [null, 'tie']) {
      const place = { chapter: 'split-votes', stepId };
      expect(parseRoute(chapterAddress(place))).toEqual({ page: 'story', ...place });
    }
  });

  it('of a run opened from the story has a way back, which the store does not see', () => {
    for (const place of [{ chapter: 'split-votes', stepId: 'tie' }, { chapter: 'split-votes', stepId: null }, null]) {
      const address = withSandboxOrigin('#run=AUQ&t=4', place);
      expect(parseRoute(address)).toEqual({ page: 'play', back: place });
      expect(withoutSandboxOrigin(address)).toBe('#run=AUQ&t=4');
    }
    expect(parseRoute('#run=AUQ&t=4&back=<script>')).toEqual({ page: 'play', back: null });
  });

  it('of another protocol opened from a chapter has a way back', () => {
    const back = { chapter: 'two-phase-commit', stepId: 'crash' };
    expect(parseRoute(withSandboxOrigin('#protocol=zab&run=BAN&t=4', back))).toEqual({ page: 'play', back });
    expect(parseRoute('#protocol=zab')).toMatchObject({ back: null });
  });

  it('of a run with several groups opened from the story names the group, which the store sees', () => {
    const place = { chapter: 'many-groups', stepId: 'crash', group: 2 };
    const address = withSandboxOrigin('#run=AUQ&t=4', place);
    expect(parseRoute(address)).toEqual({ page: 'play', back: place });
    expect(withoutSandboxOrigin(address)).toBe('#run=AUQ&t=4&g=2');
    expect(sandboxOriginAddress(place)).toBe('#story=many-groups&cue=crash');
  });

  it('of the lab names an experiment and its settings', () => {
    for (const address of ['#lab', '#lab=figure-16', '#lab=own&seed=3']) {
      expect(parseRoute(address)).toEqual({ page: 'lab', address });
    }
  });

  it('of a challenge names the variant, by default the first', () => {
    for (const variant of [undefined, 1, 99])
      expect(parseRoute(practiceAddress({ variant }))).toEqual({ page: 'practice', variant });
    expect(parseRoute('#practice&v=100')).toEqual({ page: 'practice' });
    expect(parseRoute('#challenge=near-tie')).toEqual({ page: 'challenge', challenge: 'near-tie', variant: 1 });
    const place = { challenge: 'near-tie', variant: 12 };
    expect(parseRoute(challengeAddress(place))).toEqual({ page: 'challenge', ...place });
    for (const v of ['0', '100', 'x', '-1', '1.5', '']) {
      expect(parseRoute(`#challenge=near-tie&v=${v}`)).toMatchObject({ variant: Number.NaN });
    }
  });

  it('of a run opened from a challenge or a class has a way back', () => {
    for (const back of [{ challenge: 'near-tie', variant: 3 }, { room: 'kdpwmr' }]) {
      const address = withSandboxOrigin('#run=AUQ&t=4', back);
      expect(parseRoute(address)).toEqual({ page: 'play', back });
      expect(withoutSandboxOrigin(address)).toBe('#run=AUQ&t=4');
    }
    expect(sandboxOriginAddress({ challenge: 'near-tie', variant: 3 })).toBe('#challenge=near-tie&v=3');
    expect(sandboxOriginAddress({ chapter: 'split-votes', stepId: 'tie' })).toBe('#story=split-votes&cue=tie');
  });

  it('that is an anchor within the page is not a route', () => {
    for (const hash of ['#stage', '#narration', '#%E0%A4%A']) expect(parseRoute(hash)).toBeNull();
  });
});
