/**
 * A workstation that has no shop. It lists discovered shops and joins or creates one only on request. All
 * other requests fail with "no shop yet".
 */
import { Tables } from '#shared/domain/state/tables.ts';
import { NO_SHOP, type HealthWarning, type Health } from '#shared/contract/health.ts';
import {
  type MembershipAction,
  DONE,
  type JoinProgress,
  type UnjoinedState,
  type MembershipResult,
  membershipRefusal,
  type DiscoveredShop,
} from '#shared/contract/membership.ts';
import { membershipMessage } from '#shared/contract/membership-messages.ts';
import type { Forecasts } from '../api/forecasts-interface.ts';
import { serveRequests, Unavailable, type Workstation } from '../api/workstation-interface.ts';
import type { JoinMethod, JoinAttempt, JoinAttemptEvents } from '../cluster/service/join-client.ts';
import { operatingSystem } from '../platform/operating-system.ts';
import { lowStock } from '#shared/attention/plan.ts';
import { planAgenda } from '#shared/dispatch/simulation.ts';
import { drain } from '#shared/domain/steps.ts';

const NO_SHOP_MESSAGE = 'no shop yet: join or create one on this workstation';

const NOTHING = { id: '', now: 0, timelines: new Map(), plates: new Map(), jobs: new Map(), late: [] };
/** Without a shop there is nothing to plan. */
const NO_FORECASTS: Forecasts = {
  forecast: () => Promise.resolve(NOTHING),
  forecastOf: () => Promise.resolve(NOTHING),
  recent: () => Promise.resolve(NOTHING),
  lateness: () => Promise.resolve(NOTHING),
  ifPrompt: (answer) => answer,
  latest: () => null,
  agenda: () => {
    const shop = new Tables();
    const agenda = drain(planAgenda({ shop, statuses: new Map(), now: Date.now() }));
    return Promise.resolve({ id: '', agenda, stock: lowStock(shop) });
  },
  advice: () => Promise.resolve(null),
  estimate: () => Promise.reject(new Unavailable(NO_SHOP_MESSAGE)),
};

export type UnjoinedPorts = Readonly<{
  name: string;
  former: UnjoinedState['former'];
  warnings: () => readonly HealthWarning[];
  shops: () => readonly DiscoveredShop[];
  /** Subscribes to possible changes of `shops` and `warnings`. Returns an unsubscribe function. */
  watchShops: (listener: () => void) => () => void;
  /** Creates a shop. Resolves false if the workstation joined one in the meantime. */
  createShop: (shop: string, name: string) => Promise<boolean>;
  /** Starts a join attempt. On success the implementation starts the member. */
  join: (method: JoinMethod, name: string, events: JoinAttemptEvents) => JoinAttempt;
  /** Archives a former member's data. */
  startOver: () => Promise<void>;
}>;

export type UnjoinedWorkstation = Workstation &
  Readonly<{
    /** Starts an unattended join. */
    startJoin: (method: JoinMethod, name: string) => void;
    /** Cancels any join in progress. */
    close: () => void;
  }>;

export function createUnjoinedWorkstation(ports: UnjoinedPorts): UnjoinedWorkstation {
  const shop = new Tables();
  const listeners = new Set<(health: Health) => void>();
  let joining: JoinProgress = { phase: 'idle' };
  let attempt: JoinAttempt | null = null;

  const health = (): Health => ({
    ...NO_SHOP,
    warnings: [...ports.warnings()],
    system: operatingSystem(),
    unjoined: { name: ports.name, shops: [...ports.shops()], joining, former: ports.former },
  });
  const notify = () => {
    const now = health();
    for (const listener of [...listeners]) listener(now);
  };
  const unwatch = ports.watchShops(notify);
  const set = (state: JoinProgress) => {
    joining = state;
    notify();
  };
  const join = (method: JoinMethod, name: string): MembershipResult => {
    attempt?.cancel();
    let current: JoinAttempt | null = null;
    current = ports.join(method, name, {
      onProgress: (state) => {
        // Ignore events from a cancelled attempt.
        if (current === null || current === attempt) set(state);
      },
    });
    attempt = current;
    return DONE;
  };
  const cancelJoin = () => {
    attempt?.cancel();
    attempt = null;
    set({ phase: 'idle' });
  };
  const refuse = () => Promise.reject(new Unavailable(NO_SHOP_MESSAGE));

  const manage = async (action: MembershipAction): Promise<MembershipResult> => {
    if (ports.former !== null && action.action !== 'startOver')
      return membershipRefusal('hasPreviousData', membershipMessage('hasPreviousData'));
    switch (action.action) {
      case 'create':
        cancelJoin();
        return (await ports.createShop(action.shop, action.name))
          ? DONE
          : membershipRefusal('inShop', membershipMessage('inShop'));
      case 'join': {
        const discovered = ports.shops().find(({ clusterId }) => clusterId === action.clusterId);
        if (discovered === undefined)
          return membershipRefusal('shopNotFound', membershipMessage('shopNotFound'));
        const addresses = discovered.workstations.map(({ address }) => address);
        return join({ kind: 'digits', clusterId: discovered.clusterId, addresses }, action.name);
      }
      case 'joinAt':
        return join({ kind: 'digits', clusterId: null, addresses: [action.address] }, action.name);
      case 'joinWith':
        return join({ kind: 'invitation', text: action.invitation }, action.name);
      case 'confirm':
        attempt?.confirm();
        return DONE;
      case 'cancel':
        cancelJoin();
        return DONE;
      case 'startOver':
        await ports.startOver();
        return DONE;
      default:
        return membershipRefusal('noShop', membershipMessage('noShop'));
    }
  };

  return {
    execute: refuse,
    resultsByKeyPrefix: () => new Map(),
    barrier: refuse,
    library: {
      add: refuse,
      attach: refuse,
      openAttachment: refuse,
      openContent: refuse,
      openGeometry: refuse,
      openPlate: refuse,
      openThumbnail: refuse,
    },
    printers: { statuses: () => new Map(), watch: () => () => undefined },
    request: serveRequests(
      { manage: ({ action }) => manage(action), temperatures: () => ({ samples: [] }) },
      refuse,
    ),
    forecasts: NO_FORECASTS,
    shop,
    appliedIndex: 0,
    health,
    watch: () => () => undefined,
    watchHealth(listener) {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    startJoin: join,
    close() {
      unwatch();
      attempt?.cancel();
      attempt = null;
    },
  };
}
