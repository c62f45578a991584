// Preloaded with --require. Makes the window's first request hang forever.
const Module = require('node:module');

// The electron module is not available until the app requires it.
const load = Module._load;
Module._load = function (request, ...rest) {
  const loaded = load.call(this, request, ...rest);
  if (request === 'electron') {
    Module._load = load;
    loaded.app.once('ready', () => loseFirst(loaded.session.defaultSession.protocol));
  }
  return loaded;
};

function loseFirst(protocol) {
  const { handle } = protocol;
  let asked = false;
  protocol.handle = function (scheme, answer) {
    return handle.call(this, scheme, (request) => {
      if (asked) return answer(request);
      asked = true;
      return new Promise(() => undefined);
    });
  };
}
