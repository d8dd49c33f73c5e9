import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { onSingleClick } from './single-click';

let acted: string[];
let now = 0;
beforeEach(() => {
  acted = [];
  now += 10_000;
});
afterEach(() => document.body.replaceChildren());

/** Clicks a new button, as when the first click has replaced the old one. Only Next is unguarded. */
function click(name: string, pointerType: string, { detail = 1, after = 100, clientX = 0 } = {}) {
  const button = document.body.appendChild(document.createElement('button'));
  const work = () => acted.push(name);
  button.addEventListener('click', name === 'next' ? work : onSingleClick(work));
  button.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true, pointerType }));
  now += after;
  const event = new MouseEvent('click', { bubbles: true, detail, clientX });
  button.dispatchEvent(Object.defineProperty(event, 'timeStamp', { value: now }));
}

describe.each(['mouse', 'touch'])('quick clicks by %s', (pointer) => {
  test.each([
    ['remove remove remove', 'remove'],
    ['next answer', 'next'],
    ['answer next', 'answer'],
    ['next next next', 'next next next'],
  ])('on “%s” act as “%s”', (clicked, expected) => {
    for (const [i, name] of clicked.split(' ').entries())
      click(name, pointer, { detail: pointer === 'mouse' ? i + 1 : 1 });
    expect(acted.join(' ')).toBe(expected);
  });
});

test('a later tap, a tap elsewhere, and a key all act', () => {
  click('first', 'touch');
  click('later', 'touch', { after: 400 });
  click('elsewhere', 'touch', { clientX: 50 });
  click('repeat', 'touch', { clientX: 50 });
  click('key', 'touch', { clientX: 50, detail: 0 });
  expect(acted).toEqual(['first', 'later', 'elsewhere', 'key']);
});
