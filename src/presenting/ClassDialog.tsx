import { TEACH_PAGE_TEXTS, useTexts } from '../i18n';
import { Button, Dialog, Icon } from '../ui';
import { downloadBlob } from '../ui/download';
import { PrivateLink } from '../views/PrivateLink';
import { useLecturerState } from './sync/lecturer-client';

interface ClassDialogProps {
  readonly title: string;
  /** The file to pass to `raftarium class`. */
  readonly file: { readonly text: string; readonly ending: 'raft' | 'lecture.json' };
  /** The URL hash that presents the same content as a lecture. */
  readonly address: string;
  readonly onClose: () => void;
}

/** Explains how to run a class, in which students answer a lecture's questions on their phones. */
export function ClassDialog({ title, file, address, onClose }: ClassDialogProps) {
  const { classroom, present } = useTexts(TEACH_PAGE_TEXTS);
  const isRunning = useLecturerState()?.outage === null;
  const name = `${
    title
      .match(/[\p{L}\p{N}]+/gu)
      ?.join('-')
      .slice(0, 40) ?? 'my'
  }.${file.ending}`;
  return (
    <Dialog title={classroom.title} closeLabel={useTexts().app.close} onClose={onClose}>
      <div className="sections">
        <p>{isRunning ? classroom.running : classroom.about}</p>
        {!isRunning && (
          <>
            <div>
              <Button
                variant="primary"
                icon={<Icon name="save" />}
                onClick={() => downloadBlob(new Blob([file.text]), name)}
              >
                {classroom.save}
              </Button>
            </div>
            <p>{classroom.run}</p>
            <pre translate="no" style={{ whiteSpace: 'pre-wrap' }}>{`npm install\nnpx raftarium class ${name}`}</pre>
            <p className="quiet">{classroom.hands}</p>
          </>
        )}
        <div>
          <PrivateLink className={isRunning ? 'button button--primary' : 'button'} href={address}>
            {present}
          </PrivateLink>
        </div>
      </div>
    </Dialog>
  );
}
