/**
 * A workstation that has no shop. It lists discovered shops and joins or creates one only on request. All
 * other requests fail with "no shop yet".
 */
import { Tables } from '../shared/domain/tables.ts';
import { NO_SHOP, type Finding, type Health } from '../shared/contract/health.ts';
import {
  type Action,
  DONE,
  type Joining,
  type Lobby,
  type Managed,
  refusedBy,
  type SeenShop,
} from '../shared/contract/membership.ts';
import { memberSaid } from '../shared/contract/membership-words.ts';
import { Unavailable, type Workstation } from './workstation-interface.ts';
import type { Way, Attempt, AttemptEvents } from './newcomer.ts';

const SENTENCE = 'no shop yet: join one or found one on this workstation';

export type LobbyPorts = Readonly<{
  name: string;
  former: Lobby['former'];
  findings: readonly Finding[];
  shops: () => readonly SeenShop[];
  /** Subscribes to possible changes of `shops`. Returns an unsubscribe function. */
  watchShops: (listener: () => void) => () => void;
  /** Creates a shop. Resolves false if the workstation joined one in the meantime. */
  found: (shop: string, name: string) => Promise<boolean>;
  /** Starts a join attempt. On success the implementation starts the member. */
  join: (way: Way, name: string, events: AttemptEvents) => Attempt;
  /** Archives a former member's data. */
  startOver: () => Promise<void>;
}>;

export type LobbyWorkstation = Workstation &
  Readonly<{
    /** Starts an unattended join. */
    joinBy: (way: Way, name: string) => void;
    /** Cancels any join in progress. */
    close: () => void;
  }>;

export function createLobby(ports: LobbyPorts): LobbyWorkstation {
  const shop = new Tables();
  const listeners = new Set<(health: Health) => void>();
  let joining: Joining = { phase: 'idle' };
  let attempt: Attempt | null = null;

  const health = (): Health => ({
    ...NO_SHOP,
    findings: [...ports.findings],
    lobby: { name: ports.name, shops: [...ports.shops()], joining, former: ports.former },
  });
  const tell = () => {
    const now = health();
    for (const listener of [...listeners]) listener(now);
  };
  const unwatch = ports.watchShops(tell);
  const set = (state: Joining) => {
    joining = state;
    tell();
  };
  const join = (way: Way, name: string): Managed => {
    attempt?.cancel();
    let mine: Attempt | null = null;
    mine = ports.join(way, name, {
      joining: (state) => {
        // Ignore events from a cancelled attempt.
        if (mine === null || mine === attempt) set(state);
      },
    });
    attempt = mine;
    return DONE;
  };
  const giveUp = () => {
    attempt?.cancel();
    attempt = null;
    set({ phase: 'idle' });
  };
  const refuse = () => Promise.reject(new Unavailable(SENTENCE));

  const manage = async (action: Action): Promise<Managed> => {
    if (ports.former !== null && action.action !== 'startOver')
      return refusedBy('former', memberSaid('former'));
    switch (action.action) {
      case 'found':
        giveUp();
        return (await ports.found(action.shop, action.name))
          ? DONE
          : refusedBy('inShop', memberSaid('inShop'));
      case 'join': {
        const seen = ports.shops().find(({ clusterId }) => clusterId === action.clusterId);
        if (seen === undefined) return refusedBy('notSeen', memberSaid('notSeen'));
        const addresses = seen.workstations.map(({ address }) => address);
        return join({ kind: 'digits', clusterId: seen.clusterId, addresses }, action.name);
      }
      case 'joinAt':
        return join({ kind: 'digits', clusterId: null, addresses: [action.address] }, action.name);
      case 'joinWith':
        return join({ kind: 'invitation', text: action.invitation }, action.name);
      case 'confirm':
        attempt?.confirm();
        return DONE;
      case 'cancel':
        giveUp();
        return DONE;
      case 'startOver':
        await ports.startOver();
        return DONE;
      default:
        return refusedBy('noShop', memberSaid('noShop'));
    }
  };

  return {
    execute: refuse,
    answers: () => new Map(),
    barrier: refuse,
    manage,
    shop,
    appliedIndex: 0,
    health,
    watch: () => () => undefined,
    watchHealth(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    joinBy: join,
    close() {
      unwatch();
      attempt?.cancel();
      attempt = null;
    },
  };
}
