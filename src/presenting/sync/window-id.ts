/** A random window name of 64 bits. */
export const randomWindowId = (): string => crypto.getRandomValues(new Uint32Array(2)).join('-');
