/** The import dialog's state machine, as pure functions. */
import {
  FILE_KINDS,
  type FileKind,
  ImportOptions,
  type ImportPreview,
  isPersonalColumn,
} from '#shared/contract/import-export.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { CommandInput } from '#shared/domain/commands.ts';
import type { Outcome } from '../../store/commands/command-client.ts';
import type { Draft } from '../../store/ui-store.ts';
import type { DraftValues } from '../../store/drafts/draft-storage.ts';
import type { PreviewResult } from '../../store/files/file-client.ts';
import { formatPreviewError } from '../../store/files/format-file-error.ts';
import { formatImportResult, formatImportFailure } from './format-import.ts';

export type SelectedFile = Readonly<{
  name: string;
  /** Null if it was selected in an earlier window and has not been restored from storage. */
  file: File | null;
  /** The kind to import it as. Null means auto-detect. */
  kind: FileKind | null;
  /** The user's column mapping and formats. */
  options?: ImportOptions;
  /** Restored from an earlier window, so the content may be out of date. */
  restored?: true;
}>;

export type ImportStep =
  | Readonly<{ step: 'choose'; notice: string | null; chosen: SelectedFile | null }>
  /** `planned`: the previous preview, which stays on screen so that its controls keep the focus. */
  | Readonly<{ step: 'looking'; chosen: SelectedFile; planned?: ImportPreview }>
  | Readonly<{ step: 'looked'; chosen: SelectedFile; planned: ImportPreview; notice: string | null }>
  | Readonly<{ step: 'sending'; chosen: SelectedFile; planned: ImportPreview | null }>
  /** The outcome is unknown. Retrying with the same key resolves it. */
  | Readonly<{ step: 'unconfirmed'; chosen: SelectedFile; message: string }>
  /** `partial`: some records were skipped. */
  | Readonly<{ step: 'done'; chosen: SelectedFile; message: string; partial?: true }>;

export const INITIAL_STEP: ImportStep = { step: 'choose', notice: null, chosen: null };

/** The draft values for a selected file. Its content is stored separately. */
export const draftOf = ({ name, kind, options }: SelectedFile): DraftValues => ({
  name,
  ...(kind !== null && { kind }),
  ...(options !== undefined && { options: JSON.stringify(options) }),
});

/** Whether the file may be kept with the draft. Orders have addresses, and so may a file that is not recognised. */
export function mayStoreFile({ kind, columns = [], sheets = [] }: ImportPreview): boolean {
  // Nothing is known about a workbook's other sheets.
  if (sheets.length > 1) return false;
  return kind !== null && kind !== 'orders' && !columns.some(({ header }) => isPersonalColumn(header));
}

function parseOptions(json = ''): ImportOptions | undefined {
  try {
    return ImportOptions.parse(JSON.parse(json));
  } catch {
    return undefined;
  }
}

/** Maps a column to a field, or ignores it if `field` is null. */
export const withColumn = (options: ImportOptions, header: string, field: string | null): ImportOptions => ({
  ...options,
  // Unticked orders go by their numbers, which another column does not have.
  ...(field === 'order' && { cancelled: undefined }),
  columns: [...(options.columns ?? []).filter((column) => column.header !== header), { header, field }],
});

/** Returns the step to resume at after a reload. */
export function afterLoad(translator: Translator, draft: Draft | null): ImportStep {
  const name = draft?.values['name'];
  if (name === undefined) return INITIAL_STEP;
  const kind = FILE_KINDS.find((candidate) => candidate === draft?.values['kind']) ?? null;
  const chosen = { name, file: null, kind, options: parseOptions(draft?.values['options']) };
  return draft?.unconfirmed
    ? afterSend(translator, chosen, null, { kind: 'unknown' })
    : { step: 'looking', chosen };
}

/**
 * Returns the step for a file that could not be restored.
 * @param message warning to show if an earlier import is unconfirmed
 */
export function afterFileLost(
  translator: Translator,
  { name }: SelectedFile,
  message: string | null,
): ImportStep {
  return {
    step: 'choose',
    notice: message ?? translator.t('imports.chooseAgain', { file: name }),
    chosen: null,
  };
}

/** Wraps the plan in one atomic batch. */
export function commandOf({ commands }: ImportPreview): CommandInput {
  return { type: 'batch', commands };
}

/** @param message the reason for previewing the file again, if any */
export function afterPreview(
  translator: Translator,
  chosen: SelectedFile,
  preview: PreviewResult,
  message: string | null = null,
): ImportStep {
  return preview.ok
    ? { step: 'looked', chosen, planned: preview.planned, notice: message }
    : { step: 'choose', notice: formatPreviewError(translator, preview.reason), chosen };
}

/** @param planned the submitted plan, or null after a reload */
export function afterSend(
  translator: Translator,
  chosen: SelectedFile,
  planned: ImportPreview | null,
  outcome: Outcome,
): ImportStep {
  switch (outcome.kind) {
    case 'accepted':
      return {
        step: 'done',
        chosen,
        message:
          planned === null ? translator.t('imports.result.all') : formatImportResult(translator, planned),
        ...(planned?.leftOut !== undefined && { partial: true as const }),
      };
    case 'unknown':
      return { step: 'unconfirmed', chosen, message: translator.t('imports.outcomeUnknown') };
    default: {
      const message = formatImportFailure(translator, outcome);
      return planned === null
        ? { step: 'choose', notice: message, chosen }
        : { step: 'looked', chosen, planned, notice: message };
    }
  }
}

/**
 * Whether more of the file may remain to be imported.
 * @param planned the submitted plan, if known
 */
export const hasMoreParts = ({ kind }: SelectedFile, planned: ImportPreview | null): boolean =>
  planned === null ? kind === 'everything' : planned.left !== undefined;

/** Whether the step has a plan that can be submitted. */
export function isReady(step: ImportStep): step is Extract<ImportStep, { step: 'looked' }> {
  return step.step === 'looked' && step.planned.commands.length > 0;
}
