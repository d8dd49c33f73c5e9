import { type ComponentProps, useMemo } from 'react';
import { useAppState, useAppStore } from '../store';
import { currentHash } from '../store/address/url-writer';
import type { SwitchedRule } from '../store/app-state';
import { parseRoute, withSandboxOrigin } from '../store/route';
import { PrivateLink } from './PrivateLink';

/** A link to this run beside the same run with one rule switched. Being a link, it lets Back close the comparison. */
export function ComparisonLink({ rule, luck, ...anchor }: SwitchedRule & ComponentProps<'a'>) {
  const store = useAppStore();
  const session = useAppState((state) => state.session);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the store reads the run from the session.
  const address = useMemo(() => store.address({ rule, luck }), [store, rule, luck, session]);
  const route = parseRoute(currentHash());
  if (address === null) return null;
  return <PrivateLink {...anchor} href={withSandboxOrigin(address, route?.page === 'play' ? route.back : null)} />;
}
