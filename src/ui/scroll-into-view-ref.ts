/** A `ref` that scrolls an element into view when it appears. */
export const scrollIntoViewRef = (element: HTMLElement | null) => element?.scrollIntoView({ block: 'center' });
