/**
 * Registers the `app://` scheme, which must happen before Electron is ready. Also built separately for
 * `electron --require`, because some versions of Electron's default app load the entry point too late.
 */
import { app, type CustomScheme, protocol } from 'electron';
import { SCHEME } from './origin.ts';

/** `standard` gives pages an origin; `secure` makes them secure contexts. */
const APP_SCHEME: CustomScheme = {
  scheme: SCHEME,
  privileges: { standard: true, secure: true, supportFetchAPI: true, codeCache: true },
};

/** A global flag, because two bundles contain this module. */
const REGISTERED = Symbol.for('printraft.scheme');
const globals = globalThis as { [REGISTERED]?: true };

/**
 * Idempotent.
 * @returns false if it is too late to register
 */
export function registerScheme(): boolean {
  if (globals[REGISTERED] === true) return true;
  if (app.isReady()) return false;
  protocol.registerSchemesAsPrivileged([APP_SCHEME]);
  globals[REGISTERED] = true;
  return true;
}

registerScheme();
