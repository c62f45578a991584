/**
 * Looks for the workstations of the shop that a backup was made in. They are not told about the restore: they could
 * not verify it, and trying out a backup must not disturb a working shop.
 */
import { formatAddress } from '#shared/contract/address.ts';
import type { Address } from '../../cluster/transport/types.ts';
import type { Original } from './notice.ts';

export type OriginalShopPorts = Readonly<{
  addressesOf: (original: Original) => readonly Address[];
  /** Resolves with the key fingerprint of the member that answers there, or null if none does. */
  identify: (address: Address) => Promise<string | null>;
  onChange: () => void;
}>;

const CHECK_INTERVAL_MS = 10_000;

export class OriginalShop {
  readonly #members: readonly Original[];
  readonly #ports: OriginalShopPorts;
  /** The original members' addresses that now belong to another workstation, often this one. */
  readonly #reused = new Set<string>();
  #running: readonly string[] = [];
  /** When the next check is due, in monotonic ms. Infinity while one is running. */
  #nextCheckAt = 0;

  constructor(members: readonly Original[], ports: OriginalShopPorts) {
    this.#members = members;
    this.#ports = ports;
  }

  /** The names of the original shop's members that answered the last check. */
  get running(): readonly string[] {
    return this.#running;
  }

  /** Call periodically. Never rejects. */
  async check(): Promise<void> {
    if (this.#members.length === 0 || performance.now() < this.#nextCheckAt) return;
    this.#nextCheckAt = Infinity;
    const addresses = this.#members.flatMap(this.#ports.addressesOf);
    const targets = new Map(addresses.map((address) => [formatAddress(address), address]));
    const keys = await Promise.all([...targets.values()].map((address) => this.#keyAt(address)));
    this.#nextCheckAt = performance.now() + CHECK_INTERVAL_MS;
    const before = this.#running;
    this.#running = this.#members.filter(({ key }) => keys.includes(key)).map(({ name }) => name);
    if (this.#running.join() !== before.join()) this.#ports.onChange();
  }

  async #keyAt(address: Address): Promise<string | null> {
    if (this.#reused.has(formatAddress(address))) return null;
    const key = await this.#ports.identify(address);
    if (key !== null && !this.#members.some((member) => member.key === key))
      this.#reused.add(formatAddress(address));
    return key;
  }
}
