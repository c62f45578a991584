// `NODE_OPTIONS=--require …`: gives the app the disk of `testing/hanging-disk.ts`. Electron takes no `--import`.
void import('../../testing/slow-sync.mjs');
