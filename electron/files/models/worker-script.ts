/** The script of `worker.ts`, for tests and tools that run the sources. The build inlines it (build/config/vite.ts). */
const here = JSON.stringify(import.meta.url);

export const WORKER_SCRIPT = `require('node:module').createRequire(${here})('tsx/cjs/api').require('./worker.ts', ${here});`;
