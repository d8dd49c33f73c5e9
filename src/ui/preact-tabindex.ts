/**
 * Renames React's `tabIndex` to `tabindex`, which SVG elements need. Preact writes SVG attributes as they're spelled,
 * and browsers ignore `tabIndex`.
 */
import { options } from 'preact';

const before = options.vnode;

options.vnode = (node) => {
  const { type, props } = node as { type: unknown; props: Record<string, unknown> };
  if (typeof type === 'string' && props.tabIndex !== undefined) {
    props.tabindex = props.tabIndex;
    // Set to undefined, not deleted, so that all props objects keep one shape.
    props.tabIndex = undefined;
  }
  before?.(node);
};
