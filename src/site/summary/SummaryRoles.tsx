import { useRef } from 'react';
import { SUMMARY_TEXTS, useTexts } from '../../i18n';
import { useIsSeen } from '../../ui/useIsSeen';
import { LazyRolesFigure } from './lazy-figures';

/** The state diagram, with a run that takes each of its arrows. Unless `isEager`, it waits until it's in view. */
export function SummaryRoles({ isEager }: { readonly isEager: boolean }) {
  const words = useTexts(SUMMARY_TEXTS);
  const section = useRef<HTMLElement>(null);
  const isSeen = useIsSeen(section);
  return (
    <section ref={section} id="line-roles" className="summary-part summary__roles">
      <h2>{words.roles}</h2>
      {(isEager || isSeen) && <LazyRolesFigure />}
    </section>
  );
}
