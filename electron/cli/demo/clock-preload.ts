/** Preloaded into a workstation so that its parent process can shift `Date.now()`. See clock.ts. */
const now = Date.now.bind(Date);
let offsetMs = 0;
Date.now = () => now() + offsetMs;

process.on('message', (ms: number) => {
  offsetMs = ms;
  // The callback swallows the error if the parent has gone.
  process.send?.(ms, () => undefined);
});
process.on('disconnect', () => (offsetMs = 0));

export {};
