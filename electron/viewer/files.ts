/** Handles clients' import preview and export requests. */
import { Buffer } from 'node:buffer';
import type { z } from 'zod';
import {
  exportFileName,
  type Planned,
  type PlanParams,
  type Saved,
  type SaveParams,
} from '../../shared/contract/files.ts';
import { lean } from '../../shared/domain/lean.ts';
import type { LiveState } from '../../shared/domain/model.ts';
import { BYTE_ORDER_MARK, writeCsv } from '../../shared/transfer/csv.ts';
import { exportNow } from './export-now.ts';
import { kindSteps, noPlan } from '../../shared/transfer/file.ts';
import type { Workstation } from '../workstation-interface.ts';
import { planFile, shownOf } from './plan-file.ts';
import { inSlices } from './slices.ts';

/** A default file name and the file's content. */
export type FileToSave = Readonly<{ name: string; parts: Iterable<string> }>;
/** Prompts for a location and writes the file there. Never rejects. */
export type Saver = (file: FileToSave) => Promise<Saved>;

type Shop = Pick<Workstation, 'shop'>;

/**
 * Previews an import against the local state.
 * @param signal aborts the work and rejects the promise
 */
export async function planOf(
  { shop }: Shop,
  asked: z.output<typeof PlanParams>,
  signal?: AbortSignal,
): Promise<Planned> {
  const bytes = Buffer.from(asked.file, 'base64');
  const known =
    asked.kind === null ? await inSlices(kindSteps(bytes), signal) : { kind: asked.kind, sure: true };
  if (known.kind === null) {
    const { message, why } = known;
    return { ...shownOf(noPlan([{ message, why }])), ...{ kind: null, sure: false, commands: [] } };
  }
  const plan = await planFile(known.kind, bytes, shop, signal);
  const { commands } = plan;
  const batch = commands.length === 0 ? null : lean({ type: 'batch', commands });
  return {
    ...shownOf(plan),
    ...{ kind: known.kind, sure: known.sure },
    commands: batch?.type === 'batch' ? batch.commands : [],
  };
}

/** Builds the export file for a save request. */
export function fileOf(shop: LiveState, asked: z.output<typeof SaveParams>): FileToSave {
  if (asked.what === 'activity')
    return { name: exportFileName('activity'), parts: marked(writeCsv(asked.rows)) };
  return exportNow(asked.what, shop);
}

function* marked(lines: Iterable<string>): Generator<string, undefined> {
  yield BYTE_ORDER_MARK;
  yield* lines;
}
