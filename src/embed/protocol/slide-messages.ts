/** The message that a slide deck sends when the embed's slide is shown. */
export const SLIDE_START = 'slide:start';

/** Whether a message is a deck's report that the embed's slide is shown or hidden. */
export const isSlideMessage = (data: unknown): boolean => data === SLIDE_START || data === 'slide:stop';
