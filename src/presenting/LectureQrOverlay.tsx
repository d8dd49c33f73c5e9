import { useCallback } from 'react';
import { LECTURE_TEXTS, useTexts } from '../i18n';
import { useLectureState, useToldSlideStep } from './lecture-hooks';
import { CurrentStateQrCode } from './qr/CurrentStateQrCode';
import { QrCode } from './qr/QrCode';
import { readerAddressOf } from './qr/step-address';
import { displayUrl, useLecturerState } from './sync/lecturer-client';

/** A QR code with which the audience can open this step, or off script this instant. In a class they join it, which shows the same. */
export function LectureQrOverlay() {
  const words = useTexts(LECTURE_TEXTS);
  const room = useLecturerState()?.address;
  const step = useToldSlideStep();
  const isForeign = step.voice?.isForeign;
  const { improvised, side } = useLectureState();
  const ofStep = useCallback((most: number) => readerAddressOf(step, most), [step]);
  const title = room === undefined ? words.qrTitle : words.qrRoom;
  return (
    <div className="slide__qr" role="status" aria-label={title}>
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
