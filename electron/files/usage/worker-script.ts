/**
 * The script of `worker.ts`, for tests and tools that run the sources. The build replaces this module with one that
 * holds the bundled worker (build/config/vite.ts), so no package has to ship or find another file.
 */
const here = JSON.stringify(import.meta.url);

export const WORKER_SCRIPT = `require('node:module').createRequire(${here})('tsx/cjs/api').require('./worker.ts', ${here});`;
