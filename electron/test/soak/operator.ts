/** A person who does what Today asks and nothing else, and answers from what the machine shows. */
import { setTimeout as delay } from 'node:timers/promises';
import type { AttentionItem, ItemOf } from '#shared/attention/item.ts';
import type { SingleInput } from '#shared/domain/commands.ts';
import type { Print, Printer } from '#shared/domain/model.ts';
import type { Filament } from '../../cli/demo/farm/catalogue.ts';
import { STOCKED } from './catalogue.ts';
import type { Client } from './client.ts';
import { type Farm, type Machine, type Reel, reelOf, runOf, toMg } from './farm.ts';
import type { Sales } from './sales.ts';
import { recordReel } from './set-up.ts';

/** A tray's report counts once it has lasted two seconds, and no person is quicker than that. */
const RELOAD_MS = 3_000;

/** These only inform, or go away by themselves. */
const IGNORED = new Set([
  'offline',
  'unreachable',
  'readOnly',
  'workstationDown',
  'warning',
  'lateOrder',
  'samePart',
  'quantity',
  'notReady',
  'waiting',
]);

export class Operator {
  /** How often each kind of item was dealt with. */
  readonly handled = new Map<string, number>();
  /** The prints whose filament PrintRaft asked about, and was told. */
  readonly weighed = new Set<string>();
  /** When a start that never reached it was last settled, by printer. */
  readonly requeuedAt = new Map<string, number>();
  /** As it was last read. */
  today: readonly AttentionItem[] = [];
  readonly #client: Client;
  readonly #farm: Farm;
  readonly #sales: Sales;
  /** By printer, or by item. */
  readonly #tasks = new Map<string, Promise<void>>();
  #failure: Error | null = null;

  constructor(client: Client, farm: Farm, sales: Sales) {
    this.#client = client;
    this.#farm = farm;
    this.#sales = sales;
  }

  /** Whether the last round found nothing to do. */
  get isIdle(): boolean {
    return this.#tasks.size === 0 && this.today.every(({ kind }) => IGNORED.has(kind));
  }

  /** Reads Today, and begins the first step for each printer. Rejects if an earlier step has failed. */
  async round(): Promise<void> {
    if (this.#failure) throw this.#failure;
    // What Today says about these may be settled by the time that it arrives.
    const busy = new Set(this.#tasks.keys());
    this.today = (await this.#client.get<{ items: AttentionItem[] }>('attention')).items;
    for (const item of this.today) {
      const isAtMachine = item.subject.type === 'printer' && item.kind !== 'usage';
      const key = isAtMachine ? item.subject.id : item.id;
      if (IGNORED.has(item.kind) || busy.has(key) || this.#tasks.has(key)) continue;
      this.handled.set(item.kind, (this.handled.get(item.kind) ?? 0) + 1);
      if (item.kind !== 'plate') this.#client.log(`Today: ${JSON.stringify(item)}`);
      const machine = this.#farm.machines.find(({ id }) => id === item.subject.id);
      const task = (machine ? this.#tend(machine, item) : this.#manage(item))
        .catch((cause: unknown) => (this.#failure ??= cause as Error))
        .then(() => void this.#tasks.delete(key));
      this.#tasks.set(key, task);
    }
  }

  async #manage(item: AttentionItem): Promise<unknown> {
    switch (item.kind) {
      case 'readyOrders':
        for (const { id } of item.orders) await this.#sales.deliver(id);
        return;
      case 'stock':
        for (const filament of STOCKED) {
          const isLow = item.filaments.some(({ id }) => id === filament.id);
          if (
            isLow ||
            item.shortages.some(({ colour }) => colour === filament.hex || colour === filament.colour)
          )
            await this.#buy(filament);
        }
        return;
      case 'colour':
        for (const { id } of item.jobs) await this.#client.execute({ type: 'job.edit', id, anyColour: true });
        return;
      case 'held':
        for (const { id } of item.jobs) await this.#client.execute({ type: 'job.hold', id, held: false });
        return;
      default:
        throw new Error(`Today asks for something unexpected: ${JSON.stringify(item)}`);
    }
  }

  async #tend(machine: Machine, item: AttentionItem): Promise<unknown> {
    const { id, printer } = machine;
    const execute = (command: SingleInput) => this.#client.execute(command);
    switch (item.kind) {
      case 'plate':
        return this.#clearPlate(machine, item.after, false);
      case 'failures': {
        const { connection } = await this.#client.get<Printer>(`printers/${id}`);
        return this.#clearPlate(machine, connection?.lastPrint ?? null, true);
      }
      case 'start':
        return execute({ type: 'job.start', id: item.job.id, printer: id });
      case 'spoolChange':
        return this.#changeSpools(machine, item);
      case 'slots':
        for (const { slot } of item.slots) await this.#recordSlot(machine, slot);
        return;
      case 'runout':
      case 'paused':
        return this.#resume(machine, item);
      case 'fault':
        if (printer.halted) printer.reboot();
        return item.action === 'release' && execute({ type: 'printer.release', id });
      case 'failed':
        return execute({ type: 'print.fail', id: item.print.id, retry: true });
      case 'notStarted':
        return execute({ type: 'printer.dismiss', id });
      case 'unknownOutcome':
        return this.#settle(machine, item);
      case 'usage':
        return this.#weigh(machine, item.print.id);
      default:
        return this.#manage(item);
    }
  }

  async #buy(filament: Filament): Promise<Reel> {
    const reel = this.#farm.newReel(filament);
    await this.#client.require('POST', 'commands', recordReel(reel));
    return reel;
  }

  async #clearPlate(machine: Machine, after: string | null, resume: boolean): Promise<void> {
    if (machine.printer.active) return;
    machine.plate = [];
    await this.#client.execute({ type: 'printer.clear', id: machine.id, after, resume });
  }

  async #changeSpools(machine: Machine, { loads }: ItemOf<'spoolChange'>): Promise<void> {
    for (const { spool, slot } of loads) {
      const reel = this.#farm.reels.get(spool) ?? null;
      const source = this.#farm.machines.find(({ printer }) => reel && printer.slots.includes(reel));
      const printers = [...new Set([machine.printer, source?.printer ?? machine.printer])];
      if (printers.some(({ active, task }) => active ?? task)) return;
      // A printer that is being loaded takes no start, so the records and the slots change as one.
      for (const printer of printers) printer.occupy('filament');
      if (
        await this.#client.execute({
          type: 'spool.move',
          id: spool,
          printer: machine.id,
          slot,
          replace: true,
        })
      ) {
        const replaced = source === machine ? (machine.printer.slots[slot - 1] ?? null) : null;
        source?.printer.load(source.printer.slots.indexOf(reel) + 1, replaced);
        machine.printer.load(slot, reel);
      }
      for (const printer of printers) printer.occupy('filament', 0);
    }
  }

  async #recordSlot({ id, printer }: Machine, slot: number): Promise<unknown> {
    const reel = printer.slots[slot - 1] as Reel | null;
    if (reel) return this.#client.execute({ type: 'spool.link', id: reel.id, printer: id, slot });
    const last = printer.lastSpool(slot) as Reel | null;
    // A spool that runs out under a print is an item of its own.
    if (last === null || (printer.active && printer.currentSlot === slot)) return;
    return this.#client.execute({ type: last.remainingMm > 0 ? 'spool.move' : 'spool.retire', id: last.id });
  }

