import { createLobby, type LobbyWorkstation } from '../lobby.ts';

/** An unjoined workstation that discovers no shops. */
export function createEmptyLobby(): LobbyWorkstation {
  return createLobby({
    name: 'CNC-PC',
    former: null,
    findings: [],
    shops: () => [],
    watchShops: () => () => undefined,
    found: () => Promise.resolve(true),
    join: () => ({ confirm: () => undefined, cancel: () => undefined }),
    startOver: () => Promise.resolve(),
  });
}
