/** Bundles the console into dist/renderer. */
import { fileURLToPath } from 'node:url';
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';
import { buildId } from './build-id.ts';

const root = fileURLToPath(new URL('..', import.meta.url));

// Else React's slow build for developers goes into dist/ wherever something says otherwise, as tests do.
process.env.NODE_ENV = 'production';

export default defineConfig({
  root: `${root}renderer`,
  logLevel: 'warn',
  base: './',
  plugins: [react()],
  define: { __BUILD__: JSON.stringify(buildId(root)) },
  build: {
    outDir: '../dist/renderer',
    emptyOutDir: true,
    target: 'es2023',
    sourcemap: false,
    // Comes from this computer's own disk, not over a network.
    chunkSizeWarningLimit: 1_500,
  },
});
