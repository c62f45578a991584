/** Ends a camera's address in place of its path and query, which are a secret. */
export const HIDDEN_PATH = '***';

export const withPath = (url: string, path: string): string =>
  url.endsWith(HIDDEN_PATH) ? url.slice(0, -HIDDEN_PATH.length) + path : url;
