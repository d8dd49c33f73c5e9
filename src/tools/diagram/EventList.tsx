import { type KeyboardEvent, useEffect, useMemo, useRef, useState } from 'react';
import { DIAGRAM_TEXTS, formatInstant, formatNumber, useTexts } from '../../i18n';
import type { BlockedLinkPeriod } from '../../picture/diagram/blocked-link-markers';
import { useAppState } from '../../store';
import { useSize } from '../../ui';
import { useNarrator } from '../../views/explain/load-narrator';
import type { SpacetimeDiagramController } from './diagram-controller';
import type { DiagramState } from './diagram-state';
import { diagramEventText } from './diagram-texts';

interface EventListProps {
  readonly driver: SpacetimeDiagramController;
  readonly state: DiagramState;
}

/** The row height in pixels, which has room for a sentence of three lines. */
const ROW = 46;
/** Extra rows rendered above and below the visible part. */
const OVERSCAN_ROWS = 4;
const PAGE = 10;

/**
 * The visible events as a listbox, for keyboards and screen readers. Only rows near the scroll position are in the DOM,
 * however many events there are.
 */
export function EventList({ driver, state }: EventListProps) {
  const texts = useTexts(DIAGRAM_TEXTS);
  const narrator = useNarrator();
  const trace = useAppState(({ session }) => session.trace);
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const [top, setTop] = useState(0);
  const rows = useMemo(() => rowsOf(driver, state), [driver, state]);
  const current = rows.indexOf(driver.row);
  const time = useAppState(({ playback }) => (playback.playing ? -1 : playback.time));
  const followed = current >= 0 ? current : rows.findLastIndex((row) => driver.eventTable.events.at[row] <= time);
  useEffect(() => {
    const { current: list } = box;
    if (list === null || followed < 0) return;
    const y = followed * ROW;
    if (y < list.scrollTop) list.scrollTop = y;
    else if (y + ROW > list.scrollTop + list.clientHeight) list.scrollTop = y + ROW - list.clientHeight;
  }, [followed]);
  const first = Math.max(0, Math.floor(top / ROW) - OVERSCAN_ROWS);
  const count = Math.ceil((size?.height ?? 200) / ROW) + 2 * OVERSCAN_ROWS;
  const choose = (i: number) => {
    const row = rows[Math.max(0, Math.min(rows.length - 1, i))];
    if (row !== undefined) driver.choose(row);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const goals: Record<string, number> = {
      ArrowDown: current + 1,
      ArrowUp: Math.max(0, current - 1),
      PageDown: current + PAGE,
      PageUp: Math.max(0, current - PAGE),
      Home: 0,
      End: rows.length - 1,
    };
    const goal = goals[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (goal !== undefined) choose(goal);
    else if (event.key === 'Enter' && current >= 0) driver.goTo(driver.eventTable.events.at[rows[current]]);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  const barred = state.scene?.barred ?? [];
  const pairs = (type: BlockedLinkPeriod['type']) =>
    uniqueLinks(barred.filter((one) => one.type === type)).map(({ from, to }) => [from, to] as const);
  const note = texts.barred(pairs('cut'), pairs('hold'));
  const shown = Array.from({ length: Math.max(0, Math.min(count, rows.length - first)) }, (_, i) => first + i);
  // `aria-activedescendant` needs the active option in the DOM.
  if (current >= 0 && !shown.includes(current)) shown.push(current);
  return (
    <section className="diagram__events" aria-label={texts.events}>
      <h2>
        {texts.events}
        <small>{formatNumber(rows.length)}</small>
      </h2>
      {note === '' ? null : <p className="diagram__barred">{note}</p>}
      <div
        ref={box}
        className="diagram__list"
        role="listbox"
        tabIndex={0}
        aria-label={texts.events}
        aria-activedescendant={current >= 0 ? `diagram-event-${rows[current]}` : undefined}
        onKeyDown={onKeyDown}
        onScroll={(event) => setTop(event.currentTarget.scrollTop)}
      >
        {rows.length === 0 ? <p className="diagram__hint quiet">{texts.noEvents}</p> : null}
        <div style={{ height: rows.length * ROW }}>
          {shown.map((i) => {
            const row = rows[i];
            const at = driver.eventTable.events.at[row];
            const text = diagramEventText(trace, driver.eventTable.seqOf(row), narrator);
            return (
              // biome-ignore lint/a11y/useKeyWithClickEvents: the listbox handles the keys of its options.
              <div
                key={row}
                id={`diagram-event-${row}`}
                className="diagram__event"
                role="option"
                tabIndex={-1}
                aria-selected={i === current}
                aria-setsize={rows.length}
                aria-posinset={i + 1}
                title={text}
                style={{ top: i * ROW, height: ROW }}
                onClick={() => {
                  // Focus the list, because scrolling may remove the row from the DOM.
                  box.current?.focus({ preventScroll: true });
                  driver.choose(row);
                  driver.goTo(at);
                }}
              >
                <span>{formatInstant(at)}</span> {text}
              </div>
            );
          })}
        </div>
      </div>
    </section>
  );
}

/** Lists each blocked network link once, even if it was blocked several times. */
function uniqueLinks(barred: readonly BlockedLinkPeriod[]): BlockedLinkPeriod[] {
  const isFirst = (one: BlockedLinkPeriod, i: number) =>
    barred.findIndex(({ from, to }) => from === one.from && to === one.to) === i;
  return barred.filter(isFirst).toSorted((a, b) => a.from - b.from || a.to - b.to);
}

/** The rows in view. Routine events, such as heartbeats, are listed only if the diagram shows them. */
function rowsOf(
  { eventTable }: SpacetimeDiagramController,
  { rows: [from, to], showsHeartbeats }: DiagramState,
): readonly number[] {
  const { notable } = eventTable.events;
  const rows: number[] = [];
  for (let row = from; row < to; row++) if (showsHeartbeats || notable[row] === 1) rows.push(row);
  return rows;
}
