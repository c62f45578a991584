/** The origins of the app's pages. */

export const SCHEME = 'app';
export const CONSOLE_HOST = 'printraft';
/** Host of the error page. */
export const TROUBLE_HOST = 'trouble';

export const CONSOLE_URL = `${SCHEME}://${CONSOLE_HOST}/index.html`;

export function isConsole(url: string): boolean {
  if (!URL.canParse(url)) return false;
  const { protocol, host } = new URL(url);
  return protocol === `${SCHEME}:` && host === CONSOLE_HOST;
}

/** Pages may load only app files, data URLs and DevTools resources. */
export function mayLoad(url: string): boolean {
  const protocol = URL.canParse(url) ? new URL(url).protocol : null;
  return protocol === `${SCHEME}:` || protocol === 'data:' || protocol === 'devtools:';
}
