// Loads the slow-disk shim through `NODE_OPTIONS=--require`, because Electron does not support `--import`.
void import('../../test/support/slow-sync.mjs');
