import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react';
import { createLazyCache, LANGUAGES, useLocalizedResource, useTexts } from '../../../i18n';
import { SEARCH_TEXTS } from '../../../i18n/search-text-loader';
import { type UiCommandContext, type UiCommandId, uiCommandById, uiCommandLabel, useAppStore } from '../../../store';
import { navigate } from '../../../store/address/url-writer';
import { uiCommandContextOf } from '../../../store/commands/command-hooks';
import type { PageId } from '../../../store/route';
import { Dialog, Icon, IconButton } from '../../../ui';
import { useEventListener } from '../../../ui/useEventListener';
import { useSandboxContext } from '../../../views/useSandboxContext';
import { loadSearchDocuments, type SearchDocument } from './search-documents';
import { createSearchIndex, excerptOf, type SearchIndex } from './search-index';

export interface SearchDialogProps {
  readonly page: PageId;
  readonly onClose: () => void;
  /** Called instead of `onClose` when the reader picks a result or navigates away. */
  readonly onLeave: () => void;
}

/** The questions that are offered before anything is typed, except in the sandbox. */
const OFTEN_ASKED = [
  'two-leaders',
  'figure-8',
  'no-op',
  'read-from-leader',
  'odd-number',
  'volatile-commit-index',
  'etcd-slow-disk',
  'quorum-lost',
];

const MAX_RESULTS = 40;

interface Library {
  readonly documents: readonly SearchDocument[];
  readonly index: SearchIndex;
}

const LIBRARY = createLazyCache(async (language): Promise<Library> => {
  const all = await Promise.all(LANGUAGES.map(loadSearchDocuments));
  const documents = all[LANGUAGES.indexOf(language)];
  return { documents, index: await createSearchIndex(documents, all.flat()) };
});

/** Searches the site's content and commands as you type. */
export function SearchDialog({ page, onClose, onLeave }: SearchDialogProps) {
  const texts = useTexts(SEARCH_TEXTS);
  const { app } = useTexts();
  const own = useAppStore();
  const sandbox = useSandboxContext();
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  const [query, setQuery] = useState('');
  const [at, setAt] = useState(0);
  /** Whether Enter was pressed before the search data finished loading. */
  const [isEntered, setEntered] = useState(false);
  const { data: library, failed } = useLocalizedResource(LIBRARY);
  const isSandbox = page === 'play';
  const found = library === undefined ? [] : resultsOf(library, query, isSandbox);
  const isEnabled = ({ kind, id }: SearchDocument) =>
    kind !== 'command' || !isSandbox || uiCommandById(id as UiCommandId).enabled(uiCommandContextOf(own));
  const choose = (index: number) => {
    const chosen = found[index];
    if (chosen === undefined || !isEnabled(chosen)) return;
    onLeave();
    if (chosen.address !== null) {
      navigate(chosen.address);
      return;
    }
    const store = isSandbox ? own : sandbox();
    if (!isSandbox) navigate('#play');
    uiCommandById(chosen.id as UiCommandId).run(uiCommandContextOf(store));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    // Safari ends IME composition before the confirming keydown, which can then only be recognized by keyCode 229.
    if (event.nativeEvent.isComposing || event.keyCode === 229) return;
    if (event.key === 'ArrowDown') setAt(Math.min(found.length - 1, at + 1));
    else if (event.key === 'ArrowUp') setAt(Math.max(0, at - 1));
    else if (event.key === 'Enter') library === undefined ? setEntered(true) : choose(at);
    else return;
    event.preventDefault();
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: only when the texts arrive.
  useEffect(() => {
    if (library !== undefined && isEntered) choose(at);
  }, [library]);
  // Closes on any navigation, including links and the browser's buttons.
  useEventListener('window', 'hashchange', onLeave);
  useEffect(() => {
    list.current?.children[at]?.scrollIntoView({ block: 'nearest' });
  }, [at]);
  return (
    <Dialog title={texts.title} closeLabel={app.close} onClose={onClose} shape="top" quiet>
      <div className="search column">
        <div className="row">
          <input
            className="input"
            role="combobox"
            aria-expanded="true"
            aria-controls={id}
            aria-activedescendant={found.length === 0 ? undefined : `${id}-${at}`}
            aria-label={texts.field}
            placeholder={texts.placeholder}
            enterKeyHint="go"
            autoComplete="off"
            spellCheck={false}
            value={query}
            onChange={(event) => {
              setQuery(event.target.value);
              setAt(0);
            }}
            onKeyDown={onKeyDown}
          />
          <IconButton label={app.close} tip="end" icon={<Icon name="close" />} onClick={onClose} />
        </div>
        <div ref={list} id={id} className="search__list" role="listbox" aria-label={texts.title}>
          {found.map((document, i) => (
            // biome-ignore lint/a11y/useFocusableInteractive: in a combobox the focus stays in the field.
            // biome-ignore lint/a11y/useKeyWithClickEvents: the field handles the keys.
            <div
              key={`${document.kind}:${document.id}`}
              id={`${id}-${i}`}
              className="search__item"
              role="option"
              aria-selected={i === at}
              aria-disabled={!isEnabled(document)}
              onPointerMove={() => setAt(i)}
              onClick={() => choose(i)}
            >
              <Result
                document={{ ...document, text: excerptOf(document, query) }}
                context={isSandbox ? uiCommandContextOf(own) : null}
                kind={texts.kinds[document.kind]}
              />
            </div>
          ))}
        </div>
        <p className="search__foot apart quiet">
          <span role="status">
            {failed
              ? app.missing.text
              : library === undefined
                ? app.missing.loading
                : found.length === 0
                  ? texts.none
                  : texts.results(found.length)}
          </span>
          <a href="#questions">
            {texts.all}
            <Icon name="next" />
          </a>
        </p>
      </div>
    </Dialog>
  );
}

interface ResultProps {
  readonly document: SearchDocument;
  /** The label for the document's kind. */
  readonly kind: string;
  /** Used to label a command with what it would do now. Null outside the sandbox. */
  readonly context: UiCommandContext | null;
}

/** A result includes enough of its text that an answer can be read right in the list. */
function Result({ document: { id, kind: type, title, text }, kind, context }: ResultProps) {
  const texts = useTexts();
  const command = type === 'command' ? uiCommandById(id as UiCommandId) : null;
  return (
    <>
      <span className="search__title">
        {command === null ? title : uiCommandLabel(command, texts.actions, context)}
      </span>
      {command?.keys[0] === undefined ? null : (
        <kbd translate="no" className="key">
          {texts.keyName(command.keys[0])}
        </kbd>
      )}
      <span className="search__kind quiet">{kind}</span>
      {text === '' || command !== null ? null : <span className={`search__text search__text--${type}`}>{text}</span>}
    </>
  );
}

/** The search results. An empty query lists all commands in the sandbox, and common questions on other pages. */
function resultsOf({ documents, index }: Library, query: string, isSandbox: boolean): readonly SearchDocument[] {
  if (query.trim() !== '') {
    const found = index.find(query, isSandbox);
    return (isSandbox ? found : found.filter(isForAll)).slice(0, MAX_RESULTS);
  }
  if (isSandbox) return documents.filter(({ kind }) => kind === 'command');
  return OFTEN_ASKED.flatMap((wanted) => documents.find(({ kind, id }) => kind === 'question' && id === wanted) ?? []);
}

/** Whether a result is offered on every page. The playback, server, and message commands are sandbox-only. */
const isForAll = ({ kind, id }: SearchDocument): boolean =>
  kind !== 'command' || ['view', 'run', 'client', 'network'].includes(uiCommandById(id as UiCommandId).group);
