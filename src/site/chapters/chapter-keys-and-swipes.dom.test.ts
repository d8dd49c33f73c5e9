import { describe, expect, it } from 'vitest';
import { chapterActionForKey } from '../../steps/reader-keys';
import { listenToSwipes } from './chapter-keys-and-swipes';

const press = (key: string, more: Partial<Parameters<typeof chapterActionForKey>[0]> = {}) =>
  chapterActionForKey({
    key,
    target: document.body,
    defaultPrevented: false,
    altKey: false,
    ctrlKey: false,
    metaKey: false,
    isComposing: false,
    repeat: false,
    ...more,
  });

describe('keys', () => {
  it('go forward and back on keyboards, presentation remotes and screen keys', () => {
    for (const key of [' ', 'Enter', 'ArrowRight', 'ArrowDown', 'PageDown']) expect(press(key), key).toBe('next');
    for (const key of ['ArrowLeft', 'ArrowUp', 'PageUp', 'Backspace']) expect(press(key), key).toBe('back');
    expect([press('Home'), press('End'), press('x')]).toEqual(['first', 'last', null]);
  });

  it('are left to focused buttons, which use Space and Enter, and menus, which use the arrows', () => {
    document.body.innerHTML = '<button><span>Back</span></button><div role="menu"><a tabindex="0"></a></div>';
    const target = document.querySelector('span');
    expect([press(' ', { target }), press('Enter', { target })]).toEqual([null, null]);
    expect(press('ArrowRight', { target })).toBe('next');
    expect(press('ArrowDown', { target: document.querySelector('a') })).toBeNull();
  });

  it('are ignored when held or combined with modifiers', () => {
    expect(press('ArrowRight', { repeat: true })).toBeNull();
    expect(press('ArrowLeft', { altKey: true })).toBeNull();
    expect(press(' ', { ctrlKey: true })).toBeNull();
    expect(press('Enter', { isComposing: true })).toBeNull();
    expect(press(' ', { defaultPrevented: true })).toBeNull();
  });
});

describe('a swipe', () => {
  /** Simulates a swipe, and also reports whether the browser would still scroll. */
  const swipe = (dx: number, dy: number, fingers = 1, target: Element = document.body) => {
    const said: string[] = [];
    const end = listenToSwipes(document.body, { next: () => said.push('next'), back: () => said.push('back') });
    const tell = (type: string, x: number, y: number) => {
      const touches = Array.from({ length: fingers }, () => ({ clientX: x, clientY: y }));
      const event = new Event(type, { bubbles: true, cancelable: true });
      return target.dispatchEvent(Object.assign(event, { touches, changedTouches: touches }));
    };
    tell('touchstart', 200, 300);
    const scrolls = tell('touchmove', 200 + dx / 4, 300 + dy / 4);
    tell('touchend', 200 + dx, 300 + dy);
    end();
    return [...said, ...(scrolls ? ['scrolls'] : [])].join();
  };

  it('to the left goes forward, to the right goes back', () => {
    expect([swipe(-90, 10), swipe(90, -10)]).toEqual(['next', 'back']);
  });

  it('is ignored if short, mostly vertical or with several fingers', () => {
    expect([swipe(-30, 0), swipe(-90, 80), swipe(-90, 0, 2)]).toEqual(['', 'scrolls', 'scrolls']);
  });

  it('is ignored on the slider and on logs that scroll', () => {
    document.body.innerHTML = '<div class="logs-table is-scrollable"><p></p></div><div role="slider"></div>';
    for (const target of document.querySelectorAll('p, [role]')) expect(swipe(-90, 0, 1, target)).toBe('scrolls');
  });
});
