/**
 * Keeps Moonraker's reports out of the log while the printer's owner meters the same print. They come every five
 * seconds, for hours. See docs/development/filament.md.
 */
import { randomUUID } from 'node:crypto';
import { principalId } from '#shared/domain/access/permissions.ts';
import type { InternalCommand } from '#shared/domain/commands.ts';
import type { Print, Spool } from '#shared/domain/model.ts';
import { printUnderWay } from '#shared/domain/prints/lookup.ts';
import { balanceOf } from '#shared/domain/spools/schema.ts';
import { NG_PER_MG } from '#shared/domain/spoolman/schema.ts';
import { MAX_USUAL_REPORT_MG } from '#shared/domain/spoolman/use.ts';
import { sumBy } from '#shared/lib/arrays.ts';
import type { AuthorizedWorkstation } from '../../../api/authorize.ts';
import { Unavailable, UnknownOutcome, type Workstation } from '../../../api/workstation-interface.ts';
import { type Resource, SPOOLS } from './views.ts';

export type Report = Extract<InternalCommand, { type: 'spoolman.use' }>;
type Sender = Pick<AuthorizedWorkstation, 'execute' | 'principal'>;

type Held = {
  readonly print: string;
  readonly spool: string;
  /** Sends the report to the log with the client's token. */
  readonly sender: Sender;
  mg: number;
  /** The part of `mg` that came after the spool's weighing at `weighedAt`. */
  sinceWeighingMg: number;
  weighedAt: number | null;
  /** When the latest report arrived, by `performance.now`. */
  lastAt: number;
};

export class HeldReports {
  static readonly #instances = new WeakMap<Workstation, HeldReports>();

  /** Returns the workstation's instance. Its listeners share one, so that they all show the same weight. */
  static of(workstation: Workstation): HeldReports {
    const reports = this.#instances.get(workstation) ?? new HeldReports(workstation);
    this.#instances.set(workstation, reports);
    return reports;
  }

  readonly #workstation: Workstation;
  readonly #listeners = new Set<(spool: Spool) => void>();
  #held: readonly Held[] = [];
  /** Functions that resend the reports whose outcome is unknown, each with its original idempotency key. */
  #unanswered: (() => Promise<void>)[] = [];
  #unwatch: (() => void) | null = null;

  private constructor(workstation: Workstation) {
    this.#workstation = workstation;
  }

  /** Spools as clients should see them. */
  readonly spools: Resource<Spool> = {
    ...SPOOLS,
    view: (spool, shop) => SPOOLS.view(this.#deductedFrom(spool), shop),
  };

  /** Resolves with false if the caller must execute the report itself. */
  async hold(report: Report, sender: Sender): Promise<boolean> {
    const { shop } = this.#workstation;
    const named = shop.tokens.get(principalId(sender.principal))?.printer ?? report.sender;
    const spool = shop.spools.get(report.id);
    const printer = shop.printers.get(named ?? (report.isLength ? spool?.printer : null));
    const print = printUnderWay(printer, (id) => shop.prints.get(id));
    if (spool === undefined || print === undefined) return false;
    const mg = report.mg + (report.ng ?? 0) / NG_PER_MG;
    // The first report for a spool tells the log which one is feeding.
    const isFirst = !print.reports.spools.some((one) => one.spool === spool.id);
    if (isFirst || mg < 0 || mg > MAX_USUAL_REPORT_MG || !this.#isMetered(print)) {
      await this.flush((held) => held.print === print.id);
      return false;
    }
    const { weighedAt } = spool;
    let held = this.#held.find((one) => one.print === print.id && one.spool === spool.id);
    if (held === undefined) {
      held = { print: print.id, spool: spool.id, sender, mg: 0, sinceWeighingMg: 0, weighedAt, lastAt: 0 };
      this.#held = [...this.#held, held];
    }
    held.mg += mg;
    held.sinceWeighingMg = mg + (held.weighedAt === weighedAt ? held.sinceWeighingMg : 0);
    held.weighedAt = weighedAt;
    held.lastAt = performance.now();
    const flushEnded = () => queueMicrotask(() => void this.flush((one) => !this.#isRunning(one)));
    this.#unwatch ??= this.#workstation.watch({ changes: flushEnded, reset: flushEnded });
    for (const listener of this.#listeners) listener(spool);
    return true;
  }

  /** Whether the print's amount would still be known if this workstation lost what it holds. */
  #isMetered({ printer, attempt }: Print): boolean {
    const status = this.#workstation.printers.statuses().get(printer);
    const isLive = status?.stale === false && status.state !== 'offline' && attempt?.state !== 'unknown';
    return isLive && status.filamentUsedMm !== null;
  }

  #isRunning({ print }: Held): boolean {
    return this.#workstation.shop.prints.get(print)?.outcome === 'running';
  }

  #deductedFrom(spool: Spool): Spool {
    const reports = this.#held.filter(
      (one) => one.spool === spool.id && one.weighedAt === spool.weighedAt && this.#isRunning(one),
    );
    const mg = sumBy(reports, 'sinceWeighingMg');
    if (mg === 0) return spool;
    const exactMg = mg + spool.spoolman.remainderNg / NG_PER_MG;
    const balanceMg = balanceOf(spool) - Math.round(exactMg);
    const remainderNg = (exactMg - Math.round(exactMg)) * NG_PER_MG;
    const spoolman = { ...spool.spoolman, overdrawnMg: Math.max(0, -balanceMg), remainderNg };
    return { ...spool, remainingMg: Math.max(0, balanceMg), spoolman };
  }

  /** Calls `listener` whenever more is held for a spool. Returns an unsubscribe function. */
  watch(listener: (spool: Spool) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Commits the selected reports. Never rejects. */
  async flush(isDue: (held: Held) => boolean = () => true): Promise<void> {
    const due = this.#held.filter(isDue);
    this.#held = this.#held.filter((held) => !due.includes(held));
    const sends = [...this.#unanswered.splice(0), ...due.map((held) => this.#sending(held))];
    await Promise.all(sends.map((send) => send()));
    if (this.#held.length + this.#unanswered.length > 0) return;
    this.#unwatch?.();
    this.#unwatch = null;
  }

  #sending({ print, spool, sender, mg, lastAt }: Held): () => Promise<void> {
    const held = { print, ageMs: Math.round(performance.now() - lastAt) };
    const command = { type: 'spoolman.use', id: spool, mg: Math.round(mg), isLength: true, held } as const;
    const key = `reports/${randomUUID()}`;
    const send = async () => {
      try {
        await sender.execute(command, { key });
      } catch (error) {
        // Any other failure means that the token was revoked, and the owner's reading stands.
        if (error instanceof Unavailable || error instanceof UnknownOutcome) this.#unanswered.push(send);
      }
    };
    return send;
  }
}
