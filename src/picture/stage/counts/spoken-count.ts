/** Puts a tally into sentences. The labels around its strip make no sense when they're read one after another. */
import { grantedVotersIn } from '../../../engine/trace/decision-evidence';
import { textMark } from '../../marks/label';
import type { Mark } from '../../marks/mark-types';
import type { StageScene } from '../scene/stage-scene';
import type { Count } from './strip-marks';

export function spokenCountMark({ texts, kit }: StageScene, count: Count): Mark {
  const { counts, join } = texts.verdicts.spoken;
  const { rows, supposed = [], half, share, caveat = '' } = count;
  const sentences = rows.flatMap((row, i) => {
    const agreed = grantedVotersIn(row).filter((id) => !supposed.includes(id));
    const refused = row.voters.filter((_, k) => row.votes[k] === 'refused');
    const judge = kit.hasRoles ? counts.majority : counts.share;
    return [
      rows.length > 1 || half !== undefined ? counts.half((half ?? i) === 1) : '',
      count.says(agreed),
      share === undefined ? judge(agreed.length, row.voters.length, row.majority) : '',
      refused.length > 0 ? counts.refused(refused) : '',
      supposed.length > 0 ? counts.supposed(supposed.toSorted()) : '',
    ];
  });
  const words = { key: `count ${count.key}`, text: join([...sentences, caveat]), look: 'plain' } as const;
  return { ...textMark(words, 0, 0, 0), opacity: count.opacity };
}
