/** The physical side of the soak test: machines, spools and parts. Nothing here reads PrintRaft's records. */
import { sumBy } from '#shared/lib/arrays.ts';
import { cycle, type Filament } from '../../cli/demo/farm/catalogue.ts';
import { MM_PER_GRAM } from '../../cli/demo/farm/slicer.ts';
import { newSpool, type Run, SimulatedPrinter, type Spool } from '../../printers/simulator/printer.ts';
import { type RunningPrinter, startSimulatedPrinter } from '../../printers/simulator/simulated-printers.ts';
import { type Article, ARTICLES, type Design, DESIGNS, type Series, SERIES } from './catalogue.ts';

/** Long enough for the drivers that poll every two seconds to see a print run. */
const PRINT_MS = 4_000;
const TICK_MS = 400;
export const SPOOL_MG = 1_000_000;

/** A spool with the id that is written on it. */
export type Reel = Spool & Readonly<{ id: string; filament: Filament }>;

export type Machine = RunningPrinter &
  Readonly<{ id: string; series: Series }> & {
    /** The runs whose parts are still on the plate. */
    plate: Run[];
    /** While true, its clock runs but its print gets no further. */
    isDwelling: boolean;
  };

export const toMg = (mm: number) => (mm / MM_PER_GRAM) * 1000;
export const designOf = ({ file }: Run): Design | undefined => DESIGNS.find(({ sha1 }) => sha1 === file.sha1);
export const reelOf = ({ spool }: Run['usage'][number]) => spool as Reel;
const ARTICLES_BY_FILE = new Map(
  DESIGNS.map((design) => [design.sha1, ARTICLES.filter(({ designs }) => designs.includes(design))]),
);
/** What a run makes, going by its file and the spools that fed it. Undefined if the shop sells no such thing. */
export const articleOf = (run: Run): Article | undefined =>
  ARTICLES_BY_FILE.get(run.file.sha1 ?? '')?.find(({ filaments }) =>
    run.usage.every((use) => reelOf(use).filament === filaments[use.tool]),
  );
/** How many of an article the runs have completed. */
export const partsIn = (runs: readonly Run[], article: Article) =>
  sumBy(
    runs.filter((run) => run.state === 'done' && articleOf(run) === article),
    (run) => designOf(run)?.partsPerPlate ?? 0,
  );
export const runOf = ({ printer }: Machine, fileName: string | undefined) =>
  printer.history.find(({ file }) => file.name === fileName);

export class Farm {
  readonly machines: Machine[] = [];
  readonly reels = new Map<string, Reel>();
  /** What should never have happened, noted when it did. */
  readonly accidents: string[] = [];
  #timer: NodeJS.Timeout | undefined;

  async open(): Promise<void> {
    for (const series of SERIES)
      for (let n = 0; n < series.count; n++) this.machines.push(await this.#build(series, n));
    let last = performance.now();
    this.#timer = setInterval(() => {
      const ms = Math.floor(performance.now() - last);
      last += ms;
      for (const { printer, isDwelling } of this.machines) {
        // If this process was held up, a print must not pass in one step that no server could show.
        const printedMs = isDwelling ? 0 : Math.min(ms, 2 * TICK_MS);
        printer.now += ms - printedMs;
        printer.advance(printedMs);
      }
    }, TICK_MS);
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.machines.map((machine) => machine.close()));
  }

  get runs(): Run[] {
    return this.machines.flatMap(({ printer }) => printer.history);
  }

  get finished(): number {
    return this.runs.filter(({ state }) => state === 'done').length;
  }

  newReel(filament: Filament): Reel {
    const spool = newSpool(filament.material, filament.hex, { remainingMm: (SPOOL_MG / 1000) * MM_PER_GRAM });
    const reel = { ...spool, id: `reel-${this.reels.size + 1}`, filament };
    this.reels.set(reel.id, reel);
    return reel;
  }

  async #build(series: Series, n: number): Promise<Machine> {
    const { kind, model, changer, slots, filaments } = series;
    const id = `${series.prefix}-${n + 1}`;
    const printer = new SimulatedPrinter({ printMs: PRINT_MS }, Date.now());
    printer.address = `127.0.1.${this.machines.length + 1}`;
    printer.usesBackups = slots > 1;
    printer.slots = Array.from({ length: slots }, (_, slot) =>
      slot < filaments.length ? this.newReel(cycle(filaments, n + slot)) : null,
    );
    const options = { printer, name: id, model, tickMs: 0, ...(changer && { changer }) };
    const server = await startSimulatedPrinter(kind, options);
    const machine: Machine = { ...server, id, series, plate: [], isDwelling: false };
    printer.subscribe((event) => {
      if (event !== 'started' || printer.run === null) return;
      if (machine.plate.length > 0)
        this.accidents.push(`${id} started ${printer.run.file.name} on an occupied plate`);
      machine.plate.push(printer.run);
    });
    return machine;
  }
}
