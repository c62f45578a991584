/** Moves the path of a camera's address into a secret, since it may hold a token. */
import type { Fields, OldShop } from '../old-shop.ts';
import type { Context } from '../types.ts';

/**
 * A migration cannot read the secret that already holds the query, so the path gets a second one. The activity has no
 * connections, and nor has an export.
 */
export function hideCameraPaths(shop: OldShop, { seal }: Context): void {
  for (const printer of shop.rows('printers')) {
    const { cameraQuerySecretName: query, ...connection } = (printer['connection'] ?? {}) as Fields;
    const url = (connection['cameraUrl'] ?? '') as string;
    const [, visible, rest] = /^(\w+:\/\/[^/?]*[/?])(.+)$/s.exec(url) ?? [];
    if (rest === undefined || seal === null) continue;
    const path = rest.replace(/\*{3}$/, '');
    const secrets = path === '' ? [] : [seal('printer.', path)];
    shop.rows('secrets').push(...secrets);
    printer['connection'] = {
      ...connection,
      cameraUrl: `${visible}***`,
      cameraPathSecretNames: [...secrets.map(({ id }) => id), ...(query === undefined ? [] : [query])],
    };
  }
}
