/** A random ID of 64 bits, such as for a window or a saved lecture. */
export const randomWindowId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');
