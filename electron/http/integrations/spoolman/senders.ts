/** Tells by its source address which printer a usage report is from. See docs/development/filament.md. */
import { lookup } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { principalId } from '#shared/domain/access/permissions.ts';
import type { Printer } from '#shared/domain/model.ts';
import { isConnected } from '#shared/domain/machines/connected.ts';
import { printUnderWay } from '#shared/domain/prints/lookup.ts';
import { hostOf } from '#shared/drivers/address.ts';
import type { AuthorizedWorkstation } from '../../../api/authorize.ts';
import type { Report } from './writes.ts';

const CACHE_MS = 10 * 60_000;
/** Moonraker repeats a report that is not answered soon. */
const LOOKUP_MS = 1_000;

/**
 * Whether a report would change nothing: its printer is connected, and has named the spool during this print already.
 * Moonraker reports every five seconds, for hours, so these stay out of the log.
 */
export function isRepeat(
  { shop, principal }: AuthorizedWorkstation,
  { id, isLength, sender }: Report,
): boolean {
  const named = shop.tokens.get(principalId(principal))?.printer ?? sender;
  const printer = shop.printers.get(named ?? (isLength ? shop.spools.get(id)?.printer : null));
  const print = printUnderWay(printer, (printId) => shop.prints.get(printId));
  return (
    isConnected(printer) && print !== undefined && print.reportedSpools.some(({ spool }) => spool === id)
  );
}

export class Senders {
  /** The IP addresses that each printer's host name resolves to. */
  readonly #addresses = new Map<string, Promise<readonly string[]>>();

  /**
   * Resolves with the id of the printer that sent a report, judging by its source address. Resolves with undefined if
   * the token or the spool already identifies the printer, or if the address does not.
   */
  async printerOf(
    { shop, printers, principal }: AuthorizedWorkstation,
    { id, isLength }: Report,
    ip: string,
  ): Promise<string | undefined> {
    const isPrinting = (printer: Printer | undefined) =>
      printUnderWay(printer, (print) => shop.prints.get(print)) !== undefined;
    const holder = shop.printers.get(shop.spools.get(id)?.printer);
    if (!isLength || shop.tokens.get(principalId(principal))?.printer) return undefined;
    // The address of an unconnected printer is not known, so the report may be its own.
    if (holder !== undefined && (!isConnected(holder) || isPrinting(holder))) return undefined;

    const statuses = printers.statuses();
    const answering = [...shop.printers.values()]
      .filter(isConnected)
      .filter(
        (printer) => isPrinting(printer) || (statuses.get(printer.id)?.state ?? 'offline') !== 'offline',
      );
    const addresses = await Promise.all(answering.map(({ connection }) => this.#resolve(connection.url)));
    const there = answering.filter((_, n) => addresses[n]?.includes(ip.replace(/^::ffff:/, '')));
    if (there.some((printer) => printer.id === holder?.id)) return undefined;
    // One computer can run several printers.
    const [only, another] = there.length > 1 ? there.filter(isPrinting) : there;
    return another === undefined ? only?.id : undefined;
  }

  #resolve(url: string): Promise<readonly string[]> {
    const host = hostOf(url).replace(/^\[(.*)\]$/, '$1');
    const cached = this.#addresses.get(host);
    if (cached !== undefined) return cached;
    const found = lookup(host, { all: true }).then(
      (all) => all.map(({ address }) => address),
      () => [],
    );
    const prompt = Promise.race([found, sleep(LOOKUP_MS, [], { ref: false })]);
    this.#addresses.set(host, prompt);
    void found.then(() => {
      this.#addresses.set(host, found);
      setTimeout(() => this.#addresses.delete(host), CACHE_MS).unref();
    });
    return prompt;
  }
}
