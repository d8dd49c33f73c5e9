/**
 * Makes a log diagram editable. Clicking a server or an entry opens a menu, and clicking the empty slot after a log
 * appends an entry.
 */
import './table-editor.css';
import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import { type LogTable, SCENARIO_LIMITS, termsOf } from '../../engine/scenario-text';
import type { PointTarget } from '../../engine/trace/step-subject';
import { clamp } from '../../engine/utils';
import { EDITOR_TEXTS, type EditorTexts, useTexts } from '../../i18n';
import type { StageLayout } from '../../picture/stage/layout/stage-layout';
import type { LogColumns } from '../../picture/table/log-columns';
import { joinMenus, Menu, type MenuItem, menuItem } from '../../ui';
import { termsAround, withEntryAdded, withEntryTerm, withLeader, withLogCut, withRow } from './table-edits';

/** Rows and columns count from 0. The server itself is column -1. */
interface Place {
  readonly row: number;
  readonly column: number;
}

interface TableEditor {
  /** The click targets to draw over a stage that's arranged in rows. */
  readonly overlay: (layout: StageLayout, columns: LogColumns) => ReactNode;
  /** Render this anywhere outside the stage. */
  readonly menu: ReactNode;
}

const ARROWS: Readonly<Record<string, readonly [rows: number, columns: number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

/**
 * @param table null disables editing
 * @param options.servers if false, only the logs can be edited
 * @param options.menuItemsOf returns extra menu items for a server or an entry
 */
export function useTableEditor(
  table: LogTable | null,
  onChange: (table: LogTable) => void,
  {
    servers = true,
    menuItemsOf,
  }: { readonly servers?: boolean; readonly menuItemsOf?: (target: PointTarget) => readonly MenuItem[] } = {},
): TableEditor {
  const words = useTexts(EDITOR_TEXTS).table;
  const [wanted, setWanted] = useState<Place>({ row: 0, column: -1 });
  const [open, setOpen] = useState<(Place & { readonly anchor: DOMRect }) | null>(null);
  const group = useRef<SVGGElement>(null);
  /** Whether the table was last used by keyboard. If so, the active cell takes the focus after a move or an edit. */
  const hasKeys = useRef(false);
  useEffect(() => {
    const { activeElement, body } = document;
    if (hasKeys.current && (activeElement === body || group.current?.contains(activeElement)))
      group.current?.querySelector<SVGElement>('[tabindex="0"]')?.focus({ preventScroll: true });
  });
  if (table === null) return { overlay: () => null, menu: null };
  const { rows, firstIndex } = table;

  const labelOf = ({ row, column }: Place) => {
    const { name, log } = rows[row];
    if (column < 0) return words.server(name);
    return column < log.length ? words.cell(name, firstIndex + column, log[column].term) : words.add(name);
  };
  const press = (place: Place, target: Element) => {
    setWanted(place);
    if (place.column === rows[place.row].log.length) onChange(withEntryAdded(table, place.row));
    else setOpen({ ...place, anchor: target.getBoundingClientRect() });
  };
  const onKey = (event: KeyboardEvent, { row, column }: Place, shown: readonly number[]) => {
    const { key, ctrlKey, metaKey, altKey } = event;
    if (ctrlKey || metaKey || altKey) return;
    if (key in ARROWS) {
      setWanted({ row: row + ARROWS[key][0], column: shown[shown.indexOf(column) + ARROWS[key][1]] ?? column });
    } else if (key === 'Enter' || key === ' ') press({ row, column }, event.currentTarget);
    else if (column >= 0 && (key === 'Delete' || key === 'Backspace')) onChange(withLogCut(table, row, column));
    else if (column >= 0 && /^[1-9]$/.test(key)) {
      const whole = column < rows[row].log.length ? table : withEntryAdded(table, row);
      onChange(withEntryTerm(whole, row, column, Number(key)));
    } else return;
    hasKeys.current = true;
    event.preventDefault();
  };

  const overlay = ({ arrangement, seating, seats, r, logs }: StageLayout, columns: LogColumns) => {
    if (arrangement !== 'rows' || logs === null || seating.length !== rows.length) return null;
    const shownIn = (row: number) => [
      ...(servers ? [-1] : []),
      ...columns.shown
        .map((index) => index - firstIndex)
        .filter((column) => column >= 0 && column <= Math.min(rows[row].log.length, SCENARIO_LIMITS.entries - 1)),
    ];
    const activeRow = clamp(wanted.row, 0, rows.length - 1);
    const activeColumn = shownIn(activeRow).findLast((column) => column <= wanted.column) ?? shownIn(activeRow)[0];
    const target = (row: number, column: number) => {
      const { x, y, log } = seats[row];
      const box =
        column < 0
          ? { x: x - r, y: y - r, width: 2 * r, height: 2 * r, rx: r }
          : {
              x: log.x + columns.left(firstIndex + column),
              y: log.y - logs.cellHeight / 2,
              height: logs.cellHeight,
              width: columns.width(firstIndex + column),
              rx: 5,
            };
      const isSlot = column === rows[row].log.length;
      return (
        // biome-ignore lint/a11y/useSemanticElements: SVG has no button.
        <g
          key={`${row} ${column}`}
          role="button"
          className={isSlot ? 'is-slot' : undefined}
          tabIndex={row === activeRow && column === activeColumn ? 0 : -1}
          aria-label={labelOf({ row, column })}
          aria-haspopup={isSlot ? undefined : 'menu'}
          // A click must not focus the cell, so that the arrow keys and Space keep moving through the steps.
          onMouseDown={(event) => event.preventDefault()}
          onClick={(event) => {
            event.stopPropagation();
            hasKeys.current = false;
            press({ row, column }, event.currentTarget);
          }}
          onKeyDown={(event) => onKey(event, { row, column }, shownIn(row))}
        >
          <rect {...box} />
          {isSlot ? <path d={`M${box.x + box.width / 2 - 6} ${y}h12m-6 -6v12`} /> : null}
        </g>
      );
    };
    return (
      <g ref={group} className="table-editor">
        {rows.flatMap((_, row) => shownIn(row).map((column) => target(row, column)))}
      </g>
    );
  };

  const isThere = open !== null && open.column < (rows[open.row]?.log.length ?? -1);
  const targetAt = ({ row, column }: Place): PointTarget =>
    column < 0 ? { type: 'server', id: row + 1 } : { type: 'entry', server: row + 1, index: firstIndex + column };
  const moves = (isThere && menuItemsOf?.(targetAt(open))) || [];
  const menu = isThere ? (
    <Menu
      titled
      label={labelOf(open)}
      anchor={open.anchor}
      items={joinMenus(moves, (open.column < 0 ? serverItems : cellItems)(table, open, words, onChange))}
      onClose={() => setOpen(null)}
    />
  ) : null;
  return { overlay, menu };
}

type Items = (
  table: LogTable,
  place: Place,
  words: EditorTexts['table'],
  onChange: (table: LogTable) => void,
) => readonly MenuItem[];

const cellItems: Items = (table, { row, column }, words, onChange) => {
  const { log, committed } = table.rows[row];
  const isCommitted = column < committed;
  return [
    menuItem(column === log.length - 1 ? words.remove : words.removeRest, () =>
      onChange(withLogCut(table, row, column)),
    ),
    menuItem(isCommitted ? words.uncommit : words.commit, () =>
      onChange(withRow(table, row, { committed: isCommitted ? column : column + 1 })),
    ),
    { type: 'rule' },
    ...termsAround(log[column].term, 1, table).map((term) =>
      menuItem(words.term(term), () => onChange(withEntryTerm(table, row, column, term)), {
        checked: term === log[column].term,
      }),
    ),
  ];
};

const serverItems: Items = (table, { row }, words, onChange) => {
  const { log, leader, down } = table.rows[row];
  const own = termsOf(table)[row];
  return [
    menuItem(leader ? words.follow : words.lead, () => onChange(withLeader(table, leader ? null : row))),
    menuItem(down ? words.up : words.down, () => onChange(withRow(table, row, { down: !down }))),
    { type: 'rule' },
    ...termsAround(own, log.at(-1)?.term ?? 1, table).map((term) =>
      menuItem(words.term(term), () => onChange(withRow(table, row, { term })), { checked: term === own }),
    ),
  ];
};
