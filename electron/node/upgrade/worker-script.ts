/**
 * The script of `worker.ts`, for tests and tools that run the sources. The build replaces this module with one that
 * holds the bundled worker (build/config/vite.ts), so no package has to ship or find another file.
 */
export const WORKER_SCRIPT = `import(${JSON.stringify(new URL('worker.ts', import.meta.url))});`;
