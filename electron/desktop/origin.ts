/** The origins of the app's pages. */

export const SCHEME = 'app';
export const UI_HOST = 'printraft';
/** Host of the error page. */
export const ERROR_PAGE_HOST = 'error';

export const UI_URL = `${SCHEME}://${UI_HOST}/index.html`;

export function isUiUrl(url: string): boolean {
  if (!URL.canParse(url)) return false;
  const { protocol, host } = new URL(url);
  return protocol === `${SCHEME}:` && host === UI_HOST;
}

/** Pages may load only app files, data URLs and DevTools resources. */
export function isAllowedResource(url: string): boolean {
  const protocol = URL.canParse(url) ? new URL(url).protocol : null;
  return protocol === `${SCHEME}:` || protocol === 'data:' || protocol === 'devtools:';
}
