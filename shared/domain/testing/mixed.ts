/** A shop that sells models which wait for a plate, and gets several of them back on one. */
import type { InternalCommand } from '../commands.ts';
import type { LabelledObject } from '../files/schema.ts';
import { waitingCopies } from '../jobs/schema.ts';
import type { Part } from '../model.ts';
import { objectNamesOf } from '../parts/object-names.ts';
import { hasModel } from '../slicing/tasks.ts';
import { file, fileId, model, plate } from './files.ts';
import { order } from './orders.ts';
import { ModelShop } from './slicing.ts';

export function namesOf(part: Part | undefined, copies = 1): string[] {
  if (!hasModel(part)) throw new Error('the part has no model');
  return objectNamesOf(part.id, part.model, copies);
}

/** The command that adds a scanned plate of black PLA. A printer skips its objects by their position. */
export function mixedFile(name: string, objects: readonly LabelledObject[], grams = 30, seconds = 3_600) {
  const filaments = [
    { tool: 0, material: 'PLA', colourHex: '#000000', weightMg: grams * 1_000, lengthMm: null },
  ];
  const labelled = objects.map((object, position) => ({
    lengthMm: 1_000,
    label: String(position),
    ...object,
  }));
  const plates = [plate({ objectCount: objects.length, estimateSeconds: seconds, filaments, labelled })];
  return file(name, { plates }) satisfies InternalCommand;
}

export class MixedShop extends ModelShop {
  /** Adds an order for each id, with a model of its own. */
  orderModels(ids: readonly string[], line: object = {}, fields: object = {}): this {
    for (const id of ids) {
      const lines = [{ fileId: fileId(`${id}.stl`), quantity: 1, material: 'PLA', colour: 'Black', ...line }];
      this.do(model(`${id}.stl`), order(id, lines, { customer: id, ...fields }));
    }
    return this;
  }

  partOf(id: string): Part | undefined {
    return this.parts.get(this.order(id).items[0]?.part);
  }

  nameOf(id: string): string {
    return namesOf(this.partOf(id))[0] ?? '';
  }

  jobOf(id: string): string {
    return this.order(id).items[0]?.jobs.at(-1) ?? '';
  }

  /** Uploads a plate with one object for each order. */
  returnPlate(ids: readonly string[], name = 'plate'): this {
    return this.do(
      mixedFile(
        name,
        ids.map((id) => ({ name: this.nameOf(id) })),
      ),
    );
  }

  lastPrint() {
    return this.print([...this.prints.keys()].at(-1) ?? '');
  }

  /** Each order's state. An open one says what it waits for. */
  states(ids: readonly string[]): string[] {
    return ids.map((id) => {
      const { state, items } = this.order(id);
      if (state !== 'open') return state;
      if (items[0]?.toSlice !== undefined) return 'toSlice';
      return waitingCopies(this.job(this.jobOf(id))) > 0 ? 'queued' : 'printing';
    });
  }
}
