/** Preloaded into a workstation. Offsets Date.now() by the number of ms that the parent process sends. */
const now = Date.now;
let ahead = 0;
Date.now = () => now() + ahead;
process.on('message', (ms) => {
  ahead = ms;
  process.send?.(ms);
});
