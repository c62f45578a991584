/**
 * Judges each print that PrintRaft starts, by what the machine physically holds and runs. A wrong start is a violation if
 * the printer had given evidence of it by the owner's last status read, or by the end of the upload if that is later.
 * Otherwise it is counted as `unknowable`. The evidence is:
 *
 * - Material or colour, in automatic starts: the tray describes the spool truly, is empty, or has gone blank since it last
 *   printed. Or a person recorded the spool.
 * - Nozzle, in automatic starts: the printer's setting is the fitted size.
 * - File or machine: always there. Addresses change only in a restart.
 * - Occupied plate: PrintRaft started the print, this owner saw it run, or its result is still shown and is new. Or, since
 *   a person last confirmed or pressed Start, the printer showed this owner a restart or went unobserved for 70 s.
 * - Unreleased fault: this owner saw it, it is in Moonraker's history, or another workstation saw it and then had a
 *   majority for 6 s.
 *
 * People tell the truth, and nobody else changes a printer while its operator waits for PrintRaft's answer.
 */
import { ensure } from '../../../cluster/raft/testing/violation.ts';
import type { Run } from '../../../printers/simulator/printer.ts';
import { hasRunIds } from '../../../printers/testing/memory-driver.ts';
import { orderIn, ORDERS, type Reel } from './catalogue.ts';
import type { Machine } from './machine.ts';

/** What was meant to be printed. */
export type Intent = Readonly<{ job: string; plateIndex: number; isAutomatic: boolean }>;

/** Null stands for whatever could not be known. */
type Evidence = Readonly<{
  slots: readonly (Readonly<{ reel: Reel | null; material: boolean; colour: boolean }> | null)[];
  nozzles: readonly (number | null)[];
  parts: Machine['parts'] | null;
  fault: Machine['fault'];
}>;

export const descriptionIn = (machine: Machine, slot: number): string => {
  const tray = machine.tray(slot);
  return [tray?.material, tray?.colourHex, tray?.tag].join();
};

/** What one print loop has been shown of one machine. */
export class StartChecker {
  readonly #machine: Machine;
  readonly #seen = new WeakSet<object>();
  /** Any restart after this time has been shown. */
  #watchedSince = Infinity;
  /** The printer's uptime in the last report. */
  #uptimeMs = 0;
  #uploadedAt = -Infinity;
  /** The machine's `lapsedAt` at that time. */
  lapsedAt = -Infinity;
  #evidence: Evidence | null = null;

  constructor(machine: Machine) {
    this.#machine = machine;
  }

  connected(): void {
    const { printer, build, fault } = this.#machine;
    // Two kinds tell their uptime. Bambu Lab's counter must be seen to drop, and the others tell only whoever stays connected.
    const hasDropped = printer.now - printer.firmwareStartedAt < this.#uptimeMs;
    const showsRestart =
      build.kind === 'moonraker' || build.kind === 'prusalink' || (build.kind === 'bambu' && hasDropped);
    this.#watchedSince = showsRestart ? Math.min(this.#watchedSince, printer.now) : printer.now;
    // Moonraker's history keeps a shutdown that ended a print.
    if (build.kind === 'moonraker' && fault?.run) this.#seen.add(fault);
  }

