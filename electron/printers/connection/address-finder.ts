/** Looks for the new addresses of printers that no longer answer at their own. A person has to accept what it finds. */
import type { DiscoveredPrinter } from '#shared/contract/printer-discovery.ts';
import type { NewAddress } from '#shared/contract/printer-status.ts';
import type { Connection } from '#shared/domain/printers/connection-schema.ts';
import { isSameEndpoint } from '#shared/domain/printers/identity.ts';
import { hostOf, withHost } from '#shared/drivers/address.ts';
import { distinct } from '#shared/lib/arrays.ts';
import { canProve } from './dialer.ts';

/** Limits the addresses tried in one search, because any device can announce any number of printers. */
const MAX_PROBES_PER_PRINTER = 8;

export type FinderPorts = Readonly<{
  /** The stored connections of all the shop's printers, by printer id. */
  records: ReadonlyMap<string, Connection>;
  /** Returns the problem code of a printer's failed connection, or null if it is connected or nothing is known. */
  problemOf: (id: string) => string | null;
  discover: () => Promise<readonly DiscoveredPrinter[]>;
  /** Connects to `url`, and resolves with whether printer `id` proves its identity there. */
  proves: (id: string, url: string) => Promise<boolean>;
  onResult: (id: string, address: NewAddress | null) => void;
}>;

/** Each search asks twice, because some printers announce themselves only every few seconds. */
function isSearchDue(seconds: number): boolean {
  return [3, 10].includes(seconds % (seconds < 600 ? 60 : 300));
}

export class AddressFinder {
  readonly #ports: FinderPorts;
  /** For each missing printer, the new address at which it has proved its identity, or null if there is none yet. */
  #missing = new Map<string, string | null>();
  /** Seconds since the search schedule last restarted, which it does when a printer goes missing. */
  #seconds = 0;
  #isSearching = false;

  constructor(ports: FinderPorts) {
    this.#ports = ports;
  }

  /** Call once a second, with the printers that this workstation owns. Calls may overlap. */
  async tick(owned: readonly string[]): Promise<void> {
    const missing = owned.filter((id) => this.#ports.problemOf(id) !== null);
    // Printers that keep dropping out must not put the search off for ever.
    if (missing.some((id) => !this.#missing.has(id)) && (this.#missing.size === 0 || this.#seconds > 10))
      this.#seconds = 0;
    this.#missing = new Map(missing.map((id) => [id, this.#missing.get(id) ?? null]));
    if (missing.length === 0 || !isSearchDue(++this.#seconds) || this.#isSearching) return;
    this.#isSearching = true;
    await this.#search(missing).finally(() => (this.#isSearching = false));
  }

  async #search(missing: readonly string[]): Promise<void> {
    const { records, problemOf, discover, onResult } = this.#ports;
    const announced = await discover();
    const taken = [...records].flatMap(([id, { url }]) => (problemOf(id) === null ? url : []));
    const isFree = (url: string) => !taken.some((other) => isSameEndpoint(other, url));
    for (const id of missing) {
      const connection = records.get(id);
      // If a printer has lookalikes, a search cannot tell which of them it found.
      if (!connection?.identified || connection.lookalikes.length > 0) continue;
      const candidates = announced.filter(({ url }) => isFree(url));
      const address = canProve(connection)
        ? await this.#findByProof(id, connection, candidates, isFree)
        : this.#guess(id, connection, candidates);
      if (address !== null) taken.push(address.url);
      if (records.get(id)?.revision === connection.revision) onResult(id, address);
    }
  }

  async #findByProof(
    id: string,
    connection: Connection,
    announced: readonly DiscoveredPrinter[],
    isFree: (url: string) => boolean,
  ): Promise<NewAddress | null> {
    const { records, problemOf, proves } = this.#ports;
    // Printers that have swapped addresses need not announce themselves.
    const swapped = [...records].flatMap(([other, { kind, url }]) =>
      kind === connection.kind && problemOf(other) === 'identityChanged' ? url : [],
    );
    const urls = announced
      .filter((printer) => likeness(connection, printer) >= 0)
      .sort((a, b) => likeness(connection, b) - likeness(connection, a))
      // The stored address may go through a proxy on the same host, or name further ports.
      .flatMap(({ url }) => [withHost(connection.url, hostOf(url)), url]);
    const candidates = distinct([...swapped, ...urls]).filter((url) => url !== connection.url && isFree(url));
    const known = this.#missing.get(id);
    if (known && candidates.includes(known)) return { url: known, needsKey: false };
    // A list that is too long for one search is rotated, so that every address is tried eventually.
    const rest = candidates.splice(MAX_PROBES_PER_PRINTER / 2);
    const from = rest.length > MAX_PROBES_PER_PRINTER / 2 ? this.#seconds % rest.length : 0;
    for (const url of [...candidates, ...rest.slice(from), ...rest].slice(0, MAX_PROBES_PER_PRINTER)) {
      if (!this.#missing.has(id)) break;
      if (!(await proves(id, url))) continue;
      this.#missing.set(id, url);
      return { url, needsKey: false };
    }
    return null;
  }

  /** Picks an address without connecting to it, if the printer and one announcement are each other's best match. */
  #guess(id: string, connection: Connection, announced: readonly DiscoveredPrinter[]): NewAddress | null {
    const { records, problemOf } = this.#ports;
    const best = Math.max(0, ...announced.map((printer) => likeness(connection, printer)));
    const [found, another] = announced.filter((printer) => likeness(connection, printer) === best);
    if (found === undefined || another !== undefined || isSameEndpoint(found.url, connection.url))
      return null;
    const hasRival = [...records].some(
      ([other, rival]) => other !== id && problemOf(other) !== null && likeness(rival, found) >= best,
    );
    return hasRival ? null : { url: found.url, needsKey: true };
  }
}

/** Scores how well an announcement matches a printer: negative if it is another printer's, 0 if it has no clue. */
function likeness({ kind, identity, marks }: Connection, announced: DiscoveredPrinter): number {
  if (announced.kind !== kind) return -1;
  const plain = (text: string) => text.toLowerCase().replaceAll('-', '');
  const id = announced.serial ?? announced.id;
  const hasId = identity !== null && id !== undefined;
  if (hasId && plain(id) !== plain(identity)) return -1;
  const words = (text: string) => ` ${text.toLowerCase().replace(/[^\p{L}\p{N}_-]+/gu, ' ')} `;
  return 2 * Number(hasId) + Number(marks.name !== null && words(announced.name).includes(words(marks.name)));
}
