import { useLayoutEffect, useRef, useState } from 'react';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import type { Bookmark } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { BOOKMARK_TEXTS, useTexts } from '../../i18n';
import { uiCommandById, useAppState, useAppStore, useFrameSelector } from '../../store';
import { openAsLectureOrHandout } from '../../store/address/open-as-lecture';
import { uiCommandContextOf } from '../../store/commands/command-hooks';
import { Button, Icon, IconButton, onSingleClick } from '../../ui';
import { LimitedTextField } from '../../views/LimitedTextField';
import {
  areBookmarksSorted,
  bookmarkIndexAt,
  moveBookmark,
  removeBookmark,
  sortBookmarks,
  titleOfBookmark,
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
  const isRefused = useAppState((state) => state.view.notice?.type === 'runFull');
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

  const row = (bookmark: Bookmark, i: number) => {
    const name = words.name(titleOfBookmark(bookmark), i + 1);
    const go = () => {
      store.playIntoClimax(bookmark.at);
      setOpen(i);
    };
    const mover = (by: -1 | 1) => ({
      'aria-disabled': all[i + by] === undefined,
      onClick: () => {
        if (all[i + by] === undefined) return;
        set(moveBookmark(all, i, by));
        setOpen(open === i ? i + by : open === i + by ? i : open);
      },
    });
    const remove = onSingleClick(() => {
      set(removeBookmark(all, i));
      setOpen(-1);
    });
    return (
      <div className="bookmark">
        <button
          type="button"
          className="bookmark__go"
          aria-current={i === here ? 'true' : undefined}
          aria-label={words.go(name, bookmark.at)}
          onClick={go}
        >
          <span className="bookmark__place">{i + 1}</span>
          <span className="bookmark__name">{name}</span>
          <span className="bookmark__time">{words.instant(bookmark.at)}</span>
        </button>
        <IconButton label={words.earlier(name)} icon={<Arrow up />} tip="end" {...mover(-1)} />
        <IconButton label={words.later(name)} icon={<Arrow />} tip="end" {...mover(1)} />
        <IconButton
          label={words.edit(name)}
          icon={<Icon name="pen" />}
          aria-expanded={i === open}
          onClick={() => edit(i === open ? -1 : i)}
          tip="end"
        />
        <IconButton label={words.remove(name)} icon={<Icon name="close" />} onClick={remove} tip="end" />
      </div>
    );
  };

  const fields = (bookmark: Bookmark, i: number) => {
    const text = (name: 'name' | 'caption' | 'notes', maxLength: number) => ({
      maxLength,
      value: bookmark[name],
      onChange: (value: string) => set(updateBookmark(all, i, { [name]: value }), `${i} ${name}`),
    });
    return (
      <div className="bookmark__fields">
        <LimitedTextField label={words.nameLabel} ref={field} {...text('name', RUN_LIMITS.bookmarkName)} />
        <LimitedTextField
          label={words.caption}
          hint={words.captionHint}
          rows={3}
          {...text('caption', RUN_LIMITS.bookmarkCaption)}
        />
        <LimitedTextField
          label={words.notes}
          hint={words.notesHint}
          rows={3}
          {...text('notes', RUN_LIMITS.bookmarkNotes)}
        />
        <p className="field__fault">{isRefused && words.tooLarge}</p>
      </div>
    );
  };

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
            {row(bookmark, i)}
            {i === open && fields(bookmark, i)}
          </li>
        ))}
      </ol>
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
