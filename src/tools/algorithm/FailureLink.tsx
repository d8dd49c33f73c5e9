import { failureStoryId } from '../../content/tours/catalog';
import type { RuleSwitch } from '../../engine/raft';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { algorithmToReturnTo, stepAddress } from '../../store/route';

/** A link to the story of what goes wrong without a rule. */
export function FailureLink({ rule }: { readonly rule: RuleSwitch }) {
  const store = useAppStore();
  const { seeItBreak } = useTexts(DIALOG_TEXTS).rules;
  const remember = () => {
    algorithmToReturnTo.address = store.address() ?? algorithmToReturnTo.address;
  };
  return (
    <a className="algorithm__break" href={stepAddress(failureStoryId(rule))} onClick={remember}>
      {seeItBreak}
    </a>
  );
}
