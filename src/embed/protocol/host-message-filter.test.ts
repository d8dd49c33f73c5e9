import { expect, test, vi } from 'vitest';
import { filterHostMessages } from './host-message-filter';
import { openHostMessageQueue } from './host-message-queue';

const deck = { name: 'deck' };

function hosted() {
  const target = new EventTarget();
  vi.stubGlobal('window', target);
  const heard: Event[] = [];
  const inbox = openHostMessageQueue();
  return {
    inbox,
    heard,
    listen: () => inbox.open((event) => heard.push(event)),
    send: (data: string) =>
      target.dispatchEvent(Object.assign(new Event('message'), { data, source: deck, origin: '' })),
  };
}

test('a deck that starts its slide too early is heard once, from the window that sent it', () => {
  const { inbox, heard, listen, send } = hosted();
  const filter = filterHostMessages(inbox, false);
  listen();
  send('slide:stop');
  send('slide:start');
  expect(heard).toEqual([]);
  filter.open(true);
  expect(heard).toHaveLength(1);
  expect(heard[0]).toMatchObject({ data: 'slide:start', source: deck });
  // The deck repeats the message when its speaker window opens.
  send('slide:start');
  expect(heard).toHaveLength(1);
  send('slide:stop');
  expect(heard).toHaveLength(2);
  filter.end();
  vi.unstubAllGlobals();
});
