/** Formats import preview and export errors. */
import { MAX_FILE_BYTES } from '#shared/contract/limits.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import type { PreviewError, ExportError } from './file-client.ts';

export function formatPreviewError({ t, megabytes }: Translator, error: PreviewError): string {
  switch (error.code) {
    case 'tooLarge':
      return t('imports.tooLarge', { size: megabytes(error.bytes), max: megabytes(MAX_FILE_BYTES) });
    case 'unreadable':
      return t('imports.unreadable');
    case 'unavailable':
    case 'internal':
    case 'unknown':
      return t('imports.checkFailed', { reason: t(`imports.checkFailures.${error.code}`) });
    case 'failed':
      return t('imports.checkFailed', { reason: error.message });
  }
}

export function formatExportError({ t }: Translator, error: ExportError): string {
  switch (error.code) {
    case 'httpError':
      return t('imports.notExported.httpError', { status: error.status });
    case 'said':
      return error.message;
    default:
      return t(`imports.notExported.${error.code}`);
  }
}
