/** Follows which of this computer's addresses reaches the shop, and whether Windows treats that network as public. */
import { isIPv4 } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import type { Address } from '#shared/contract/address.ts';
import type { HealthWarning } from '#shared/contract/health.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { machineNames } from '../http/lan/addresses.ts';
import { NO_ROUTES } from '../platform/interfaces.ts';
import { addressesOnPublicNetworks } from '../platform/operating-system.ts';
import { ownAddresses } from '../platform/own-addresses.ts';
import { sourceAddressFor } from '../platform/routes.ts';

const CHECK_MS = 5_000;
/** PowerShell is slow to start, so it is asked rarely, but sooner while someone may be following the warning's advice. */
const PROFILE_MS = { warned: 120_000, quiet: 900_000 };
/** Reserved for documentation (RFC 5737), so only the default route leads there. */
const INTERNET = '203.0.113.1';

const SYSTEM = { networkInterfaces, sourceAddressFor, addressesOnPublicNetworks };

export class NetworkWatch {
  readonly #system: typeof SYSTEM;
  readonly #listeners = new Set<() => void>();
  #routes = NO_ROUTES;
  /** The interfaces and hosts that `#routes` was found for, as JSON. */
  #routedFor = '';
  #profile = { address: '', isPublic: false, at: -Infinity };
  #timer: NodeJS.Timeout | undefined;
  #isStopped = false;

  constructor(system = SYSTEM) {
    this.#system = system;
  }

  readonly names = () => machineNames(this.#system.networkInterfaces(), hostname(), this.#routes);
  readonly addressesOf = (bound: Address) =>
    ownAddresses(bound, this.#system.networkInterfaces(), this.#routes);

  warnings(): readonly HealthWarning[] {
    return this.#profile.isPublic ? [{ code: 'publicNetwork' }] : [];
  }

  /** Subscribes to changes of `warnings`. Returns an unsubscribe function. */
  watch(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Leaves the network's profile for the second check, when the app has started.
   * @param hosts returns the hosts of the shop's printers and peers
   */
  start(hosts: () => readonly string[]): void {
    const run = async (isFirst: boolean) => {
      try {
        await this.#findRoutes(hosts());
        if (!isFirst && !this.#isStopped) await this.#readProfile();
      } catch {
        // Listing the interfaces can fail while they change. The last findings stand until the next check.
      }
      if (!this.#isStopped) this.#timer = setTimeout(() => void run(false), CHECK_MS).unref();
    };
    void run(true);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  async #findRoutes(hosts: readonly string[]): Promise<void> {
    // Looking up the names of printers that are off would hold the threads that files need too.
    const targets = distinct(hosts.filter((host) => isIPv4(host)));
    const key = JSON.stringify([this.#system.networkInterfaces(), targets]);
    if (key === this.#routedFor) return;
    const toShop = [];
    for (const target of targets) {
      const source = await this.#system.sourceAddressFor(target);
      if (source !== null && source !== target) toShop.push(source);
    }
    this.#routes = { toShop, toInternet: await this.#system.sourceAddressFor(INTERNET) };
    this.#routedFor = key;
  }

  /** Only the shop's network counts: a VPN or a virtual machine's network is usually public, and should be. */
  async #readProfile(): Promise<void> {
    const [address = ''] = this.names().addresses;
    const last = this.#profile;
    const at = performance.now();
    if (address === last.address && at - last.at < PROFILE_MS[last.isPublic ? 'warned' : 'quiet']) return;
    const isPublic = (await this.#system.addressesOnPublicNetworks()).includes(address);
    this.#profile = { address, isPublic, at };
    if (isPublic !== last.isPublic) for (const listener of [...this.#listeners]) listener();
  }
}
