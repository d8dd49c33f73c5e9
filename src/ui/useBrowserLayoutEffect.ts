import { useEffect, useLayoutEffect } from 'react';

/**
 * `useLayoutEffect` for components that may render on a server, where React 18 warns about it. No effects run there
 * anyway.
 */
export const useBrowserLayoutEffect = typeof document === 'undefined' ? useEffect : useLayoutEffect;
