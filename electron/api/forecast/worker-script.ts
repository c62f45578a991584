/** The script of `worker.ts`, for tests and tools that run the sources. The build inlines it (build/config/vite.ts). */
export const WORKER_SCRIPT = `import(${JSON.stringify(new URL('worker.ts', import.meta.url))});`;
