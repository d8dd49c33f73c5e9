import { type Ref, useLayoutEffect, useRef, useState } from 'react';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { Bookmark } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { BOOKMARK_TEXTS, useTexts } from '../../i18n';
import { uiCommandById, useAppState, useAppStore, useFrameSelector } from '../../store';
import { openAsLectureOrHandout } from '../../store/address/open-as-lecture';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { Button, Icon, IconButton, onSingleClick, TextField } from '../../ui';
import {
  areBookmarksSorted,
  bookmarkIndexAt,
  moveBookmark,
  removeBookmark,
  sortBookmarks,
  updateBookmark,
} from './bookmark-edits';
import './bookmarks.css';
import type { RunSession } from '../../store/app-state';

const NONE: readonly Bookmark[] = [];
const timeOf = (frame: Frame) => frame.time;

/** Edits, orders and opens the bookmarks of the run. */
export function BookmarksPanel() {
  const store = useAppStore();
  const words = useTexts(BOOKMARK_TEXTS);
  const all = useAppState((state) => state.session.run.bookmarks ?? NONE);
  const undoable = useAppState((state) => state.session.undoable);
  const here = bookmarkIndexAt(all, useFrameSelector(timeOf));
  const instant = all[here]?.at;
  const [open, setOpen] = useState(here);
  const typed = useRef<{ readonly step: string; readonly session: RunSession }>(null);
  const field = useRef<HTMLInputElement>(null);
  const [edits, setEdits] = useState(0);
  const edit = (i: number) => {
    setOpen(i);
    setEdits(edits + 1);
  };
  const count = useRef(all.length);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the order of the bookmarks does not matter here.
  useLayoutEffect(() => {
    // Only a new bookmark takes the focus. Otherwise, the reader's next shortcut would be typed into an old one's name.
    const added = all.findIndex(({ at, name }) => at === store.time() && name === '');
    if (all.length > count.current && added >= 0) edit(added);
    else if (here >= 0) setOpen(here);
    count.current = all.length;
  }, [instant, all.length]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: each request to edit focuses the field.
  useLayoutEffect(() => {
    const take = () => field.current?.focus();
    // If the sheet already has the focus, move it now so that buffered keys reach the field. Otherwise, wait until the
    // sheet takes it.
    if (document.activeElement?.closest('.sheet')) return take();
    const timer = setTimeout(take);
    return () => clearTimeout(timer);
  }, [edits]);
  const set = (next: readonly Bookmark[], step: string | null = null) => {
    // Typing in one field is a single Undo step, unless something else has changed the session in between.
    store.setBookmarks(next, typed.current?.step === step && typed.current.session === store.getState().session);
    typed.current = step === null ? null : { step, session: store.getState().session };
  };
  const add = uiCommandById('bookmark');
  return (
    <div className="panel-stack">
      <p>{words.intro}</p>
      <div className="wrap">
        <Button
          variant={all.length === 0 ? 'primary' : undefined}
          icon={<Icon name="pen" />}
          disabled={all.length >= RUN_LIMITS.bookmarks}
          onClick={() => add.run(uiCommandContextOf(store))}
        >
          {words.add}
        </Button>
        <Button icon={<Icon name="undo" />} disabled={!undoable} onClick={() => store.undo()}>
          {words.undo}
        </Button>
        {all.length === 0 ? null : (
          <>
            <Button
              icon={<Icon name="play" />}
              onClick={() => {
                store.seek(all[0].at);
                uiCommandById('lecture').run(uiCommandContextOf(store));
              }}
            >
              {words.lecture}
            </Button>
            <Button onClick={() => openAsLectureOrHandout('handout', store)}>{words.handout}</Button>
          </>
        )}
        {areBookmarksSorted(all) ? null : <Button onClick={() => set(sortBookmarks(all))}>{words.order}</Button>}
      </div>
      {all.length >= RUN_LIMITS.bookmarks ? <p>{words.full(RUN_LIMITS.bookmarks)}</p> : null}
      {all.length === 0 ? <p>{words.none}</p> : null}
      <ol className="bookmarks" aria-label={words.list}>
        {all.map((bookmark, i) => (
          <li key={`${bookmark.at} ${all.slice(0, i).filter(({ at }) => at === bookmark.at).length}`}>
            <Row
              bookmark={bookmark}
              place={i}
              count={all.length}
              isCurrent={i === here}
              isOpen={i === open}
              onGo={() => {
                store.pause();
                store.playIntoClimax(bookmark.at);
                setOpen(i);
              }}
              onOpen={() => edit(i === open ? -1 : i)}
              onMove={(by) => {
                set(moveBookmark(all, i, by));
                setOpen(open === i ? i + by : open === i + by ? i : open);
              }}
              onRemove={() => {
                set(removeBookmark(all, i));
                setOpen(-1);
              }}
            />
            {i === open ? (
              <Fields
                bookmark={bookmark}
                field={field}
                onChange={(fields) => set(updateBookmark(all, i, fields), `${i} ${Object.keys(fields)}`)}
              />
            ) : null}
          </li>
        ))}
      </ol>
    </div>
  );
}

interface RowProps {
  readonly bookmark: Bookmark;
  /** The bookmark's index in the list. */
  readonly place: number;
  readonly count: number;
  readonly isCurrent: boolean;
  readonly isOpen: boolean;
  readonly onGo: () => void;
  readonly onOpen: () => void;
  readonly onMove: (by: -1 | 1) => void;
  readonly onRemove: () => void;
}

function Row({ bookmark, place, count, isCurrent, isOpen, onGo, onOpen, onMove, onRemove }: RowProps) {
  const words = useTexts(BOOKMARK_TEXTS);
  const name = words.name(bookmark.name, place + 1);
  return (
    <div className="bookmark">
      <button
        type="button"
        className="bookmark__go"
        aria-current={isCurrent ? 'true' : undefined}
        aria-label={words.go(name, bookmark.at)}
        onClick={onGo}
      >
        <span className="bookmark__place">{place + 1}</span>
        <span className="bookmark__name">{name}</span>
        <span className="bookmark__time">{words.instant(bookmark.at)}</span>
      </button>
      <IconButton
        label={words.earlier(name)}
        icon={<Arrow up />}
        variant="plain"
        aria-disabled={place === 0}
        onClick={() => place > 0 && onMove(-1)}
        tip="end"
      />
      <IconButton
        label={words.later(name)}
        icon={<Arrow />}
        variant="plain"
        aria-disabled={place + 1 === count}
        onClick={() => place + 1 < count && onMove(1)}
        tip="end"
      />
      <IconButton
        label={words.edit(name)}
        icon={<Icon name="pen" />}
        aria-expanded={isOpen}
        onClick={onOpen}
        tip="end"
      />
      <IconButton label={words.remove(name)} icon={<Icon name="close" />} onClick={onSingleClick(onRemove)} tip="end" />
    </div>
  );
}

function Arrow({ up = false }: { readonly up?: boolean }) {
  return (
    <span className={up ? 'bookmark__up' : undefined}>
      <Icon name="chevron" />
    </span>
  );
}

interface FieldsProps {
  readonly bookmark: Bookmark;
  readonly field: Ref<HTMLInputElement>;
  readonly onChange: (fields: Partial<Bookmark>) => void;
}

function Fields({ bookmark, field, onChange }: FieldsProps) {
  const words = useTexts(BOOKMARK_TEXTS);
  return (
    <div className="bookmark__fields">
      <label className="field">
        <span className="field__label">{words.nameLabel}</span>
        <input
          ref={field}
          className="input"
          autoComplete="off"
          maxLength={RUN_LIMITS.bookmarkName}
          value={bookmark.name}
          onChange={({ target }) => onChange({ name: target.value })}
        />
      </label>
      <TextField
        label={words.caption}
        hint={words.captionHint}
        rows={3}
        maxLength={RUN_LIMITS.bookmarkCaption}
        value={bookmark.caption}
        onChange={(text) => onChange({ caption: text })}
      />
      <TextField
        label={words.notes}
        hint={words.notesHint}
        rows={3}
        maxLength={RUN_LIMITS.bookmarkNotes}
        value={bookmark.notes}
        onChange={(text) => onChange({ notes: text })}
      />
    </div>
  );
}
