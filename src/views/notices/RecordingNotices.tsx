/** Notices about recordings and logs. Their texts are long, so they load only when one is shown. */
import { RECORDING_TEXTS, useTexts } from '../../i18n';
import { type Notice, useAppStore } from '../../store';
import { navigate } from '../../store/address/url-writer';
import { Button } from '../../ui';
import { ProgressCard } from './ProgressCard';

export type RecordingNotice = Extract<Notice, { type: 'notRecorded' | 'noLog' | 'recordingEnds' }>;

export const isAboutRecording = (notice: Notice): notice is RecordingNotice =>
  notice.type === 'notRecorded' || notice.type === 'noLog' || notice.type === 'recordingEnds';

export function RecordingNoticeText({ notice }: { readonly notice: RecordingNotice }) {
  const store = useAppStore();
  const words = useTexts(RECORDING_TEXTS);
  if (notice.type === 'recordingEnds') return <p>{words.ends}</p>;
  if (notice.type === 'notRecorded') return <p>{words.notOpened(notice.name, notice.problem)}</p>;
  const protocol = notice.what.type === 'program' ? notice.what.program.protocol : null;
  const open = (name: string) => {
    store.dismissNotice();
    navigate(`#protocol=${name.toLowerCase()}`);
  };
  return (
    <>
      <p>{words.noLog(notice.name, notice.what)}</p>
      {protocol && <Button onClick={() => open(protocol)}>{words.protocol(protocol)}</Button>}
    </>
  );
}

/** The progress of reading a recording. */
export function ReadingCard({ name, share }: { readonly name: string | null; readonly share: number }) {
  const store = useAppStore();
  const label = useTexts(RECORDING_TEXTS).reading(name);
  return <ProgressCard label={label} share={share} onCancel={() => store.setReading(null)} />;
}
