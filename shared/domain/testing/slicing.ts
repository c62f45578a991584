/** A shop with a model and profiles, whose slicer is played by the test. */
import type { InternalCommand } from '../commands.ts';
import { sourceOf } from '../parts/schema.ts';
import { hasModel, slicingState, type Task, tasksOf } from '../slicing/tasks.ts';
import { fileId, model, slicerReport } from './files.ts';
import { plateFile } from './parts.ts';
import { OrderShop } from './orders.ts';

export const CLIP = fileId('clip.stl');
/** The part of `CLIP`. */
export const CLIP_PART = 'PT-0003';

export const ofTask = ({ part, profile }: Task, holder = 'node-1') => ({
  part: part.id,
  profile: profile?.id ?? null,
  source: sourceOf(part.model),
  holder,
});

export class ModelShop extends OrderShop {
  #slices = 0;

  constructor(sizeMm?: number[]) {
    super();
    this.do(model('clip.stl', sizeMm), slicerReport('2.9.2'));
  }

  addProfile(profile: 'review' | 'automatic', printerModel = 'MK4S', material = 'PLA'): this {
    const added = plateFile(`${printerModel}-${material}`, { model: printerModel, material });
    return this.do(added, { type: 'file.edit', id: added.id, profile });
  }

  /** The command that hands in a plate with as many of the task's copies as fit. Each takes 10 g. */
  result(task: Task, capacity = 9, holder?: string): Extract<InternalCommand, { type: 'slice.finish' }> {
    const quantity = Math.min(task.copies, capacity);
    const { printerModel, plates } = task.profile ?? {};
    const file = plateFile(`slice-${(this.#slices += 1)}`, {
      model: printerModel ?? '',
      material: plates?.[0]?.filaments[0]?.material ?? '',
      quantity,
      grams: 10 * quantity,
    });
    const isFull = quantity < task.copies;
    return {
      type: 'slice.finish',
      ...ofTask(task, holder),
      file,
      quantity,
      isFull,
      area: task.area,
      warnings: [],
    };
  }

  /** Does every task, and returns the printer model and the copies that each asked for. */
  sliceAll(capacity = 9): string[] {
    const done: string[] = [];
    for (let [task] = tasksOf(this); task !== undefined; [task] = tasksOf(this)) {
      if (done.push(`${task.profile?.printerModel} ${task.copies}`) > 20)
        throw new Error('slicing never ends');
      this.do(
        { type: 'slice.claim', ...ofTask(task), percent: 0, replaces: null },
        this.result(task, capacity),
      );
    }
    return done;
  }

  clip() {
    const part = this.parts.get(CLIP_PART);
    if (!hasModel(part)) throw new Error('the clip has no model');
    return part;
  }

  stateOf(material: string | null = 'PLA', isOnline = true) {
    return slicingState(this, { part: this.clip(), material }, () => isOnline);
  }
}
