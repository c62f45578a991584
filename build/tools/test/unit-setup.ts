/** Prepares a process in which Node.js runs the sources itself. Vitest imports this file again for each test file. */
import { registerHooks, setSourceMapsSupport } from 'node:module';
import { afterAll } from 'vitest';

const RENDERER = new URL('../../../renderer/', import.meta.url).href;

// Stripped types leave every line in its place, so source maps would only slow down each import and each error.
setSourceMapsSupport(false);

// The renderer's stores are module-level state, so each test file gets its own copy of the renderer's modules.
const query = `?file=${crypto.randomUUID()}`;
const hooks = registerHooks({
  resolve(specifier, context, nextResolve) {
    const resolved = nextResolve(specifier, context);
    const isShared = !resolved.url.startsWith(RENDERER) || resolved.url.includes('?');
    return isShared ? resolved : { ...resolved, url: resolved.url + query };
  },
});
afterAll(() => hooks.deregister());
