/** Ends a camera's address in place of its query, which is a secret. */
export const HIDDEN_QUERY = '***';

export const withQuery = (url: string, query: string): string =>
  url.endsWith(HIDDEN_QUERY) ? url.slice(0, -HIDDEN_QUERY.length) + query : url;