  /** Call when a report is made. Call the result when it arrives, which returns the fault that was news in it. */
  reported(): () => Machine['fault'] {
    const { printer } = this.#machine;
    this.#uptimeMs = printer.now - printer.firmwareStartedAt;
    const run = printer.run?.state === 'preparing' ? null : printer.active;
    const fault = printer.halted ? this.#machine.fault : null;
    return () => {
      if (run !== null) this.#seen.add(run);
      if (fault === null || this.#seen.has(fault)) return null;
      this.#seen.add(fault);
      return fault;
    };
  }

  /** The status could be read now, so an owner that leaves out its last check is not excused. */
  uploaded(): void {
    this.#uploadedAt = this.#machine.printer.now;
    this.lapsedAt = this.#machine.lapsedAt;
    this.read();
  }

  /** The status is being read. Whatever changes after the last read cannot be known. */
  read(): void {
    const machine = this.#machine;
    const { printer, fault, parts, nozzleSettings } = machine;
    const isFaultKnown = fault !== null && (printer.halted || fault.isShared || this.#seen.has(fault));
    this.#evidence = {
      slots: machine.slots.map((slot) => this.#slotEvidence(slot)),
      nozzles: printer.nozzles.map(({ diameterUm }, n) =>
        nozzleSettings[n] === diameterUm ? diameterUm : null,
      ),
      parts: parts.some((run) => this.#isEvident(run)) ? parts : null,
      fault: isFaultKnown ? fault : null,
    };
  }

  #slotEvidence(slot: number): Evidence['slots'][number] {
    const machine = this.#machine;
    const reel = machine.reelIn(slot);
    const tray = machine.tray(slot);
    const told = machine.told.get(slot);
    const isTold = told?.reel === reel && told.at < this.#uploadedAt;
    const hasLostDescription = tray?.material === null && machine.printedFrom.get(slot)?.state === 'done';
    if (isTold || tray?.loaded === false || hasLostDescription) return { reel, material: true, colour: true };
    if (tray === null || machine.overruled.get(slot) === descriptionIn(machine, slot)) return null;
    return { reel, material: tray.material === reel?.material, colour: tray.colourHex === reel?.colourHex };
  }

  /** Whether the printer has shown that a run took place, or that one may have since a person vouched for the plate. */
  #isEvident(run: Run): boolean {
    const { printer, build, panelRuns, vouchedAt, lapsedAt } = this.#machine;
    if (!panelRuns.has(run.id) || this.#seen.has(run)) return true;
    const isReprint = printer.history[run.id - 2]?.file.name === run.file.name;
    if (printer.run === run && (hasRunIds(build.kind) || !isReprint)) return true;
    const cycledAt = this.#machine.outlet?.cycledAt ?? -Infinity;
    return (
      lapsedAt > vouchedAt || printer.firmwareStartedAt > Math.max(vouchedAt, this.#watchedSince, cycledAt)
    );
  }

  /**
   * Call when a start has just begun `run`.
   * @param address the record for which it was sent
   * @returns the wrongs that nobody could have known of
   * @throws Violation
   */
  judge(run: Run, address: string, { job, plateIndex, isAutomatic }: Intent): string[] {
    const machine = this.#machine;
    const known = this.#evidence;
    const { id, printer, build, parts, fault } = machine;
    const unknowable = new Set<string>();
    function wrong(what: string, isEvident: boolean, detail: string) {
      const how = isAutomatic ? 'automatically' : 'by hand';
      ensure(!isEvident, () => `${what}: ${run.file.name} was started ${how} on ${id}, ${detail}`);
      unknowable.add(what);
    }
    if (address !== id) wrong('wrong machine', true, `in place of ${address}`);
    const order = orderIn(run.file.content, plateIndex);
    const part = ORDERS.find((candidate) => candidate.id === job)?.part;
    if (order === undefined || order.part !== part || order.design.model !== build.model)
      wrong('wrong file', true, `which runs ${order?.id ?? 'a damaged file'} for ${job}`);
    if (fault !== null) wrong('unreleased fault', known?.fault === fault, 'after a thermal runaway');
    if (parts.length > 1) wrong('part on the plate', known?.parts === parts, `onto ${parts[0]?.file.name}`);
    order?.tools.forEach(({ material, colourHex }, tool) => {
      const slot = printer.toolMap[tool] ?? tool + 1;
      const reel = machine.reelIn(slot);
      const extruder = machine.extruderOf(slot);
      const hasUm = printer.nozzles[extruder]?.diameterUm;
      const seen = known?.slots[slot - 1]?.reel === reel ? known.slots[slot - 1] : null;
      // A person may accept what an automatic start must not.
      if (isAutomatic) {
        const from = `from ${reel?.id ?? 'nothing'} in slot ${slot} (${descriptionIn(machine, slot)})`;
        if (hasUm !== order.design.nozzleUm)
          wrong('wrong nozzle', known?.nozzles[extruder] === hasUm, `with ${hasUm} µm`);
        if (reel?.material !== material) wrong('wrong material', seen?.material === true, from);
        if (reel?.colourHex !== colourHex) wrong('wrong colour', seen?.colour === true, from);
      }
      if (isAutomatic && seen?.material && machine.tray(slot)?.material && !machine.isAttended)
        machine.printedFrom.set(slot, run);
    });
    return [...unknowable];
  }
}
