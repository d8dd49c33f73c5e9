import './challenges.css';
import type { AnswerChoice } from '../../content/challenges';
import { termColorClassName } from '../../picture/primitives/canvas-styles';
import type { ChallengeTextFormatter } from './challenge-text-formatter';

interface AnswerChoiceContentProps {
  readonly choice: AnswerChoice;
  readonly wording: ChallengeTextFormatter;
  /** Maps a command to the word that the picture shows for it. Omitted if the picture shows commands. */
  readonly wordOf?: ((command: string) => string) | undefined;
}

/** What a choice shows: a log as cells, an entry as its index, everything else as text. */
export function AnswerChoiceContent({ choice, wording, wordOf }: AnswerChoiceContentProps) {
  if (choice.type === 'entry') return choice.index;
  if (choice.type !== 'log') return wording.choice(choice);
  const words = wordOf && choice.commands?.map((one) => one && wordOf(one));
  return (
    <span className="choice__log">
      <span className="unseen">{words?.filter(Boolean).join(', ') ?? wording.choice(choice)}</span>
      {choice.terms.map((term, i) =>
        words?.[i] === null ? null : (
          // biome-ignore lint/suspicious/noArrayIndexKey: the index identifies the entry.
          <span key={i} className={`choice__cell ${term === 0 ? 'is-hole' : termColorClassName(term)}`} aria-hidden>
            {words?.[i] ?? (term || '')}
          </span>
        ),
      )}
    </span>
  );
}
