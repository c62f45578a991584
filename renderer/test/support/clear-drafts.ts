/** Deletes the drafts left by earlier windows, on a window's first load. Runs in the page. */
export function clearDraftsOnce(): void {
  if (sessionStorage.getItem('testing.fresh') !== null) return;
  sessionStorage.setItem('testing.fresh', 'yes');
  const keys = Array.from({ length: localStorage.length }, (_, n) => localStorage.key(n) ?? '');
  for (const key of keys.filter((name) => name.startsWith('printraft.draft.'))) localStorage.removeItem(key);
}
