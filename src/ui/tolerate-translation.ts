/**
 * Keeps the page working while the browser translates it. Chrome's translator replaces text nodes with `<font>`
 * elements, and Firefox's drops the ones it doesn't need. React still holds those nodes, so its updates would be lost
 * or would throw.
 *
 * To prevent that, an element gets its original children back just before they change, and the browser then translates
 * it again. Only translated nodes are patched, because a figure shares its prototypes with the host page.
 */

const translated = new WeakSet<Node>();

const isFont = (node: unknown) => (node as Node | null)?.nodeName === 'FONT';

export function tolerateTranslation(root: Node): void {
  new MutationObserver((records) => {
    // A translator runs in its own tasks, so it made either all of these changes or none.
    const isChrome = records.some((record, i) => addsFont(record) || joinsTexts(record, records[i + 1]));
    if (!isChrome && !refillsElement(records)) return;
    const { children, texts } = stateBefore(records);
    for (const [parent, own] of children) {
      if (!translated.has(parent) && !isFont(parent)) restoreOnChange(parent, own, texts);
    }
  }).observe(root, { subtree: true, childList: true, characterData: true, characterDataOldValue: true });
}

const addsFont = ({ target, addedNodes }: MutationRecord) =>
  [...addedNodes].some(isFont) && !(target as HTMLElement).isContentEditable;

/** Whether two text nodes were merged, as by `normalize`, which a translator may call first. */
const joinsTexts = ({ target, oldValue }: MutationRecord, next: MutationRecord | undefined) =>
  next?.previousSibling === target && target.nodeValue?.startsWith(`${oldValue}${next.removedNodes[0]?.nodeValue}`);

/**
 * Detects Firefox's translator, which empties an element and then puts the same text nodes back. No framework does
 * that.
 */
function refillsElement(records: readonly MutationRecord[]): boolean {
  const emptied = new Set<Node>();
  const removed = new Set<Node>();
  return records.some(({ target, addedNodes, removedNodes, previousSibling, nextSibling }) => {
    const isRefill =
      emptied.has(target) && [...addedNodes].some((node) => node.nodeName === '#text' && removed.has(node));
    for (const node of removedNodes) removed.add(node);
    if (removedNodes.length > 0 && previousSibling === null && nextSibling === null) emptied.add(target);
    return isRefill && !(target as HTMLElement).isContentEditable;
  });
}

function stateBefore(records: readonly MutationRecord[]) {
  const children = new Map<Node, Node[]>();
  const texts = new Map<Node, string | null>();
  for (const { type, target, oldValue, previousSibling, addedNodes, removedNodes } of records.toReversed()) {
    if (type === 'characterData') texts.set(target, oldValue);
    else {
      const nodes: Node[] = children.get(target) ?? [...target.childNodes];
      nodes.splice(nodes.indexOf(previousSibling as Node) + 1, addedNodes.length, ...removedNodes);
      children.set(target, nodes);
    }
  }
  return { children, texts };
}

function restoreOnChange(parent: Node, own: readonly Node[], texts: ReadonlyMap<Node, string | null>): void {
  const patched: [Node, string][] = [];
  const restore = () => {
    translated.delete(parent);
    for (const [node, name] of patched) Reflect.deleteProperty(node, name);
    for (const node of [...parent.childNodes]) if (!own.includes(node)) parent.removeChild(node);
    for (const [i, node] of own.entries()) {
      if (texts.has(node)) node.nodeValue = texts.get(node) ?? '';
      // Don't move a node that's already in place, so that it keeps the focus.
      if (parent.childNodes[i] !== node) parent.insertBefore(node, parent.childNodes[i] ?? null);
    }
  };
  const patch = (node: Node, name: string, descriptor: PropertyDescriptor) => {
    Object.defineProperty(node, name, { ...descriptor, configurable: true });
    patched.push([node, name]);
  };
  const intercept = (node: Node, names: readonly string[]) => {
    for (const name of names) if (name in node) patch(node, name, precededBy(restore, node, name));
  };
  translated.add(parent);
  intercept(parent, CHANGES_OF_PARENT);
  for (const [i, node] of own.entries()) {
    intercept(node, CHANGES_OF_CHILD);
    // Preact navigates the DOM by these properties.
    patch(node, 'parentNode', { value: parent });
    patch(node, 'nextSibling', { value: own[i + 1] ?? null });
  }
}

/** The methods and properties that React, Preact, and D3 use to change an element's children. */
const CHANGES_OF_PARENT = ['appendChild', 'insertBefore', 'moveBefore', 'removeChild', 'textContent', 'innerHTML'];
const CHANGES_OF_CHILD = ['remove', 'nodeValue', 'data'];

/** A method or a property of a node, which calls `restore` before it changes anything. */
function precededBy(restore: () => void, node: Node, name: string): PropertyDescriptor {
  const prototype = Object.getPrototypeOf(node);
  return {
    get() {
      const value = Reflect.get(prototype, name, node);
      if (typeof value !== 'function') return value;
      return (...values: unknown[]) => {
        if (!values.some(isFont)) restore();
        return value.apply(node, values);
      };
    },
    set(value) {
      restore();
      Reflect.set(prototype, name, value, node);
    },
  };
}
