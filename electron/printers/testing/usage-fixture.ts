/** A `LoopFixture` whose printer runs real G-code from real spools, so that the books can be compared with the truth. */
import { buffer } from 'node:stream/consumers';
import { usageQuestions } from '#shared/domain/prints/questions.ts';
import { file, plate } from '#shared/domain/testing/files.ts';
import { spool } from '#shared/domain/testing/shop-fixture.ts';
import type { DriverKind } from '#shared/drivers/manifests.ts';
import { unknownTray } from '#shared/contract/printer-status.ts';
import { buildProfile } from '../../files/usage/profile.ts';
import { newSpool } from '../simulator/printer.ts';
import { LoopFixture } from './loop-fixture.ts';
import { FILE_MM, MEMORY_LIBRARY } from './memory-driver.ts';

const LAYERS = 100;
const COLOURS = ['#000000', '#ffffff', '#ff0000', '#000000'];
/** In slots 1 to 4. */
const SPOOLS = ['S', 'S2', 'S3', 'S4'];

/** Each layer takes 1 g, half of it in each of the objects A and B. */
function gcodeOf(toolOf: (layer: number) => number, endCode: string): Buffer {
  const objects = ['A', 'B'].flatMap((name) => [
    `EXCLUDE_OBJECT_START NAME=${name}`,
    `G1 X1 E${FILE_MM / LAYERS / 2}`,
    `EXCLUDE_OBJECT_END NAME=${name}`,
  ]);
  const layers = Array.from({ length: LAYERS }, (_, layer) => [
    ';LAYER_CHANGE',
    `T${toolOf(layer)}`,
    ...objects,
  ]);
  return Buffer.from(['M83', ...layers.flat(), endCode].join('\n'));
}

function plateOf(toolOf: (layer: number) => number, flushMg?: number) {
  const tools = Array.from({ length: LAYERS }, (_, layer) => toolOf(layer));
  const filaments = [...new Set(tools)].sort().map((tool) => {
    const share = tools.filter((usedTool) => usedTool === tool).length / LAYERS;
    const amount = { weightMg: Math.round(100_000 * share), lengthMm: FILE_MM * share };
    return {
      tool,
      material: 'PLA',
      colourHex: COLOURS[tool] ?? null,
      ...amount,
      ...(flushMg && { flushMg }),
    };
  });
  return plate({ filaments, objectCount: 2, estimateSeconds: 100 });
}

/** Job `J` and every outside print use the same file of 100 g and 100 s. */
export class UsageFixture extends LoopFixture {
  /** Whether the printer reports its slots, as an AMS does. */
  hasChanger = false;
  readonly #content: Buffer;

  /** @param flushMg how much of each tool's weight is the firmware's flushing */
  constructor(kind: DriverKind, toolOf: (layer: number) => number = () => 0, flushMg?: number, endCode = '') {
    const sliced = plateOf(toolOf, flushMg);
    super(kind, { plates: [sliced] });
    const content = (this.#content = gcodeOf(toolOf, endCode));
    const profile = buildProfile(content);
    this.library = {
      ...MEMORY_LIBRARY,
      usageProfile: () => Promise.resolve(profile),
      inspect: async (_name, source) => {
        await buffer(source);
        return { fileId: null, metadata: file('part').metadata, plate: sliced, thumbnail: null, profile };
      },
    };
    this.hasClock = this.forgets = true;
    this.machine.slots = COLOURS.map((colour) => newSpool('PLA', colour));
    SPOOLS.forEach((id, index) => {
      const hex = COLOURS[index];
      if (index > 0) this.shop.do(spool(id, {}, { colour: hex, hex }));
      this.shop.do({ type: 'spool.move', id, printer: 'P', slot: index + 1 });
    });
    this.boot('a');
  }

  get prints() {
    return [...this.shop.prints.values()];
  }
  /** What each spool has lost in the books, to the gram. */
  get grams() {
    return SPOOLS.map((id) => Math.round(1_000 - this.shop.spool(id).remainingMg / 1_000));
  }
  get questions() {
    return this.prints.flatMap(usageQuestions);
  }

  override async start(options: object = {}): Promise<string> {
    this.intercept('upload', () =>
      this.machine.store(this.attempt?.fileName ?? '', { content: this.#content }),
    );
    await this.wait(1);
    return super.start({ anyway: true, ...options });
  }

  override startAtPanel(name = 'theirs.gcode'): void {
    this.machine.store(name, { content: this.#content });
    this.machine.start(name);
  }

  override report() {
    const { slots, feeding } = this.machine;
    const trays = slots.map((held, index) => ({
      ...unknownTray(index + 1, `A${index + 1}`),
      loaded: held !== null,
      material: held?.material ?? null,
      colourHex: held?.colourHex ?? null,
      feeding: feeding === index + 1,
    }));
    return { ...super.report(), ...(this.hasChanger && { trays, toolMapping: 'mapped' as const }) };
  }

  /** Runs `events` while every workstation is off, and gives the next owner time to catch up. */
  async outage(events: () => unknown): Promise<void> {
    this.kill('a');
    await events();
    this.machine.advance(1_000);
    this.boot('a');
    await this.wait(10);
  }
}
