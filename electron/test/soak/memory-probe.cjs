// Preloaded with --require. On SIGWINCH it collects garbage and prints the memory that is still in use.
// SIGUSR2 is taken: it tells a workstation that the computer is about to sleep.
const { setFlagsFromString } = require('node:v8');
const { runInNewContext } = require('node:vm');

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc');
let count = 0;

process.on('SIGWINCH', () => {
  // Buffers are freed only by a second pass.
  collectGarbage();
  collectGarbage();
  const { heapUsed, external, rss } = process.memoryUsage();
  process.stdout.write(`memory ${++count}: ${heapUsed + external} ${rss}\n`);
});
