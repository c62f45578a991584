// Preloaded with --require. Once the parent process has sent a message, the log never saves the end of a print.
const { promises } = require('node:fs');

const { appendFile } = promises;
let isHolding = false;

promises.appendFile = (path, data, options) => {
  if (!isHolding || !String(data).includes('print.end')) return appendFile(path, data, options);
  process.send('held');
  return new Promise(() => undefined);
};

process.on('message', () => {
  isHolding = true;
  process.send('holding');
});
