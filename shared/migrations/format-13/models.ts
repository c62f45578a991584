import type { Fields, OldShop } from '../old-shop.ts';

/** The last release overlooked much of what a project loses, so the library reads each one again. */
export function markProjectsUnread(shop: OldShop): void {
  shop.change('files', (file) =>
    file['format'] === '3mf' && file['mesh']
      ? { ...file, mesh: { ...(file['mesh'] as Fields), loses: 'unread' } }
      : file,
  );
}
