/**
 * Moves the workstation between the unjoined, member and former member states. Clients stay connected across
 * transitions (`workstation-proxy.ts`).
 */
import { trouble } from '../shared/contract/troubles.ts';
import { computerName } from './computer-name.ts';
import type { Finding } from '../shared/contract/health.ts';
import type { Lobby, SeenShop } from '../shared/contract/membership.ts';
import { memberSaid } from '../shared/contract/membership-words.ts';
import type { Discovery, Sighting } from './discovery/types.ts';
import { type Belonging, BelongingError } from './found.ts';
import type { Address } from './links/types.ts';
import type { Logger } from './logging/logger.ts';
import { createLobby, type LobbyWorkstation } from './lobby.ts';
import { startJoining, type Way, type AttemptEvents } from './newcomer.ts';
import type { Roster } from './membership/roster/types.ts';
import { createProspect, type Prospect } from './prospect.ts';
import { createSwitchboard, type Switchboard } from './switchboard.ts';
import type { RunningWorkstation, Ended, MemberEvents } from './workstation.ts';
import type { Workstation } from './workstation-interface.ts';
import type { JoinOptions } from './membership/joining/join.ts';

export type ResidencePorts = Readonly<{
  /** The default workstation name. */
  name: string;
  findings: readonly Finding[];
  /** Null if the node is restricted to this machine. */
  discovery: Discovery | null;
  /** The peer listen address, resolved on first use and then cached. */
  link: () => Promise<Address>;
  /** Returns the addresses that peers can dial for a listen address. */
  addressesOf: (link: Address) => readonly Address[];
  /** Starts the member. Events may fire before the promise resolves. */
  startMember: (belonging: Belonging, link: Address, on: MemberEvents) => Promise<RunningWorkstation>;
  /** Durably archives a stopped member's records so that it resyncs from its peers. */
  forget: (belonging: Belonging) => Promise<void>;
  /** Durably marks a stopped member's disk as a clone. */
  noteCopy: (belonging: Belonging) => Promise<void>;
  /** Creates and persists a shop. */
  found: (shop: string, name: string, link: Address) => Promise<Belonging>;
  /** Persists the credentials and membership granted to `identity`. */
  saveGrant: (prospect: Prospect, ...grant: Parameters<JoinOptions['save']>) => Promise<Belonging>;
  /** Archives a former member's data. */
  putAside: () => Promise<void>;
  log: Logger;
  /** Called if an irreversible transition fails midway. The process must exit. */
  fatal: (cause: unknown) => void;
}>;

type Member = Readonly<{ kind: 'member'; belonging: Belonging; workstation: RunningWorkstation }>;
type Newcomer = Readonly<{ kind: 'lobby'; workstation: LobbyWorkstation }>;

export class Residence {
  readonly #ports: ResidencePorts;
  #current: Member | Newcomer;
  #switchboard: Switchboard | null = null;
  #stopped = false;
  /** Serialises state transitions. */
  #turn: Promise<unknown> = Promise.resolve();

  private constructor(ports: ResidencePorts, first: Newcomer) {
    this.#ports = ports;
    this.#current = first;
  }

