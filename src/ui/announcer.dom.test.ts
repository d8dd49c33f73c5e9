import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { recordSpeech } from '../testing/heard';
import { ANNOUNCE_INTERVAL_MS, announceChangesRef, announceRef } from './announcer';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Each caption gets a shadow root, and so an announcer that no other test has used. */
function showCaption(html: string, ref = announceRef) {
  const host = document.body.appendChild(document.createElement('div'));
  const caption = host.attachShadow({ mode: 'open' }).appendChild(document.createElement('div'));
  caption.innerHTML = html;
  const stop = ref(caption);
  onTestFinished(() => host.remove());
  return { caption, stop, heard: recordSpeech() };
}

const pass = (milliseconds = ANNOUNCE_INTERVAL_MS) => vi.advanceTimersByTimeAsync(milliseconds);

test('a caption is spoken with its terms and without its buttons', async () => {
  const { heard } = showCaption(
    `<h2>Agreement</h2><p>This is <strong><span role="button">consensus</span></strong>.<button>Why?</button></p>
     <p hidden>Hidden.</p><p role="status">Saved.</p>`,
  );
  await pass();
  expect(heard).toEqual(['Agreement. This is consensus.']);
});

test('only the newest sentence is spoken once the interval has passed', async () => {
  const { caption, heard } = showCaption('One.');
  await pass(300);
  for (const text of ['Two.', 'Three.', 'Four.']) {
    caption.textContent = text;
    await pass(400);
  }
  expect(heard).toEqual(['One.']);
  await pass();
  expect(heard).toEqual(['One.', 'Four.']);
});

test('a paragraph that stays or is rendered again is spoken once', async () => {
  const { caption, heard } = showCaption('<p>Who wins?</p>');
  for (const html of ['<p><b>Who</b> wins?</p>', '<p>Who wins?</p><p>S2 does.</p>', '<p>Who wins?</p>']) {
    await pass();
    caption.innerHTML = html;
  }
  await pass();
  expect(heard).toEqual(['Who wins?', 'S2 does.']);
});

test('an unspoken caption is spoken once it’s released', async () => {
  const { caption, heard } = showCaption('<p data-unspoken>Who wins?</p>');
  await pass();
  expect(heard).toEqual([]);
  caption.firstElementChild?.removeAttribute('data-unspoken');
  await pass();
  expect(heard).toEqual(['Who wins?']);
});

test('a verdict is spoken before the reason above it', async () => {
  const { caption, heard } = showCaption('S2’s log is behind.');
  const aside = caption.parentNode!.appendChild(document.createElement('div'));
  aside.innerHTML = '<div data-lines><b data-verdict>Not quite.</b><span>S3 wins.</span></div>';
  announceRef(aside);
  await pass();
  expect(heard).toEqual(['Not quite. S3 wins. S2’s log is behind.']);
});

test('a caption that is gone before its turn is not spoken', async () => {
  const { caption, stop, heard } = showCaption('One.');
  await pass(300);
  caption.textContent = 'Two.';
  await pass(300);
  stop?.();
  await pass();
  expect(heard).toEqual(['One.']);
});

test.each(['One.', '<p aria-busy="true"></p>'])('a figure that opens with %s waits for a change', async (first) => {
  const { caption, heard } = showCaption(first, announceChangesRef);
  for (const text of ['One.', 'Two.']) {
    await pass();
    caption.textContent = text;
  }
  await pass();
  expect(heard).toEqual(['Two.']);
});
