// Preloaded with --require. Closes the window just before it is first shown.
const Module = require('node:module');

// The electron module is not available until the app requires it.
const load = Module._load;
Module._load = function (request, ...rest) {
  const loaded = load.call(this, request, ...rest);
  if (request === 'electron') {
    Module._load = load;
    loaded.app.once('browser-window-created', (_event, window) => closeEarly(window));
  }
  return loaded;
};

function closeEarly(window) {
  globalThis.closed = new Promise((resolve) => {
    const { emit } = window;
    // Close after the first paint but before any listener runs.
    window.emit = function (event, ...args) {
      if (event !== 'ready-to-show') return emit.call(this, event, ...args);
      window.close();
      setImmediate(() => resolve('early'));
      return emit.call(this, event, ...args);
    };
  });
}
