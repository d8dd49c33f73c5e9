/** Options for `npm start` and `npm run dev`. */
import type { UserConfig } from 'vite';

/** Packages to prebundle because they're CommonJS or have many files. Other packages are served as is. */
const PREBUNDLED = [
  'react',
  'react/jsx-runtime',
  'react-dom',
  'react-dom/client',
  'd3',
  'framer-motion',
  'framer-motion/dom/mini',
  'gifenc',
  'mediabunny',
  'pptxgenjs',
];

/** The home page and the first tour. */
const FIRST_PAGES = [
  './src/main.tsx',
  './src/site/render-app.tsx',
  './src/site/home/HomePage.tsx',
  './src/site/chapters/{StoryPage,StoryReader}.tsx',
  './src/content/tours/compile-tour.ts',
];

/** @param isDemo use React's production build, which draws a frame in less than half the time */
export const devServerOptions = ({ isDemo }: { readonly isDemo: boolean }): UserConfig => ({
  // The two servers bundle different builds of React, and may run at the same time.
  cacheDir: `node_modules/.vite/${isDemo ? 'demo' : 'dev'}`,
  server: { warmup: { clientFiles: FIRST_PAGES } },
  optimizeDeps: {
    // Scanning the source files for dependencies would delay the first page load.
    noDiscovery: true,
    include: PREBUNDLED,
    rolldownOptions: isDemo ? { transform: { define: { 'process.env.NODE_ENV': '"production"' } } } : {},
  },
  ...(isDemo && { oxc: { jsx: { runtime: 'automatic', development: false } } }),
});