  /** Starts as a member if `membership` is set. Rejects if `startMember` does. */
  static async open(ports: ResidencePorts, belonging: Belonging | null): Promise<Residence> {
    const residence = new Residence(ports, { kind: 'lobby', workstation: createLobby(nobody(ports)) });
    // Queued, so that events raised during startup are handled after it.
    residence.#current = await residence.#next<Member | Newcomer>(() => {
      if (belonging === null) return residence.#lobby(null);
      return belonging.copy ? residence.#lobby(formerOf(belonging, 'copy')) : residence.#member(belonging);
    });
    residence.#switchboard = createSwitchboard(residence.#current.workstation);
    return residence;
  }

  get workstation(): Workstation {
    return this.#board;
  }

  /** The shop's name, or null if unjoined. */
  get shop(): string | null {
    return this.#current.kind === 'member' ? this.#current.belonging.founding.shop : null;
  }

  /** Starts an unattended join if unjoined. */
  joinBy(way: Way): void {
    if (this.#current.kind === 'lobby') this.#current.workstation.joinBy(way, this.#ports.name);
  }

  sleep(): void {
    if (this.#current.kind === 'member') this.#current.workstation.sleep();
  }

  wake(): void {
    if (this.#current.kind === 'member') this.#current.workstation.wake();
    else this.#ports.discovery?.refresh();
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    await this.#turn.catch(() => undefined);
    await this.#leave();
    await this.#ports.discovery?.stop();
  }

  get #board(): Switchboard {
    if (this.#switchboard === null) throw new Error('open() has not finished');
    return this.#switchboard;
  }

  async #leave(): Promise<void> {
    const { kind, workstation } = this.#current;
    if (kind === 'member') await workstation.stop();
    else workstation.close();
  }

  /** Runs `work` after earlier transitions. Rejects if the node is stopping. */
  #next<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#turn
      .catch(() => undefined)
      .then(() => {
        if (this.#stopped) throw new BelongingError(trouble('stopping'));
        return work();
      });
    this.#turn = done;
    return done;
  }

  async #replace(next: () => Promise<Member | Newcomer>): Promise<void> {
    await this.#leave();
    this.#current = await next();
    this.#switchboard?.connect(this.#current.workstation);
  }

  #become(belonging: Belonging): Promise<void> {
    return this.#orEnd(this.#replace(() => this.#member(belonging)));
  }

  #end(belonging: Belonging, why: Ended): Promise<void> {
    // A sole member displaces no other node and has no shop to rejoin; its identity was just restored from a
    // backup.
    const staysCopy = why === 'copy' && this.#current.workstation.health().members.length > 1;
    return this.#replace(async () => {
      if (staysCopy) await this.#ports.noteCopy(belonging).catch(this.#ports.fatal);
      return this.#lobby(formerOf(belonging, why));
    });
  }

  #refill(belonging: Belonging): Promise<void> {
    const forgotten = async () => {
      await this.#ports.forget(belonging);
      return this.#member(belonging);
    };
    return this.#orEnd(this.#replace(forgotten));
  }

  #orEnd(change: Promise<void>): Promise<void> {
    return change.catch((cause: unknown) => {
      this.#ports.fatal(cause);
      throw cause;
    });
  }

  async #member(belonging: Belonging): Promise<Member> {
    let over = false;
    const ended = (why: Ended) => {
      if (over) return;
      over = true;
      this.#next(() => this.#end(belonging, why)).catch(() => undefined);
    };
    const diverged = (roster: Roster) => {
      if (over) return;
      over = true;
      // Keep the roster, since the node needs it to authenticate peers once its log is gone.
      const again = { ...belonging, joined: roster, started: true };
      this.#next(() => this.#refill(again)).catch(() => undefined);
    };
    const on = { ended, diverged };
    const workstation = await this.#ports.startMember(belonging, await this.#ports.link(), on);
    return { kind: 'member', belonging, workstation };
  }

  async #lobby(former: Lobby['former']): Promise<Newcomer> {
    const ports = this.#ports;
    const { discovery, name, findings } = ports;
    // Created up front, so that a retry does not create a second member.
    const prospect = await createProspect();
    const seen = () => discovery?.seen() ?? [];
    const watchShops = (listener: () => void) => discovery?.watch(listener) ?? (() => undefined);
    let link: Address | null = null;
    let saved: Belonging | null = null;
    // Only the first of concurrent requests wins; a later one would overwrite a member's directory.
    const isOver = () => saved !== null || this.#current.workstation !== workstation;
    const workstation: LobbyWorkstation = createLobby({
      name,
      former,
      findings,
      shops: () => shopsOf(seen()),
      watchShops,
      found: (shop, chosen) =>
        this.#next(async () => {
          if (isOver()) return false;
          saved = await ports.found(shop, chosen, await ports.link());
          await this.#become(saved);
          return true;
        }),
      join: (way, chosen, events) =>
        startJoining(
          {
            prospect,
            addresses: () => (link === null ? [] : ports.addressesOf(link)),
            seen,
            watchSeen: watchShops,
            save: (...grant) =>
              this.#next(async () => {
                if (isOver()) throw new BelongingError(memberSaid('inShop').sentence);
                saved = await ports.saveGrant(prospect, ...grant);
              }),
            joined: () => {
              const belonging = saved;
              if (belonging === null) return;
              this.#next(() => this.#become(belonging)).catch(() => undefined);
            },
          },
          way,
          chosen,
          aloud(events, ports.log),
        ),
      startOver: () =>
        this.#next(async () => {
          if (former === null || isOver()) return;
          await ports.putAside();
          await this.#replace(() => this.#lobby(null));
        }),
    });
    link = await ports.link().catch(() => null);
    return { kind: 'lobby', workstation };
  }
}

const formerOf = ({ founding }: Belonging, why: Ended): Lobby['former'] => ({
  shop: founding.shop,
  ...memberSaid('ended', { why }),
});

/** Also logs the attempt's status messages, skipping consecutive duplicates. */
function aloud({ joining }: AttemptEvents, log: Logger): AttemptEvents {
  let last = '';
  return {
    joining: (state) => {
      const sentence = 'sentence' in state ? state.sentence : '';
      if (sentence !== '' && sentence !== last) log.info(sentence);
      last = sentence;
      joining(state);
    },
  };
}

/** Inert ports for use until startup has finished. */
function nobody({ findings }: ResidencePorts): Parameters<typeof createLobby>[0] {
  const never = () => Promise.reject(new BelongingError(trouble('starting')));
  return {
    name: computerName(),
    former: null,
    findings,
    shops: () => [],
    watchShops: () => () => undefined,
    found: never,
    join: () => ({ confirm: () => undefined, cancel: () => undefined }),
    startOver: never,
  };
}

/** Groups discovered peers by shop, omitting unjoined ones. Pure. */
export function shopsOf(seen: readonly Sighting[]): readonly SeenShop[] {
  const shops = new Map<string, SeenShop>();
  for (const { clusterId, shop, name, hosts, port } of seen) {
    const [host] = hosts;
    if (clusterId === null || host === undefined) continue;
    const known = shops.get(clusterId) ?? { clusterId, shop, workstations: [] };
    const workstations = [...known.workstations, { name, address: { host, port } }];
    shops.set(clusterId, { ...known, workstations });
  }
  return [...shops.values()].sort((a, b) => a.shop.localeCompare(b.shop));
}
