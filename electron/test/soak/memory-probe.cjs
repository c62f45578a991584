// Preloaded with --require. On SIGUSR2 it collects garbage and prints the memory that is still in use.
const { setFlagsFromString } = require('node:v8');
const { runInNewContext } = require('node:vm');

setFlagsFromString('--expose-gc');
const collectGarbage = runInNewContext('gc');
let count = 0;

process.on('SIGUSR2', () => {
  // Buffers are freed only by a second pass.
  collectGarbage();
  collectGarbage();
  const { heapUsed, external, rss } = process.memoryUsage();
  process.stdout.write(`memory ${++count}: ${heapUsed + external} ${rss}\n`);
});