  async #resume({ id, printer }: Machine, item: ItemOf<'runout' | 'paused'>): Promise<void> {
    if (printer.active?.state !== 'paused') return;
    const slot = printer.currentSlot;
    if (!printer.slots[slot - 1]) {
      const empty = printer.lastSpool(slot) as Reel;
      await delay(RELOAD_MS);
      const reel = await this.#buy(empty.filament);
      printer.load(slot, reel);
      const change = { id, slot, from: empty.id, spool: reel.id, retire: true };
      if (!(await this.#client.execute({ type: 'printer.changeSpool', ...change })))
        this.#farm.accidents.push(`${id}: a new spool was refused after ${JSON.stringify(item)}`);
    }
    const { ok, body } = await this.#client.send('POST', `printers/${id}/resume`, {});
    this.#client.log(`${id} resume ${ok ? '' : JSON.stringify(body)}`);
    // A Prusa printer that asks for attention can only be resumed at its panel.
    if (!ok) printer.resume();
  }

  async #settle(machine: Machine, item: ItemOf<'unknownOutcome'>): Promise<unknown> {
    const answer = await this.#client.send('GET', `prints/${item.print.id}`);
    const { id: print, job: id, attempt } = answer.body as Print;
    if (!answer.ok || id === null || attempt?.state !== 'unknown') return;
    const run = runOf(machine, attempt.fileName);
    if (run === undefined) {
      if (item.reason?.fileRemains) machine.printer.remove(attempt.fileName);
      this.requeuedAt.set(machine.id, Date.now());
      return this.#client.execute({ type: 'job.requeue', id, print });
    }
    if (run.endedAt === null) return;
    if (run.state === 'done') return this.#client.execute({ type: 'job.finish', id, print });
    // They do not weigh the scrap unless they are asked to.
    return this.#client.execute({ type: 'job.fail', id, print, retry: true });
  }

  async #weigh(machine: Machine, id: string): Promise<void> {
    const { attempt, usage: booked } = await this.#client.get<Print>(`prints/${id}`);
    const run = runOf(machine, attempt?.fileName);
    if (run === undefined) throw new Error(`Today asks about ${id}, which ${machine.id} never ran.`);
    const usage = run.usage.map((use) => ({
      figure: null,
      tool: use.tool,
      spool: reelOf(use).id,
      usedMg: Math.round(toMg(use.mm)),
    }));
    this.#client.log(`${id} was ${run.state}, and booked as ${JSON.stringify(booked)}`);
    if (await this.#client.execute({ type: 'print.correct', id, usage, reviewed: true }))
      this.weighed.add(id);
  }
}
