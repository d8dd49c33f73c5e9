import { useCallback } from 'react';
import { LECTURE_TEXTS, useTexts } from '../i18n';
import { useLectureState, useNarratedSlideStep } from './lecture-hooks';
import { CurrentStateQrCode } from './qr/CurrentStateQrCode';
import { QrCode } from './qr/QrCode';
import { readerAddressOf } from './qr/step-address';
import { displayUrl, useLecturerState } from './sync/lecturer-client';

/**
 * A QR code that opens this step or, if the instructor has changed the run or moved the play head off the step, the
 * current state. During a class, it joins the class instead.
 */
export function LectureQrOverlay() {
  const words = useTexts(LECTURE_TEXTS);
  const room = useLecturerState()?.address;
  const step = useNarratedSlideStep();
  const isForeign = step.voice?.isForeign;
  const { improvised, side } = useLectureState();
  const ofStep = useCallback((most: number) => readerAddressOf(step, most), [step]);
  const title = room === undefined ? words.qrTitle : words.qrRoom;
  return (
    <div className="slide__qr stack" role="status" aria-label={title}>
      {room === undefined ? (
        <CurrentStateQrCode tooLong={words.qrTooLong} address={improvised || side !== 0 ? undefined : ofStep} />
      ) : (
        <div className="qr-place">
          <QrCode text={room} tooLong="" />
          <p className="slide__room">{displayUrl(room)}</p>
        </div>
      )}
      {isForeign ? null : <p>{title}</p>}
    </div>
  );
}
