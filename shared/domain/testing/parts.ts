/** Parts with several plates, for tests. */
import type { CommandInput, InternalCommand } from '../commands.ts';
import { file, fileId, plate } from './files.ts';

type PlateSpec = Readonly<{
  /** The file's name. By default, the part's id and the model: `clip-MK4S`. */
  name?: string;
  model?: string;
  quantity?: number;
  seconds?: number;
  grams?: number;
  material?: string;
}>;

/** The command that adds a file with one plate. By default, it makes one part on an MK4S in an hour, from 100 g of black PLA. */
export function plateFile(name: string, spec: PlateSpec = {}) {
  const { model = 'MK4S', quantity = 1, seconds = 3_600, grams = 100, material = 'PLA' } = spec;
  const filaments = [{ tool: 0, material, colourHex: '#000000', weightMg: grams * 1_000, lengthMm: null }];
  const plates = [plate({ objectCount: quantity, estimateSeconds: seconds, filaments })];
  return file(name, { printerModel: model, plates });
}

/** The command that makes one part, called `id`, of the first plates of these files. */
export const partOfFiles = (id: string, ...names: readonly string[]): CommandInput => ({
  type: 'part.create',
  id,
  name: id,
  plates: names.map((name) => ({ fileId: fileId(name) })),
});

/**
 * The commands that add a file for each plate, and a part called `id` that has them all:
 * `shop.do(...part('clip', { quantity: 4 }, { model: 'K1C', quantity: 6 }))`. The second file is `fileId('clip-K1C')`.
 */
export function part(id: string, ...plates: readonly PlateSpec[]): (CommandInput | InternalCommand)[] {
  const files = plates.map((spec) => plateFile(spec.name ?? `${id}-${spec.model ?? 'MK4S'}`, spec));
  return [...files, partOfFiles(id, ...files.map(({ name }) => name))];
}
