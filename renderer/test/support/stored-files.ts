import type { Page } from 'playwright-core';

/** Names of the files in IndexedDB, which the page writes in the background. */
export const storedFileNames = (page: Page) =>
  page.evaluate(async () => {
    // Opening a missing database would create it without its object store.
    if (!(await indexedDB.databases()).some(({ name }) => name === 'printraft')) return [];
    const opening = indexedDB.open('printraft');
    await new Promise((resolve) => (opening.onsuccess = resolve));
    const reading = opening.result.transaction('files').objectStore('files').getAll() as IDBRequest<File[]>;
    await new Promise((resolve) => (reading.onsuccess = resolve));
    opening.result.close();
    return reading.result.map(({ name }) => name);
  });
