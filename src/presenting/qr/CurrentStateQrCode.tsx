import './qr.css';
import { type FormEvent, useId, useMemo, useState } from 'react';
import { encodeAnyRun } from '../../engine/protocols/run-link';
import { forAudience } from '../../engine/share/for-audience';
import { formatLinkTime } from '../../engine/share/link-time-format';
import { type AnyRun, type Microseconds, withBookmarks } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { LECTURE_TEXTS, useTexts } from '../../i18n';
import { useAppState, useFrameSelector } from '../../store';
import { publicPageUrl, setPublicPageUrl, toPublicUrl } from '../../store/address/public-url';
import { Button } from '../../ui';
import { useEventListener } from '../../ui/useEventListener';
import { useLecturerState } from '../sync/lecturer-client';
import { MAX_QR_LENGTH, QrCode } from './QrCode';

const timeOf = (frame: Frame) => frame.time;

/** Longer URLs are truncated in the text below the code, because nobody would type them. */
const LETTERS_MOST = 160;

interface CurrentStateQrCodeProps {
  readonly tooLong: string;
  /**
   * Returns the URL hash to encode, with at most `most` characters. If this is absent or returns null, the code links
   * to the run on the stage.
   */
  readonly address?: (most: number) => string | null;
}

/** A QR code that links to the current state, with its URL as text. It's hidden during playback. */
export function CurrentStateQrCode({ tooLong, address }: CurrentStateQrCodeProps) {
  const run = useAppState((state) => state.session.run);
  const playing = useAppState((state) => state.playback.playing);
  const time = useFrameSelector(timeOf);
  const [known, setPage] = useState(() => publicPageUrl());
  // During a class, use the class server's URL, which the phones in the room can reach.
  const room = useLecturerState()?.address;
  const page = (room === undefined ? null : toPublicUrl(new URL('.', room).href)) ?? known;
  // The presenter may have entered the public URL in the other window.
  useEventListener('window', 'storage', () => setPage(publicPageUrl()));
  const own = useMemo(() => address?.(MAX_QR_LENGTH - (page?.length ?? 0)) ?? null, [address, page]);
  if (page === null) return <PublicUrlPrompt onKnown={() => setPage(publicPageUrl())} />;
  if (playing) return <div className="qr-place" />;
  const link = own === null ? linkOfInstant(page, run, time) : `${page}${own}`;
  return (
    <div className="qr-place">
      <QrCode text={link} tooLong={tooLong} />
      <p className="qr-letters">{link.length > LETTERS_MOST ? `${link.slice(0, LETTERS_MOST)}…` : link}</p>
    </div>
  );
}

/** Asks for the site's public URL when the page is opened from a file or from localhost. */
export function PublicUrlPrompt({ onKnown }: { readonly onKnown: () => void }) {
  const words = useTexts(LECTURE_TEXTS);
  const id = useId();
  const [typed, setTyped] = useState('');
  const [isWrong, setWrong] = useState(false);
  const onSubmit = (event: FormEvent) => {
    event.preventDefault();
    const isPublic = setPublicPageUrl(typed);
    setWrong(!isPublic);
    if (isPublic) onKnown();
  };
  return (
    <form className="qr-ask stack" onSubmit={onSubmit}>
      <label htmlFor={id}>{words.qrAsk}</label>
      <input
        id={id}
        className="input"
        inputMode="url"
        autoComplete="url"
        placeholder="raftarium.example.org"
        value={typed}
        aria-invalid={isWrong}
        aria-describedby={`${id}-wrong`}
        onChange={(event) => setTyped(event.target.value)}
      />
      <p id={`${id}-wrong`} role="status">
        {isWrong ? words.qrWrong : ''}
      </p>
      <Button type="submit" variant="primary">
        {words.qrUse}
      </Button>
    </form>
  );
}

/** If the link is too long for a QR code, it leaves out the run's scenario text, which playback does not need. */
function linkOfInstant(page: string, run: AnyRun, time: Microseconds): string {
  const linkOf = (given: AnyRun) => `${page}#run=${encodeAnyRun(given)}&t=${formatLinkTime(time)}`;
  const bare = forAudience(withBookmarks(run, []));
  const link = linkOf(bare);
  return link.length <= MAX_QR_LENGTH ? link : linkOf({ ...bare, text: undefined });
}
