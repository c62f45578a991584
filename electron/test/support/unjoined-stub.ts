import { createUnjoinedWorkstation, type UnjoinedWorkstation } from '../../node/unjoined.ts';

/** An unjoined workstation that discovers no shops. */
export function createUnjoinedStub(): UnjoinedWorkstation {
  return createUnjoinedWorkstation({
    name: 'CNC-PC',
    former: null,
    warnings: () => [],
    shops: () => [],
    watchShops: () => () => undefined,
    createShop: () => Promise.resolve(true),
    join: () => ({ confirm: () => undefined, cancel: () => undefined }),
    startOver: () => Promise.resolve(),
  });
}
