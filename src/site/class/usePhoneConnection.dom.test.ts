import { act, createElement } from 'react';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { PhoneDisplayState } from '../../presenting/sync/class-messages';
import { enableReactAct } from '../../testing/react-act';
import { createStrictRoot } from '../../testing/strict-root';
import { type PhoneConnection, usePhoneConnection } from './usePhoneConnection';

enableReactAct();

/** Each of these answers a poll that's waiting for the class's state to change. */
const polls: ((response: unknown) => void)[] = [];
let version = 0;

/** The HTTP status with which the server answers a vote; 0 means that the network is down, and -1 that it hangs. */
let status = 204;
let arrived: { phone: string; ballot: unknown }[] = [];

beforeEach(() => {
  [status, arrived] = [204, []];
  polls.length = 0;
  localStorage.clear();
  vi.useFakeTimers();
  vi.stubGlobal(
    'fetch',
    async (_: string, { body, signal }: { readonly body?: string; readonly signal: AbortSignal }) => {
      if (body === undefined) return new Promise((answer) => polls.push(answer));
      if (status === -1) return new Promise((_, reject) => signal.addEventListener('abort', reject));
      if (status === 0) throw new TypeError('no network');
      if (status === 204) arrived.push(JSON.parse(body));
      return { ok: status === 204, status };
    },
  );
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

const question = { id: 'healing.2', parts: [3], round: 1, isOpen: true, isShown: false };
const steer = (steering: PhoneDisplayState) =>
  act(async () => {
    // A phone pauses between two polls.
    if (polls.length === 0) await vi.advanceTimersByTimeAsync(200);
    const state = { version: String(++version), message: steering };
    for (const answer of polls.splice(0)) answer({ ok: true, json: async () => state });
    await vi.advanceTimersByTimeAsync(0);
  });
const wait = (milliseconds: number) => act(() => vi.advanceTimersByTimeAsync(milliseconds));

async function openTab(code = 'room') {
  const root = createStrictRoot(document.createElement('div'));
  const tab = { phone: null as unknown as PhoneConnection, close: () => act(async () => root.unmount()) };
  const Probe = () => {
    tab.phone = usePhoneConnection(code);
    return null;
  };
  await act(async () => root.render(createElement(Probe)));
  onTestFinished(tab.close);
  await steer({ question, look: null });
  return tab;
}

test.each([0, 404, 409, 502, 503])(
  'an answer that meets status %i is sent again, also after a reload',
  async (code) => {
    status = code;
    const before = await openTab();
    await act(async () => before.phone.answer([[2]]));
    await wait(60_000);
    expect(before.phone).toMatchObject({ given: [[2]], isDelivered: false });
    await before.close();
    const after = await openTab();
    status = 204;
    await wait(5000);
    expect(after.phone).toMatchObject({ given: [[2]], isDelivered: true });
    expect(arrived).toMatchObject([{ ballot: [[2]], round: 'healing.2 1' }]);
  },
);

test('an answer whose request hangs is sent again', async () => {
  // Fake timers don't reach the platform's own timer.
  const timeout = vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => {
    const request = new AbortController();
    setTimeout(() => request.abort(), ms);
    return request.signal;
  });
  onTestFinished(() => timeout.mockRestore());
  status = -1;
  const tab = await openTab();
  await act(async () => tab.phone.answer([[2]]));
  status = 204;
  await wait(10_000);
  expect([arrived.length, tab.phone.isDelivered]).toEqual([1, true]);
});

test('an answer from an earlier sitting is not taken for the answer in this one', async () => {
  const tab = await openTab();
  await act(async () => tab.phone.answer([[2]]));
  await steer({ question: { ...question, round: 2 }, look: null });
  expect(tab.phone).toMatchObject({ given: null, isSetAside: false });
  await steer({ question: { ...question, sitting: 2 }, look: null });
  expect(tab.phone).toMatchObject({ given: null, isSetAside: true });
  await act(async () => tab.phone.answer([[2]]));
  expect(tab.phone.isSetAside).toBe(false);
});

test('an answer is not sent once the vote is over, and is not called delivered', async () => {
  status = 0;
  const tab = await openTab();
  await act(async () => tab.phone.answer([[0]]));
  await steer({ question: { ...question, isOpen: false }, look: null });
  status = 204;
  await wait(5000);
  expect([arrived, tab.phone.isDelivered]).toEqual([[], false]);
});

test('two tabs vote under one name, and another class gets another', async () => {
  for (const tab of [await openTab(), await openTab()]) await act(async () => tab.phone.answer([[1]]));
  const elsewhere = await openTab('other');
  expect(elsewhere.phone.given).toBeNull();
  await act(async () => elsewhere.phone.answer([[1]]));
  expect(arrived.map(({ phone }) => phone === arrived[0].phone)).toEqual([true, true, false]);
});
