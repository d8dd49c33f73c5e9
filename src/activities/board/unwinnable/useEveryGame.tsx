/** Searches every short game for a violation, either with all rules on or with one puzzle's rule turned off. */
import { type ReactNode, useMemo, useState } from 'react';
import type { Puzzle, SearchProgress } from '../../../engine/board';
import { BOARD_TEXTS, type BoardTexts, PUZZLE_TEXTS, useTexts } from '../../../i18n';
import { SentenceText } from '../../../steps/SentenceText';
import { Button, MenuButton, type MenuItem } from '../../../ui';
import { BoardScene } from '../BoardScene';
import { GameReplay } from '../GameReplay';
import { builtInPuzzle } from '../load-puzzle';
import { watchGame } from '../puzzle-state';
import { useBoardTask } from '../useBoardTask';
import { DepthChart } from './DepthChart';

/** Each rule is identified by the ID of the puzzle that turns it off. */
type Rule = keyof BoardTexts['unwinnable']['rules'];

/** These bounds are deep enough for an election followed by Figure 8, and small enough for a phone's memory. */
const EVERY_GAME = { moves: 9, words: 2, reads: 1, positions: 5_000_000 };
/** With a rule off, there's no limit on the number of writes or reads. */
const ONE_PUZZLE = { moves: EVERY_GAME.moves, positions: EVERY_GAME.positions };

const NOT_BEGUN: SearchProgress = { counts: [], covered: 0 };

const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);

export function useEveryGame(unwinnable: Puzzle, proofAddress: string | undefined, onKeepTrying: () => void) {
  const { language } = useTexts();
  const all = useTexts(PUZZLE_TEXTS);
  const { unwinnable: texts, failed } = useTexts(BOARD_TEXTS);
  const [rule, setRule] = useState<Rule | null>(null);
  /** The progress to show while the search with all rules on is stopped. Setting it to null starts that search. */
  const [savedProgress, setSavedProgress] = useState<SearchProgress | null>(NOT_BEGUN);
  const raft = useBoardTask(
    'searchPuzzle',
    savedProgress === null ? { text: unwinnable.lesson.text, bounds: EVERY_GAME } : null,
  );
  const puzzle = useMemo(() => rule && builtInPuzzle(rule, all, language), [rule, all, language]);
  const broken = useBoardTask('searchPuzzle', puzzle && { text: puzzle.lesson.text, bounds: ONE_PUZZLE });
  const found = useMemo(
    () => puzzle && broken.output?.way && watchGame(puzzle, broken.output.way),
    [puzzle, broken.output],
  );
  const reached = savedProgress ?? raft.output ?? raft.progress ?? NOT_BEGUN;
  const isRunning = savedProgress === null && raft.output === undefined && !raft.hasFailed;
  const chart = (progress: SearchProgress) => <DepthChart {...progress} moves={EVERY_GAME.moves} />;
  const running = ({ counts, covered }: SearchProgress) => texts.running(sumOf(counts), covered + 1);
  const rules = (): MenuItem[] =>
    (Object.keys(texts.rules) as Rule[]).map((id) => ({
      type: 'item',
      id,
      label: texts.rules[id],
      checked: id === rule,
      onSelect: () => {
        setSavedProgress(reached);
        setRule(id);
      },
    }));
  const menu = (
    <MenuButton className="button button--plain" label={texts.switchOff} items={rules}>
      {texts.switchOff}
    </MenuButton>
  );

  if (rule !== null && puzzle !== null) {
    const task = <SentenceText sentence={puzzle.task.sentence} target="_blank" />;
    const isNotRaft = puzzle.start.run.config.options.off.length > 0;
    const progress = broken.output ?? broken.progress ?? NOT_BEGUN;
    const scene = found ? (
      <GameReplay key={rule} state={found} isNotRaft={isNotRaft} task={task}>
        {texts.found(found.game.length, sumOf(progress.counts), puzzle.lesson.title ?? '')}
      </GameReplay>
    ) : (
      <BoardScene
        isNotRaft={isNotRaft}
        task={task}
        stage={chart(progress)}
        sentence={broken.hasFailed ? failed : running(progress)}
        isBusy={!broken.hasFailed}
      >
        {null}
      </BoardScene>
    );
    return { scene, others: menu, main: { label: texts.allOn, go: () => setRule(null) } };
  }

  const scope = { ...EVERY_GAME, servers: unwinnable.start.hosts.length, actions: unwinnable.task.allows ?? [] };
  const hasResult = !isRunning && reached.covered > 0;
  const said = hasResult ? texts.safe(reached.covered) : raft.hasFailed ? failed : texts.offer;
  const scene: ReactNode = (
    <BoardScene
      task={texts.allOn}
      stage={chart(reached)}
      sentence={isRunning ? running(reached) : said}
      isBusy={isRunning}
    >
      <p className={hasResult ? 'board__hint' : undefined}>
        {hasResult ? texts.covered(scope, sumOf(reached.counts.slice(0, reached.covered))) : texts.scope(scope)}{' '}
        {hasResult && proofAddress && (
          <a href={proofAddress} target={proofAddress.startsWith('#') ? undefined : '_blank'}>
            {texts.proof}
          </a>
        )}
      </p>
    </BoardScene>
  );
  if (isRunning) return { scene, others: null, main: { label: texts.stop, go: () => setSavedProgress(reached) } };
  const keepTrying = { label: texts.keepTrying, go: onKeepTrying };
  if (reached.covered === EVERY_GAME.moves || raft.hasFailed) return { scene, others: menu, main: keepTrying };
  const others = (
    <>
      <Button variant="plain" onClick={keepTrying.go}>
        {keepTrying.label}
      </Button>
      {hasResult && menu}
    </>
  );
  return { scene, others, main: { label: texts.start, go: () => setSavedProgress(null) } };
}
