/** Lets authors say where their page will find Raftarium's files, and download those files. */
import { useState } from 'react';
import { EMBED_BUILDER_TEXTS, SHARE_TEXTS, useTexts } from '../../i18n';
import { folderAddressOf } from '../../presenting/share/folder-address';
import { useTypedFolder } from '../../presenting/share/useTypedFolder';
import { toPublicUrl } from '../../store/address/public-url';
import { Button, Icon, TextField } from '../../ui';
import { downloadBlobWithSafeName } from '../../ui/download';

type FilesPlace = ReturnType<typeof useFilesPlace>;

const siteFolder = (): string => new URL('.', window.location.href).href;

/** `base` is the files' URL, with a trailing slash. It defaults to this site. */
export function useFilesPlace() {
  const [typed, type] = useTypedFolder();
  return { typed, base: folderAddressOf(typed) ?? siteFolder(), type };
}

export function FilesPlaceField({ place: { typed, type } }: { readonly place: FilesPlace }) {
  const texts = useTexts(EMBED_BUILDER_TEXTS).files;
  const { wrongFolder } = useTexts(SHARE_TEXTS).page;
  const [download, setDownload] = useState<'making' | 'saved' | 'failed' | null>(null);
  const isOwn = folderAddressOf(typed) !== null;
  const isWrong = !isOwn && typed.trim() !== '';
  const isLocal = !isOwn && toPublicUrl(siteFolder()) === null;
  const save = async () => {
    setDownload('making');
    const { zipEmbedFiles } = await import('./zip-embed-files');
    downloadBlobWithSafeName(await zipEmbedFiles(), 'raftarium', 'zip');
    setDownload('saved');
  };
  return (
    <div className="builder__place wrap">
      <TextField
        label={texts.address}
        inputMode="url"
        spellCheck={false}
        placeholder="https://blog.example/raftarium/"
        value={typed}
        aria-invalid={isWrong}
        onChange={type}
      />
      <Button
        icon={<Icon name="save" />}
        disabled={download === 'making'}
        onClick={() => save().catch(() => setDownload('failed'))}
      >
        {texts.download}
      </Button>
      <p className={isWrong ? 'share__warning' : 'share__hint'} role="status">
        {isWrong ? wrongFolder : isLocal ? texts.local : isOwn ? texts.own : texts.usual} {download && texts[download]}
      </p>
    </div>
  );
}
