import { act } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import { createRaftRun, defaultRunConfig } from '../../../engine/sim';
import { createTrace } from '../../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { enableReactAct } from '../../../testing/react-act';
import { createStrictRoot } from '../../../testing/strict-root';
import { describeServer, en } from '../../../testing/wording';
import { Stage, type StageProps } from '../Stage';

enableReactAct();

/** S3 started an election 4 ms ago. */
const actions = [{ at: 20_000, action: { type: 'expireTimer', server: 3 } as const }];
const trace = createTrace({ ...createRaftRun(3, defaultRunConfig(5)), actions });
const moment = { trace, time: 24_000, view: { arrangement: 'ring' } } as const;

let unmount = () => {};
afterEach(() => unmount());

function show(props: Partial<StageProps>): HTMLElement {
  unmount();
  const page = document.body.appendChild(document.createElement('div'));
  const root = createStrictRoot(page);
  const texts = loadAllTextsSync('en').stage;
  act(() => root.render(<Stage {...moment} texts={texts} size={{ width: 800, height: 540 }} {...props} />));
  unmount = () => {
    act(() => root.unmount());
    page.remove();
    unmount = () => {};
  };
  return page;
}

const click = (element: Element | null) =>
  act(() => element?.dispatchEvent(new MouseEvent('click', { bubbles: true })));

test('servers are buttons whose names include role and term', () => {
  const servers = [...show({ onSelect: vi.fn() }).querySelectorAll('[data-server] .hit[role="button"][tabindex="0"]')];
  expect(servers.map((server) => server.getAttribute('aria-label'))).toEqual([
    describeServer(1, 'follower', 0),
    describeServer(2, 'follower', 0),
    `${describeServer(3, 'candidate', 1)}, ${en.stage.votes([{ granted: 1, all: 5 }])}`,
    describeServer(4, 'follower', 0),
    describeServer(5, 'follower', 0),
  ]);
});

test('a click selects, a second one opens the menu, and a click on the empty stage deselects', () => {
  const [onSelect, onMenu] = [vi.fn(), vi.fn()];
  const page = show({ onSelect, onMenu });
  click(page.querySelector('[data-server="2"] .hit'));
  expect(onSelect).toHaveBeenLastCalledWith({ type: 'server', id: 2 });
  expect(onMenu).not.toHaveBeenCalled();
  click(page.querySelector('.stage-svg'));
  expect(onSelect).toHaveBeenLastCalledWith(null);
  click(show({ onSelect, onMenu, selection: { type: 'server', id: 2 } }).querySelector('[data-server="2"] .hit'));
  expect(onMenu).toHaveBeenCalledWith({ type: 'server', id: 2 }, expect.anything());
});

test('Enter selects the focused server', () => {
  const onSelect = vi.fn();
  const server = show({ onSelect }).querySelector('[data-server="4"] .hit');
  act(() => server?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true })));
  expect(onSelect).toHaveBeenCalledWith({ type: 'server', id: 4 });
});

test('the keyboard reaches messages only while paused', () => {
  const reachable = (page: HTMLElement) =>
    [...page.querySelectorAll('[data-message] [tabindex="0"]')].map((hit) => hit.getAttribute('aria-label'));
  expect(reachable(show({ onSelect: vi.fn() })).join()).toMatch(/RequestVote from S3 to S1/);
  expect(reachable(show({ onSelect: vi.fn(), animation: { from: moment, lead: 1, settle: 0 } }))).toEqual([]);
});
