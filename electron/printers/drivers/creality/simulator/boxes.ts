/** Presents a simulated printer's slots as CFS boxes of four, followed by the spool holder. */
import type { SimulatedPrinter } from '../../../simulator/printer.ts';
import type { Match } from './commands.ts';

const nameOf = (index: number) => `T${Math.floor(index / 4) + 1}${'ABCD'.charAt(index % 4)}`;
const toolOf = (id: string) => (Number(id[1]) - 1) * 4 + 'ABCD'.indexOf(id.charAt(2));
const slotOf = ({ boxId, materialId }: Match) => (boxId - 1) * 4 + materialId + 1;

export class SimulatedBoxes {
  readonly count: number;
  /** Whether the current or last print uses the CFS. */
  isEnabled = true;
  readonly #printer: SimulatedPrinter;
  /** By file name. */
  readonly #matches = new Map<string, readonly Match[]>();

  /** With the changer `cfs`, or with several slots, it has as many boxes as its slots need. */
  constructor(printer: SimulatedPrinter, changer: string | undefined) {
    if (changer !== undefined && changer !== 'cfs') throw new Error(`Unknown changer: ${changer}`);
    const needed = Math.min(4, Math.ceil(Math.max(0, printer.slots.length - 1) / 4));
    this.count = Math.max(needed, changer === undefined ? 0 : 1);
    this.#printer = printer;
  }

  get holder(): number {
    return this.count * 4 + 1;
  }

  match(file: string, list: readonly Match[]): void {
    this.#matches.set(file, list);
  }

  /** As the file list shows it. */
  matchOf(file: string): string {
    return (this.#matches.get(file) ?? [])
      .map((match) => `${match.id}=${nameOf(slotOf(match) - 1)} `)
      .join('');
  }

  /** Ties the tools to slots for a start. Without the CFS, all take whatever is on the holder. */
  prepare(file: string, usesCfs: boolean): void {
    this.isEnabled = usesCfs;
    this.#printer.toolMap = usesCfs ? [] : Array.from({ length: 16 }, () => this.holder);
    if (!usesCfs) return;
    for (const match of this.#matches.get(file) ?? [])
      this.#printer.toolMap[toolOf(match.id)] = slotOf(match);
  }

  info() {
    const { active, toolMap } = this.#printer;
    const ids = Array.from({ length: this.count }, (_, index) => index + 1);
    const holder = { ...this.#material(this.holder, 0), state: 1, editStatus: 2 };
    const colorMatch = Array.from({ length: Math.max(4, active ? toolMap.length : 0) }, (_, tool) => {
      const index = ((active && this.isEnabled ? toolMap[tool] : undefined) ?? tool + 1) - 1;
      return { id: nameOf(tool), boxId: Math.floor(index / 4) + 1, materialId: index % 4 };
    });
    const boxes = ids.map((id) => ({
      id,
      state: 1,
      type: 0,
      temp: 27,
      humidity: 40,
      sn: `CFS${id}`,
      materials: [0, 1, 2, 3].map((index) => this.#material((id - 1) * 4 + index + 1, index)),
    }));
    return {
      same_material: [],
      materialBoxs: [{ id: 0, state: 0, type: 1, materials: [holder] }, ...boxes],
      colorMatch,
      enable: Number(this.isEnabled),
    };
  }

  #material(slot: number, id: number) {
    const spool = this.#printer.described(slot);
    return {
      id,
      vendor: spool ? 'Generic' : '',
      type: spool?.material ?? '',
      name: spool ? `Generic ${spool.material}` : '',
      rfid: spool ? '00001' : '',
      color: spool ? `#0${spool.colourHex.slice(1)}` : '',
      minTemp: spool ? 190 : 0,
      maxTemp: spool ? 240 : 0,
      percent: 100,
      state: spool ? 1 : 0,
      selected: Number(this.#printer.feeding === slot),
      editStatus: spool ? 1 : 0,
    };
  }
}
