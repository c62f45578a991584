/** Slicing services with real libraries and programs, which share one in-memory state instead of a log. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { onTestFinished } from 'vitest';
import type { Change } from '#shared/domain/model.ts';
import { withFile } from '#shared/domain/parts/plates.ts';
import type { SliceSettings } from '#shared/domain/parts/schema.ts';
import { hasModel, slicingState, tasksOf } from '#shared/domain/slicing/tasks.ts';
import { order } from '#shared/domain/testing/orders.ts';
import { testLogger } from '../../../platform/logging/testing/test-logger.ts';
import { createTempDir } from '../../../test/support/fixtures.ts';
import { until } from '../../../test/support/until.ts';
import { TestShop } from '../../library/testing/test-shop.ts';
import type { Limits } from '../program.ts';
import { ClaimService, type Trade } from '../claims.ts';
import { SLICING } from '../trade.ts';
import type { ProgramName } from '../../../platform/installed-slicers.ts';

/** Writes a shell script that answers `--help` as PrusaSlicer 2.9 does, and otherwise runs `body`. */
export async function slicerScript(body: string): Promise<string> {
  const path = join(await createTempDir(), 'prusa-slicer');
  const script = `#!/bin/sh\n[ "$1" = --help ] && echo PrusaSlicer-2.9.2 && exit\n${body}\n`;
  await writeFile(path, script, { mode: 0o755 });
  return path;
}

export class SlicingShop extends TestShop {
  readonly #services: Pick<ClaimService<unknown>, 'changed'>[] = [];
  /** Added to the services' clock. */
  skippedMs = 0;

  override commit(...args: Parameters<TestShop['commit']>): void {
    super.commit(...args);
    const changes: readonly Change[] = args[0];
    for (const service of this.#services) service.changed({ changes, appends: [], from: 0, to: 0 });
  }

  startSlicer(self: string, program: string, limits?: Limits) {
    return this.startProgram(SLICING, self, program, limits);
  }

  async startProgram<T, P extends ProgramName>(
    trade: Trade<T, P>,
    self: string,
    program: string,
    limits?: Limits,
  ) {
    const { library, ports } = await this.start(self);
    const directory = join(await createTempDir(), 'slicing');
    const now = () => performance.now() + this.skippedMs;
    const log = testLogger([]);
    const service = new ClaimService(trade, {
      ...ports,
      library,
      directory,
      chosen: () => [program],
      now,
      limits,
      log,
    });
    this.#services.push(service);
    service.start();
    const ticks = setInterval(() => service.periodicTick(), 20);
    const stop = () => {
      clearInterval(ticks);
      return service.stop();
    };
    onTestFinished(stop);
    const add = async (name: string, bytes: Buffer | string) =>
      (await library.add(name, Readable.from([Buffer.from(bytes)]))).file.id;
    return { library, directory, stop, add };
  }

  /** Orders a model, and returns functions that follow its part. */
  orderModel(fileId: string, quantity: number, settings: Partial<SliceSettings> = {}) {
    const atScale = (scalePercent = 100) => {
      const found = [...this.parts.values()].find(
        ({ model }) => model?.fileId === fileId && model.settings.scalePercent === scalePercent,
      );
      if (!hasModel(found)) throw new Error('the model has no part');
      return found;
    };
    const part = () => atScale(settings.scalePercent);
    this.do({ type: 'part.slice', id: atScale().id, settings });
    this.do(order(`O${this.orders.size}`, [{ part: part().id, quantity }]));
    const state = () => slicingState(this, { part: part(), material: null }, () => true);
    const plates = () => part().plates.flatMap((entry) => withFile(this, entry) ?? []);
    /** Resolves once nothing is left to slice. */
    const settled = async () => {
      await until('the slicing ends', () => tasksOf(this).length === 0, 800_000);
      return { state: state(), plates: plates() };
    };
    return { id: part().id, part, state, plates, settled };
  }
}
