/** Handles clients' import preview and export requests. */
import { Buffer } from 'node:buffer';
import type { z } from 'zod';
import type { FileMessage } from '#shared/contract/file-issues.ts';
import {
  exportFileName,
  type ImportPreview,
  isSheet,
  type PlanParams,
  type SaveResult,
  type SaveParams,
} from '#shared/contract/import-export.ts';
import { omitDefaults } from '#shared/domain/omit-defaults.ts';
import { BYTE_ORDER_MARK, writeCsv } from '#shared/transfer/csv.ts';
import { exportConsistently } from './consistent-export.ts';
import { detectKindSteps, failedFilePlan, listingStoreOf } from '#shared/transfer/import-file.ts';
import { readListings } from '#shared/transfer/listings/read.ts';
import { settingsOf } from '#shared/domain/settings/schema.ts';
import { withOptionColumns } from '#shared/transfer/orders/layouts.ts';
import { SHEETS } from '#shared/transfer/sheets/index.ts';
import { mappableColumns } from '#shared/transfer/sheets/sheet.ts';
import { Unavailable, type Workstation } from '../workstation-interface.ts';
import { planFile, toUiSummary } from './import-plan.ts';
import { openFile } from './opening/open-file.ts';
import { runInSlices } from './time-slices.ts';
import { downloadName, geometryName, safeName } from '#shared/contract/uploads.ts';
import type { Placement } from '#shared/domain/parts/schema.ts';
import { type Library, LibraryError } from '../library-interface.ts';
import { RECORDING_FILE_NAME } from '#shared/contract/recordings.ts';
import { profitFileName } from '#shared/contract/profit.ts';
import { reportFileName } from '#shared/contract/reports.ts';
import { liveOrArchived } from '#shared/domain/state/archives.ts';
import { exportProfit, exportReport } from './reports.ts';
import { PLATE_FILE_NAME, type PlateDownload } from '#shared/contract/library.ts';
import { plateToDownload } from '#shared/domain/slicing/downloads.ts';
import type { PlacedFile } from '#shared/domain/slicing/packing.ts';
import { SLICING_REPORT_NAME } from '#shared/contract/slicing-messages.ts';

/** A default file name and the file's content: text, or bytes that are opened when they are first read. */
export type FileToSave = Readonly<{ name: string; parts: Iterable<string> | AsyncIterable<Uint8Array> }>;
/** Prompts for a location and writes the file there. Never rejects. */
export type Saver = (file: FileToSave) => Promise<SaveResult>;

type Shop = Pick<Workstation, 'shop'>;

/**
 * Previews an import against the local state.
 * @param signal aborts the work and rejects the promise
 */
export async function previewImport(
  { shop }: Shop,
  params: z.output<typeof PlanParams>,
  signal?: AbortSignal,
): Promise<ImportPreview> {
  const file = await openFile(Buffer.from(params.file, 'base64'), params.sheet, signal);
  const { sheets } = file;
  const unreadable = ({ message, reason }: FileMessage): ImportPreview => ({
    ...toUiSummary(failedFilePlan([{ message, reason }])),
    kind: null,
    sure: false,
    ...(sheets && { sheets }),
    commands: [],
  });
  if ('error' in file) return unreadable(file.error);
  const detected =
    params.kind === null
      ? await runInSlices(detectKindSteps(file.content, params), signal)
      : { kind: params.kind, sure: true };
  if (detected.kind === null) return unreadable(detected);
  const preset = listingStoreOf(detected.kind, file.content);
  if (preset) {
    const steps = readListings(preset, file.content, settingsOf(shop), params);
    const { listings, errors } = await runInSlices(steps, signal);
    const summary = toUiSummary({ ...failedFilePlan(errors), preset });
    return { ...summary, ...detected, ...(sheets && { sheets }), listings, commands: [] };
  }
  const plan = await planFile(detected.kind, file.content, shop, signal, params);
  const { commands } = plan;
  const layout = isSheet(detected.kind)
    ? SHEETS[detected.kind]
    : detected.kind === 'orders' && withOptionColumns(shop.products.values());
  const batch = commands.length === 0 ? null : omitDefaults({ type: 'batch', commands });
  return {
    ...toUiSummary(plan),
    kind: detected.kind,
    sure: detected.sure,
    ...(sheets && { sheets }),
    ...(layout && { fields: mappableColumns(layout).map(({ field }) => field) }),
    commands: batch?.type === 'batch' ? batch.commands : [],
  };
}

/** Returns the export or library file that a save request asks for. */
export function fileToSave(
  { shop, library }: Pick<Workstation, 'shop' | 'library'>,
  params: Exclude<z.output<typeof SaveParams>, { kind: 'recording' }>,
): FileToSave {
  if (params.kind === 'file') {
    const file = liveOrArchived(shop, 'files', params.id);
    if (file === undefined) throw new LibraryError('fileNotFound');
    const { placement } = params;
    return {
      name: placement ? geometryName(file) : downloadName(file),
      parts: readContent(library, file.id, placement),
    };
  }
  if (params.kind === 'attachment') {
    const { order, id } = params;
    const attachment = liveOrArchived(shop, 'orders', order)?.attachments.find((listed) => listed.id === id);
    if (attachment === undefined) throw new LibraryError('attachmentNotFound');
    return { name: safeName(attachment.name), parts: readAttachment(library, order, id) };
  }
  if (params.kind === 'plate') {
    const placed = requirePlate(shop, params);
    return { name: PLATE_FILE_NAME, parts: readPlate(library, placed, params.slicer) };
  }
  if (params.kind === 'profit')
    return { name: profitFileName(params.scope), parts: exportProfit({ shop }, params.scope) };
  if (params.kind === 'report')
    return { name: reportFileName(params.scope), parts: exportReport({ shop }, params.scope) };
  if (params.kind === 'activity')
    return { name: exportFileName('activity'), parts: withByteOrderMark(writeCsv(params.rows)) };
  if (params.kind === 'slicingReport') return { name: SLICING_REPORT_NAME, parts: [params.text] };
  if (params.kind === 'foundPrints') return exportConsistently({ prints: params.search }, shop);
  return exportConsistently(params.kind === 'order' ? { order: params.id } : params.kind, shop);
}

export async function recordingToSave(
  workstation: Pick<Workstation, 'request'>,
  printer: string,
): Promise<FileToSave> {
  const text = await workstation.request('readRecording', { printer });
  if (text === null) throw new Unavailable('No workstation has a finished recording of this printer.');
  return { name: RECORDING_FILE_NAME, parts: [text] };
}

/** @throws LibraryError if the part waits for no plate */
export function requirePlate(shop: Workstation['shop'], { part, order }: PlateDownload): PlacedFile[] {
  const placed = plateToDownload(shop, part, order);
  if (placed.length === 0) throw new LibraryError('fileNotFound');
  return placed;
}

async function* readPlate(
  library: Library,
  ...args: Parameters<Library['openPlate']>
): AsyncGenerator<Uint8Array> {
  yield* (await library.openPlate(...args)).stream;
}

async function* readContent(library: Library, id: string, placement?: Placement): AsyncGenerator<Uint8Array> {
  yield* (await (placement ? library.openGeometry(id, placement) : library.openContent(id))).stream;
}

async function* readAttachment(library: Library, order: string, id: string): AsyncGenerator<Uint8Array> {
  yield* (await library.openAttachment(order, id)).stream;
}

function* withByteOrderMark(lines: Iterable<string>): Generator<string, undefined> {
  yield BYTE_ORDER_MARK;
  yield* lines;
}
