/** The parts of format 12, while they are being put together. Each plate belongs to one. */
import { colourOf, normalizeColour } from '../filaments/colours.ts';
import { materialFamily } from '../filaments/materials.ts';
import {
  byId,
  type Choice,
  entryOf,
  filamentsFor,
  findPart,
  findPlate,
  type LibraryFile,
  type Part,
  type PartPlate,
  plateName,
  type PlateRef,
  visibleFilaments,
} from '../library/plates.ts';
import { addCost, type Cost, type MadeOf, NO_COST, type StockEntry, stockKey } from '../library/stock.ts';
import type { Fields } from '../old-shop.ts';

/** What format 8 printed: one plate, in a material and colour. */
export type Design = Omit<Choice, 'part'> & Readonly<{ name: string; weightMg: number | null }>;
export type Counts = Readonly<{ stock: number; printed: number; printCost: Cost }>;
type NewPart = Part & Readonly<{ stock: readonly StockEntry[]; printed: number; printCost: Cost }>;

const keyOf = ({ fileId, plateIndex }: PlateRef) => `${fileId}/${plateIndex}`;

export class NewParts {
  readonly parts = new Map<string | null, NewPart>();
  readonly files: ReadonlyMap<string | null, LibraryFile>;
  /** The counter of the parts' ids. */
  next: number;
  /** By plate, the part that first had it. */
  readonly #owners = new Map<string, string>();

  constructor(files: readonly Fields[], next: number) {
    this.files = byId(files);
    this.next = next;
  }

  newId(): string {
    const id = `PT-${String(this.next++).padStart(4, '0')}`;
    return this.parts.has(id) ? this.newId() : id;
  }

  /** Adds a part, which gets the plate unless another has it. */
  add(id: string, name: string, createdAt: number, plate?: PlateRef): void {
    const plates: PartPlate[] = [];
    if (plate && !this.#owners.has(keyOf(plate))) {
      const { fileId, plateIndex } = plate;
      plates.push({
        fileId,
        plateIndex,
        quantity: 1,
        quantityFrom: 'guess',
        weightMg: null,
        replacedBy: null,
      });
      this.#owners.set(keyOf(plate), id);
    }
    const counts = { stock: [], printed: 0, printCost: NO_COST };
    this.parts.set(id, { id, name, plates, model: null, mergedInto: null, createdAt, ...counts });
  }

  partOf(plate: PlateRef): NewPart | undefined {
    return findPart(this, this.#owners.get(keyOf(plate)) ?? null);
  }

  /** Gives `target` the plates of `source`, whose id then means `target`. Neither may have counts yet. */
  merge(sourceId: string, targetId: string): void {
    const source = findPart(this, sourceId);
    const target = findPart(this, targetId);
    if (source === undefined || target === undefined || source === target) return;
    this.parts.set(target.id, { ...target, plates: [...target.plates, ...source.plates] });
    this.parts.set(source.id, { ...source, plates: [], mergedInto: target.id });
  }

  editPlate(plate: PlateRef, fields: Partial<PartPlate>): void {
    const part = this.partOf(plate);
    const edited = entryOf(part, plate);
    if (part === undefined) return;
    const plates = part.plates.map((entry) => (entry === edited ? { ...entry, ...fields } : entry));
    this.parts.set(part.id, { ...part, plates });
  }

  addCounts(design: Design, { stock: quantity, printed, printCost }: Counts): void {
    const part = this.partOf(design);
    if (part === undefined) return;
    const made = this.madeIn(design);
    const same = part.stock.find((entry) => stockKey(entry) === stockKey(made));
    const stock = same
      ? part.stock.with(part.stock.indexOf(same), { ...same, quantity: same.quantity + quantity })
      : [...part.stock, ...(quantity > 0 ? [{ ...made, quantity }] : [])];
    const totals = { printed: part.printed + printed, printCost: addCost(part.printCost, printCost) };
    this.parts.set(part.id, { ...part, stock, ...totals });
  }

  /** Whether a name is only that of its file, rather than a person's. */
  isFileName(named: PlateRef & Readonly<{ name: string }>): boolean {
    const file = this.files.get(named.fileId);
    const plate = findPlate(this, named);
    return file !== undefined && plate !== undefined && named.name === plateName(file, plate.index);
  }

  /** A name that is only its file's gives way to the part's. */
  nameOf(named: PlateRef & Readonly<{ name: string }>): string {
    return (this.isFileName(named) ? this.partOf(named)?.name : undefined) ?? named.name;
  }

  choiceIn(design: Design): Choice {
    const { fileId, plateIndex, material, colour } = design;
    return { part: this.partOf(design)?.id ?? '', fileId, plateIndex, material, colour };
  }

  /** What was printed is not on record, so it is taken to be what was asked for. Colours are in alphabetical order. */
  madeIn(design: Design): MadeOf {
    const [main, ...others] = filamentsFor(this, this.choiceIn(design));
    const material = design.material ?? main?.material ?? null;
    const chosen = {
      material,
      colour: design.colour ?? main?.colour ?? null,
      weightMg: main?.weightMg ?? null,
    };
    const colours = new Map(
      visibleFilaments([chosen, ...others]).flatMap(({ colour }) =>
        colour === null ? [] : [[normalizeColour(colour), colourOf(colour)] as const],
      ),
    );
    return {
      material: material && materialFamily(material),
      colours: [...colours].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, colour]) => colour),
    };
  }
}
